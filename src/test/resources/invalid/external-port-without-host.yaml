# expect: service.externalPort requires service.externalHost
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: external-port-without-host
spec:
  service:
    externalPort: 4222
