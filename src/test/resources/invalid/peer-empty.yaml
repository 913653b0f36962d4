# expect: each peer must set podSelector, namespaceSelector or both
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: peer-empty
spec:
  networkPolicy:
    clients:
      - {}
