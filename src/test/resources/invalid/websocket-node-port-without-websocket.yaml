# expect: spec.service.websocketNodePort requires spec.websocket.enabled: true
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: websocket-node-port-without-websocket
spec:
  service: {type: NodePort, websocketNodePort: 30080}
