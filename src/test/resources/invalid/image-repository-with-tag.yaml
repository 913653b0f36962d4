# expect: image.repository must not include a tag
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: image-repository-with-tag
spec:
  image:
    repository: example.com/nats:2.12.15
