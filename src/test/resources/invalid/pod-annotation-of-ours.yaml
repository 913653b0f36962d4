# expect: must not be reserved
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: pod-annotation-of-ours
spec:
  pod:
    annotations:
      natstoken.dev/config-digest: x
