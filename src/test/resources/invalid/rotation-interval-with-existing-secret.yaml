# expect: spec.rotation.interval cannot be combined with spec.token.existingSecret
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: rotation-interval-with-existing-secret
spec:
  rotation:
    interval: 720h
  token:
    existingSecret:
      name: mine
