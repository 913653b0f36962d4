# expect: image.repository must not include a tag
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: image-repository-with-short-tag
spec:
  image:
    repository: nats:latest
