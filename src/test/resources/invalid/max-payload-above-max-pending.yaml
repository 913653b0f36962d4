# expect: limits.maxPayload must not exceed limits.maxPending
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: max-payload-above-max-pending
spec:
  limits:
    maxPayload: 2097152
    maxPending: 1048576
