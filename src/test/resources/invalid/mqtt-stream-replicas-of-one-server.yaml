# expect: spec.mqtt.streamReplicas must not exceed spec.replicas
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: mqtt-stream-replicas-of-one-server
spec:
  jetstream: {fileStore: {pvc: {size: 1Gi}}}
  mqtt:
    enabled: true
    streamReplicas: 2
