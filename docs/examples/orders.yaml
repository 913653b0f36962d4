# One NATS server. The operator stores its token in the Secret orders-nats-token.
# The namespace shop-demo can request a copy; see shop-access.yaml.
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: orders
spec:
  allowedNamespaces:
    names: [shop-demo]
