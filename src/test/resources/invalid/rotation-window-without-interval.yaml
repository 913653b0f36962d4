# expect: rotation.window requires rotation.interval
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: rotation-window-without-interval
spec:
  rotation:
    window:
      start: "02:00"
      duration: 4h
