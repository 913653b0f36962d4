# Opens the Istio ambient tunnel port, in addition to the operator's NetworkPolicy.
# For Linkerd, replace 15008 with 4143.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: orders-nats-mesh
  namespace: shop
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: nats
      app.kubernetes.io/instance: orders
      app.kubernetes.io/managed-by: nats-token-operator
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector: # the other servers
            matchLabels:
              app.kubernetes.io/name: nats
              app.kubernetes.io/instance: orders
              app.kubernetes.io/managed-by: nats-token-operator
        - podSelector: # your clients
            matchLabels: {nats: client}
        - namespaceSelector: # the operator
            matchLabels: {kubernetes.io/metadata.name: nats}
          podSelector:
            matchLabels: {app.kubernetes.io/name: nats-token-operator}
      ports:
        - {protocol: TCP, port: 15008}
    # Istio ambient mode only: the source address of kubelet probes.
    - from: [{ipBlock: {cidr: 169.254.7.127/32}}]
      ports:
        - {protocol: TCP, port: 8222}
