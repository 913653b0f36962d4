# expect: or only ipBlock
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: peer-of-both-kinds
spec:
  networkPolicy:
    scrapers:
      - podSelector: {}
        ipBlock:
          cidr: 10.0.0.0/8
