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
  - lastTransitionTime: "2026-01-02T03:04:05Z"
    message: "Rotating the token from generation 1 to 2: the remaining servers are\
      \ switching to the new token"
    observedGeneration: 1
    reason: "Finish"
    status: "True"
    type: "Ready"
  - lastTransitionTime: "2026-01-02T04:04:05Z"
    message: "Rotating the token from generation 1 to 2: the remaining servers are\
      \ switching to the new token"
    observedGeneration: 1
    reason: "Finish"
    status: "True"
    type: "Reconciling"
  - lastTransitionTime: "2026-01-02T04:04:05Z"
    message: "Some servers are not yet verified"
    observedGeneration: 1
    reason: "Pending"
    status: "Unknown"
    type: "Verified"
  configDigest: "sha256:0123"
  endpoint: "nats://orders-nats.shop.svc:4222"
  observedGeneration: 1
  readyReplicas: 3
  replicas: 3
  rotation:
    fromGeneration: 1
    overlapEndsAt: "2026-01-02T04:04:05Z"
    phase: "Finish"
    previousTokenConnections: 1
    reason: "Requested"
    startedAt: "2026-01-02T04:04:05Z"
    stragglers:
    - ip: "10.0.0.9"
      language: "go"
      name: "billing"
      namespace: "shop"
      pod: "billing-1"
    toGeneration: 2
  selector: "app.kubernetes.io/instance=orders,app.kubernetes.io/managed-by=nats-token-operator,app.kubernetes.io/name=nats"
  servers: "3/3"
  token:
    createdAt: "2026-01-02T03:04:05Z"
    generation: 2
    reason: "Created"
    secretName: "orders-nats-token"
  version: "2.15.2"
