# expect: spec.serverRef cannot be combined with server settings
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: server-ref-with-monitoring
spec:
  monitoring:
    exporter:
      enabled: true
  serverRef:
    name: nats
