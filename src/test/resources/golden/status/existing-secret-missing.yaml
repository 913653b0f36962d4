---
apiVersion: "natstoken.dev/v1alpha1"
kind: "NatsTokenAuth"
metadata:
  creationTimestamp: "2026-01-02T03:04:05Z"
  generation: 2
  name: "orders"
  namespace: "shop"
  uid: "uid-1"
spec:
  token:
    existingSecret:
      name: "mine"
status:
  binding:
    name: "orders-nats-token"
  conditions:
  - lastTransitionTime: "2026-01-02T04:04:05Z"
    message: "Secret mine does not exist in this namespace"
    observedGeneration: 2
    reason: "ExistingSecretMissing"
    status: "False"
    type: "Ready"
  - lastTransitionTime: "2026-01-02T04:04:05Z"
    message: "Secret mine does not exist in this namespace"
    observedGeneration: 2
    reason: "ExistingSecretMissing"
    status: "True"
    type: "Stalled"
  - lastTransitionTime: "2026-01-02T04:04:05Z"
    message: "Some servers are not yet verified"
    observedGeneration: 2
    reason: "Pending"
    status: "Unknown"
    type: "Verified"
  configDigest: "sha256:0123"
  endpoint: "nats://orders-nats.shop.svc:4222"
  observedGeneration: 2
  readyReplicas: 3
  replicas: 3
  selector: "app.kubernetes.io/instance=orders,app.kubernetes.io/managed-by=nats-token-operator,app.kubernetes.io/name=nats"
  servers: "3/3"
  token:
    createdAt: "2026-01-02T03:04:05Z"
    generation: 1
    reason: "Created"
    secretName: "orders-nats-token"
  version: "2.15.2"
