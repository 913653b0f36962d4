# expect: rotation.window.timeZone must be an IANA time zone name
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: rotation-window-time-zone-of-the-api-server
spec:
  rotation:
    interval: 720h
    window:
      start: "02:00"
      duration: 4h
      timeZone: Local
