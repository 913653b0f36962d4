# expect: unknown or unclosed placeholder
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: secret-template-with-code
spec:
  token:
    secret:
      template:
        k: "{{if token}}x{{end}}"
