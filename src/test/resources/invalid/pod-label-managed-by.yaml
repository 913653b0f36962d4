# expect: must not be reserved
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: pod-label-managed-by
spec:
  pod:
    labels:
      app.kubernetes.io/managed-by: helm
