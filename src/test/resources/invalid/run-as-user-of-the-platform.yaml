# expect: cannot be combined with pod.userFromPlatform
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: run-as-user-of-the-platform
spec:
  pod: {runAsUser: 1000, userFromPlatform: true}
