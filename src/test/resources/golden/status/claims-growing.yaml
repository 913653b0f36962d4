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
  claimSize: "1Gi"
  conditions:
  - lastTransitionTime: "2026-01-02T03:04:05Z"
    message: "All 3 servers are ready"
    observedGeneration: 1
    reason: "Serving"
    status: "True"
    type: "Ready"
  - lastTransitionTime: "2026-01-02T04:04:05Z"
    message: "Claim data-orders-nats-0 grows to 2Gi"
    observedGeneration: 1
    reason: "ClaimsGrowing"
    status: "True"
    type: "Reconciling"
  - lastTransitionTime: "2026-01-02T03:04:05Z"
    message: "All servers accept the token, reject invalid tokens and run the expected\
      \ configuration"
    observedGeneration: 1
    reason: "Proved"
    status: "True"
    type: "Verified"
  configDigest: "sha256:0123"
  endpoint: "nats://orders-nats.shop.svc:4222"
  observedGeneration: 1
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
