# expect: service.leafNodesNodePort require service.type NodePort or LoadBalancer
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: websocket-node-port-of-cluster-ip
spec:
  websocket: {enabled: true}
  service: {websocketNodePort: 30080}
