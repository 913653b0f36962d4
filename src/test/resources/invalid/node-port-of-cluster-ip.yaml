# expect: require service.type NodePort or LoadBalancer
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: node-port-of-cluster-ip
spec:
  service:
    nodePort: 30000
