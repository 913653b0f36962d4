# expect: must not be reserved
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: service-label-of-ours
spec:
  service:
    labels:
      app.kubernetes.io/managed-by: helm
