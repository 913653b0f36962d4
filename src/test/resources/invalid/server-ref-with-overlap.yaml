# expect: spec.serverRef cannot be combined with server settings
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: server-ref-with-overlap
spec:
  rotation:
    overlap: 1m
  serverRef:
    name: nats
