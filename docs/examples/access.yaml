# Runs NATS in the namespace messaging and copies its token to the Secret orders-nats in shop.
# The operator must watch both namespaces.
apiVersion: v1
kind: Namespace
metadata:
  name: messaging
---
apiVersion: v1
kind: Namespace
metadata:
  name: shop
---
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: orders
  namespace: messaging
spec:
  allowedNamespaces:
    names: [shop]
---
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAccess
metadata:
  name: orders
  namespace: shop
spec:
  authRef:
    namespace: messaging
    name: orders
  secretName: orders-nats
