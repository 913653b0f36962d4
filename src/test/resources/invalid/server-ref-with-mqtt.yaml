# expect: spec.serverRef cannot be combined with server settings
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: server-ref-with-mqtt
spec:
  mqtt: {enabled: false}
  serverRef:
    name: nats
