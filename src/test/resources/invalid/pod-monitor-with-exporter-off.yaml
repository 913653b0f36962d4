# expect: monitoring.podMonitor requires monitoring.exporter
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: pod-monitor-with-exporter-off
spec:
  monitoring:
    exporter:
      enabled: false
    podMonitor:
      enabled: true
