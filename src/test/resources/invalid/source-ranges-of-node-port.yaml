# expect: require service.type LoadBalancer
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: source-ranges-of-node-port
spec:
  service:
    type: NodePort
    loadBalancerSourceRanges: [10.0.0.0/8]
