# expect: spec.serverRef cannot be combined with server settings
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: server-ref-with-image
spec:
  image:
    pullPolicy: Always
  serverRef:
    name: nats
