# expect: unknown or unclosed placeholder
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: secret-template-placeholder-unknown
spec:
  token:
    secret:
      template:
        k: "{{password}}"
