# A client that replies to requests on the subject greet.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: greeter
spec:
  replicas: 2 # one replies while the other restarts
  selector:
    matchLabels:
      app: greeter
  template:
    metadata:
      labels:
        app: greeter
    spec:
      containers:
        - name: greeter
          image: natsio/nats-box:0.19.7
          command: [nats, reply, greet, "Hello, {{Request}}"]
          env:
            - name: NATS_URL # server URLs, including the token
              valueFrom:
                secretKeyRef:
                  name: orders-nats-token
                  key: url
            - name: XDG_CONFIG_HOME # the NATS CLI needs this because the user has no home directory
              value: /tmp
          securityContext:
            runAsNonRoot: true
            runAsUser: 1000
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
            seccompProfile:
              type: RuntimeDefault
