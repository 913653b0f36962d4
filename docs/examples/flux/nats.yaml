# Deploys the CRDs, the operator and the servers from one Git repository, in that order.
apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata:
  name: nats
  namespace: flux-system
spec:
  interval: 1m
  url: https://git.example.com/nats.git # replace with your repository
  ref:
    branch: main
---
# The files from crds/. Pruning is disabled, because deleting a CRD deletes all of its resources
# and their servers.
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: nats-token-crds
  namespace: flux-system
spec:
  interval: 1h
  retryInterval: 30s
  sourceRef:
    kind: GitRepository
    name: nats
  path: ./crds
  prune: false
  wait: true
  timeout: 1m
---
# The output of helm template with crds.enabled=false.
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: nats-token-operator
  namespace: flux-system
spec:
  dependsOn:
    - name: nats-token-crds
  interval: 1h
  retryInterval: 30s
  sourceRef:
    kind: GitRepository
    name: nats
  path: ./operator
  prune: true
  wait: true
  timeout: 3m
---
# Your NatsTokenAuth resources. The health check fails if one is Stalled.
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: nats-servers
  namespace: flux-system
spec:
  dependsOn:
    - name: nats-token-operator
  interval: 10m
  retryInterval: 30s
  sourceRef:
    kind: GitRepository
    name: nats
  path: ./servers
  prune: true
  wait: true
  timeout: 10m
