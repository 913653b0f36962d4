# expect: a request must not be higher than the limit of the same name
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
