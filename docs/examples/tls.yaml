# NATS servers with a cert-manager certificate. Requires an Issuer named ca that can sign
# cluster-internal names. Replace "orders" and "shop" with your resource name and namespace.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: orders-tls
  namespace: shop
spec:
  secretName: orders-tls
  issuerRef:
    kind: Issuer
    name: ca
  dnsNames:
    - orders-nats.shop.svc
    - "*.orders-nats-headless.shop.svc"
  usages: # routes and verifyClients require client auth
    - digital signature
    - key encipherment
    - server auth
    - client auth
  privateKey:
    rotationPolicy: Always
---
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: orders
  namespace: shop
spec:
  replicas: 3
  tls:
    secretName: orders-tls
    routes:
      secretName: orders-tls
