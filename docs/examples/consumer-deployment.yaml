# Runs the client in clients/go with the token Secret mounted as a volume.
# Meets the restricted Pod Security Standard.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: greeter
  annotations:
    # Needed only if the client reads the token once, at startup.
    # Stakater Reloader, if installed, then restarts the pods once per token.
    configmap.reloader.stakater.com/reload: orders-nats-token-version
spec:
  replicas: 2
  selector:
    matchLabels:
      app: greeter
  template:
    metadata:
      labels:
        app: greeter
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: greeter
          image: example.com/greeter:1 # replace with your image
          command: [/greeter]
          # Alternatively, use environment variables. They update only on restart.
          # env:
          #   - name: NATS_SERVERS
          #     valueFrom: {secretKeyRef: {name: orders-nats-token, key: servers}}
          #   - name: NATS_TOKEN
          #     valueFrom: {secretKeyRef: {name: orders-nats-token, key: token}}
          volumeMounts:
            - name: nats-token
              mountPath: /etc/nats-token # do not use subPath, which prevents updates
              readOnly: true
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
      volumes:
        - name: nats-token
          secret:
            secretName: orders-nats-token
            defaultMode: 0440
