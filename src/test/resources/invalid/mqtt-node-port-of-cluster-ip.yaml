# expect: require service.type NodePort or LoadBalancer
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: mqtt-node-port-of-cluster-ip
spec:
  mqtt: {enabled: true}
  jetstream:
    fileStore:
      pvc: {size: 1Gi}
  service: {mqttNodePort: 30883}
