# expect: jetstream.fileStore.maxSize must be at least 1Mi
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: file-store-max-too-small
spec:
  jetstream:
    fileStore:
      maxSize: 1M
      pvc:
        size: 1Gi
