# expect: require service.type LoadBalancer
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: load-balancer-class-of-cluster-ip
spec:
  service:
    loadBalancerClass: a.b/c
