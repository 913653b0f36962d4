# expect: must not be reserved
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: common-label-of-ours
spec:
  commonLabels: {app.kubernetes.io/instance: mine}
