# expect: exporter.repository must not include a tag
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: exporter-repository-with-tag
spec:
  monitoring:
    exporter:
      enabled: true
      repository: a/b:c
