# expect: each key must be a valid Secret key
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: secret-template-key-of-dots
spec:
  token:
    secret:
      template:
        ..data: text
