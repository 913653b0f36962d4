apiVersion: v2
name: nats-token-operator
description: A Kubernetes operator that deploys NATS servers with token authentication and rotates the token.
type: application
version: 0.1.0
appVersion: 0.1.0
kubeVersion: ">=1.29.0-0"
keywords: [nats, operator, authentication, token, messaging]
annotations:
  artifacthub.io/category: streaming-messaging
  artifacthub.io/license: Apache-2.0
  artifacthub.io/operator: "true"
  artifacthub.io/operatorCapabilities: Seamless Upgrades
  artifacthub.io/prerelease: "true"
  artifacthub.io/images: |
    - name: operator
      image: ghcr.io/natstoken/nats-token-operator:0.1.0
    - name: server
      image: nats:2.15.2
  artifacthub.io/crds: |
    - kind: NatsTokenAuth
      version: v1alpha1
      name: natstokenauths.natstoken.dev
      displayName: NATS servers with a token
      description: NATS servers that require token authentication
    - kind: NatsTokenAccess
      version: v1alpha1
      name: natstokenaccesses.natstoken.dev
      displayName: Cross-namespace token access
      description: A copy of the token Secret in a namespace that the NatsTokenAuth allows
  artifacthub.io/crdsExamples: |
    - apiVersion: natstoken.dev/v1alpha1
      kind: NatsTokenAuth
      metadata:
        name: orders
      spec:
        replicas: 3
  artifacthub.io/changes: |
    - kind: added
      description: The first release
