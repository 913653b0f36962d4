# expect: spec.mqtt.streamReplicas must not exceed spec.replicas
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: mqtt-stream-replicas-above-replicas
spec:
  replicas: 3
  jetstream: {fileStore: {pvc: {size: 1Gi}}}
  mqtt:
    enabled: true
    streamReplicas: 4
