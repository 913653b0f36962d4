# expect: is invalid: metadata.name: Invalid value
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAccess
metadata:
  name: with.dot
spec:
  authRef:
    namespace: messaging
    name: orders
