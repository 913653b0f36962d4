# expect: unknown or unclosed placeholder
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAccess
metadata:
  name: orders
spec:
  authRef:
    namespace: messaging
    name: orders
  template:
    a: "{{password}}"
