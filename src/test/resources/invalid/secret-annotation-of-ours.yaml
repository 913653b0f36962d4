# expect: must not be reserved
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: secret-annotation-of-ours
spec:
  token:
    secret:
      annotations:
        natstoken.dev/token-generation: "7"
