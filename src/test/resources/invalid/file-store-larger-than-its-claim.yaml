# expect: jetstream.fileStore.maxSize must not exceed pvc.size
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: file-store-larger-than-its-claim
spec:
  jetstream:
    fileStore:
      maxSize: 2Gi
      pvc:
        size: 1Gi
