# expect: a request must not exceed the limit for the same resource
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: orders
spec:
  pod:
    resources:
      requests:
        example.com/device: 2
      limits:
        example.com/device: 1
