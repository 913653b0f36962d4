# expect: must not be reserved
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: service-annotation-of-ours
spec:
  service:
    annotations:
      natstoken.dev/x: y
