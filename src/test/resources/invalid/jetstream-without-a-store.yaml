# expect: jetstream requires storage
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: jetstream-without-a-store
spec:
  jetstream:
    domain: hub
