# expect: spec.service.mqttNodePort requires spec.mqtt.enabled: true
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: mqtt-node-port-without-mqtt
spec:
  service: {type: NodePort, mqttNodePort: 30883}
