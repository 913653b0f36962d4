# Copies the token of orders.yaml to the Secret that client.yaml reads. Apply in shop-demo.
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAccess
metadata:
  name: orders
spec:
  authRef:
    namespace: nats-demo
    name: orders
  secretName: orders-nats-token
