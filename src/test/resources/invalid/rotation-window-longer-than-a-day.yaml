# expect: rotation.window.duration must be between 1m and 24h
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: rotation-window-longer-than-a-day
spec:
  rotation:
    interval: 720h
    window:
      start: "02:00"
      duration: 25h
