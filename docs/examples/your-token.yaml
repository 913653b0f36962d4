# Uses the token from your Secret my-nats-token. Updating that Secret starts a rotation.
# Clients still read orders-nats-token.
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: orders
spec:
  replicas: 3
  token:
    existingSecret:
      name: my-nats-token
      key: token
