---
apiVersion: "natstoken.dev/v1alpha1"
kind: "NatsTokenAuth"
metadata:
  creationTimestamp: "2026-01-02T03:04:05Z"
  generation: 1
  name: "orders"
  namespace: "shop"
  uid: "uid-1"
status:
  binding:
    name: "orders-nats-token"
  conditions:
  - lastTransitionTime: "2026-01-02T04:04:05Z"
    message: "Pod a does not start"
    observedGeneration: 1
    reason: "PodsFailing"
    status: "False"
    type: "Ready"
  - lastTransitionTime: "2026-01-02T04:04:05Z"
    message: "Pod a does not start"
    observedGeneration: 1
    reason: "PodsFailing"
    status: "True"
    type: "Stalled"
  - lastTransitionTime: "2026-01-02T04:04:05Z"
    message: "Some servers are not yet verified"
    observedGeneration: 1
    reason: "Pending"
    status: "Unknown"
    type: "Verified"
  configDigest: "sha256:0123"
  endpoint: "nats://orders-nats.shop.svc:4222"
  observedGeneration: 1
  readyReplicas: 1
  replicas: 3
  selector: "app.kubernetes.io/instance=orders,app.kubernetes.io/managed-by=nats-token-operator,app.kubernetes.io/name=nats"
  servers: "1/3"
  token:
    createdAt: "2026-01-02T03:04:05Z"
    generation: 1
    reason: "Created"
    secretName: "orders-nats-token"
  version: "2.15.2"
