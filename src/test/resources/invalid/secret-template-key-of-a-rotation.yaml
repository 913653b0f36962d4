# expect: are reserved Secret keys
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: secret-template-key-of-a-rotation
spec:
  token:
    secret:
      template:
        previous-token: "{{token}}"
