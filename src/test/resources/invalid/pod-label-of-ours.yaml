# expect: must not be reserved
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: pod-label-of-ours
spec:
  pod:
    labels:
      app.kubernetes.io/name: mine
