# expect: a request must not exceed the limit for the same resource
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: request-above-limit
spec:
  pod:
    resources:
      requests:
        cpu: 2
      limits:
        cpu: 1500m
