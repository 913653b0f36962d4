# expect: limits.maxPayload must not exceed limits.maxPending
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: max-pending-below-default-max-payload
spec:
  limits:
    maxPending: 65536
