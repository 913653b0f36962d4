# expect: are reserved Secret keys
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: secret-template-key-of-the-secret
spec:
  token:
    secret:
      template:
        token: mine
