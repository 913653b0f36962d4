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
  conditions:
  - lastTransitionTime: "2026-01-02T03:04:05Z"
    message: "spec.paused is true: reconciliation is suspended"
    observedGeneration: 1
    reason: "Paused"
    status: "True"
    type: "Paused"
  - lastTransitionTime: "2026-01-02T03:04:05Z"
    message: "No objects were created because spec.paused is true"
    observedGeneration: 1
    reason: "Paused"
    status: "Unknown"
    type: "Ready"
  observedGeneration: 1
