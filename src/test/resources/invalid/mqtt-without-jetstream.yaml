# expect: spec.mqtt requires spec.jetstream.fileStore
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: mqtt-without-jetstream
spec:
  mqtt:
    enabled: true
