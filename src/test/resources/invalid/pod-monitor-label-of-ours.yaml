# expect: must not be reserved
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: pod-monitor-label-of-ours
spec:
  monitoring:
    exporter:
      enabled: true
    podMonitor:
      enabled: true
      labels:
        app.kubernetes.io/managed-by: helm
