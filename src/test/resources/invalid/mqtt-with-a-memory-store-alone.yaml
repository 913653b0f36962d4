# expect: spec.mqtt requires spec.jetstream.fileStore
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: mqtt-with-a-memory-store-alone
spec:
  jetstream: {memoryStore: {maxSize: 1Gi}}
  mqtt:
    enabled: true
