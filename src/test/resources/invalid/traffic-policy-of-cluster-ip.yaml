# expect: require service.type NodePort or LoadBalancer
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: traffic-policy-of-cluster-ip
spec:
  service:
    type: ClusterIP
    externalTrafficPolicy: Local
