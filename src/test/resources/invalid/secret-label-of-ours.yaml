# expect: must not be reserved
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: secret-label-of-ours
spec:
  token:
    secret:
      labels:
        app.kubernetes.io/managed-by: me
