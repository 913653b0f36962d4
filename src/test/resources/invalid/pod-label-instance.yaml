# expect: must not be reserved
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: pod-label-instance
spec:
  pod:
    labels:
      app.kubernetes.io/instance: mine
