apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAccess
metadata:
  name: every-field
spec:
  authRef:
    namespace: messaging
    name: orders
  secretName: orders-token
  labels:
    team: shop
  annotations:
    example.com/note: text
  template:
    .env: NATS_TOKEN={{token}}
  paused: true
