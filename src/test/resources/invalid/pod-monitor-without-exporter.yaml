# expect: monitoring.podMonitor requires monitoring.exporter
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: pod-monitor-without-exporter
spec:
  monitoring:
    podMonitor:
      enabled: true
