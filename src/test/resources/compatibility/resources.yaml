# Inputs of CompatibilityIT. Use only released fields, and record the baseline again after a change.
apiVersion: v1
kind: Secret
metadata:
  name: mine
stringData:
  nats.token_1: a-token-for-the-compatibility-test-0123456789
---
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: defaults
---
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: single-store
spec:
  jetstream: {fileStore: {pvc: {size: 1Gi}}}
  mqtt: {enabled: true}
  tls: {secretName: certificate}
---
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: cluster
spec:
  replicas: 5
  websocket: {enabled: true}
  monitoring: {exporter: {enabled: true}}
  pod: {userFromPlatform: true}
  allowedNamespaces: {names: [$NAMESPACE]}
---
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: memory-store
spec:
  replicas: 3
  jetstream: {memoryStore: {maxSize: 64Mi}}
---
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: orders
spec:
  serverRef: {name: nats}
---
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAccess
metadata:
  name: access
spec:
  authRef: {namespace: $NAMESPACE, name: cluster}
---
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: every-field
spec:
  replicas: 3
  version: 2.12.15
  image:
    repository: registry.example.com:5000/team/nats
    digest: sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
    pullPolicy: Always
    pullSecrets:
      - name: registry
  token:
    existingSecret:
      name: mine
      key: nats.token_1
    bcryptCost: 11
    deletionPolicy: Retain
    secret:
      labels:
        team: shop
      annotations:
        example.com/copy: "true"
      template:
        .env: |
          NATS_SERVERS={{servers}}
          NATS_TOKEN={{token}}
        context.json: '{"url": "{{url}}", "host": {"name": "{{host}}", "port": {{port}}}}'
        ca.pem: "{{ca}}"
  authTimeout: 7s
  limits:
    maxPayload: 2048
    maxConnections: 100
    maxSubscriptions: 1000
    maxPending: 1048576
    maxControlLine: 8192
    pingInterval: 30s
    pingMax: 3
    writeDeadline: 5s
    lameDuckDuration: 2m
    lameDuckGracePeriod: 20s
  logging:
    debug: true
    trace: false
    traceVerbose: true
    logtime: false
    maxTracedMessageLength: 256
  pod:
    labels:
      team: shop
      app.kubernetes.io/part-of: orders
    annotations:
      example.com/note: "free text: with anything"
    resources:
      requests:
        cpu: 1
        memory: 256Mi
      limits:
        memory: 1Gi
    nodeSelector:
      disk: fast
    tolerations:
      - key: dedicated
        operator: Equal
        value: nats
        effect: NoSchedule
      - operator: Exists
        effect: NoExecute
        tolerationSeconds: 30
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms:
            - matchExpressions:
                - key: arch
                  operator: In
                  values: [amd64]
      podAntiAffinity:
        preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: nats
    topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
        minDomains: 2
    priorityClassName: system-cluster-critical
    serviceAccountName: servers
    runAsUser: 1001
    userFromPlatform: false
  service:
    type: LoadBalancer
    labels:
      team: shop
    annotations:
      example.com/internal: "true"
    loadBalancerClass: example.com/inner
    loadBalancerSourceRanges:
      - 203.0.113.0/24
      - 2001:db8::/32
    externalTrafficPolicy: Local
    externalHost: nats.example.com
    externalPort: 31222
    ipFamilyPolicy: PreferDualStack
  networkPolicy:
    enabled: true
    clients:
      - podSelector:
          matchLabels:
            nats: client
      - namespaceSelector: {}
        podSelector:
          matchExpressions:
            - key: team
              operator: In
              values: [shop]
      - ipBlock:
          cidr: 10.0.0.0/8
          except: [10.1.0.0/16]
    scrapers:
      - namespaceSelector:
          matchLabels:
            kubernetes.io/metadata.name: monitoring
  websocket:
    enabled: true
    sameOrigin: true
    allowedOrigins:
      - https://shop.example.com
      - http://localhost:3000
    compression: true
  mqtt:
    enabled: true
    ackWait: 1m
    maxAckPending: 100
    streamReplicas: 2
    consumerMemoryStorage: true
    consumerInactiveThreshold: 72h
    rejectQos2Publish: true
    downgradeQos2Subscribe: false
  leafNodes:
    enabled: true
  tls:
    secretName: certificate
    verifyClients: true
    routes:
      secretName: certificate
  jetstream:
    domain: hub-1_A
    syncInterval: 30s
    memoryStore:
      maxSize: 256Mi
    fileStore:
      maxSize: 5G
      pvc:
        size: 10Gi
        storageClassName: fast.example.com
        deletionPolicy: Delete
  monitoring:
    exporter:
      enabled: true
      repository: registry.example.com:5000/exporter
      version: 0.20.0
      resources:
        requests:
          cpu: 10m
        limits:
          memory: 64Mi
    podMonitor:
      enabled: true
      labels:
        release: prometheus
      interval: 30s
      scrapeTimeout: 10s
  clusterDomain: cluster.local
  commonLabels:
    team: billing
    example.com/cost-centre: "4711"
  allowedNamespaces:
    names: [shop, billing]
    selector:
      matchLabels:
        team: shop
  requireProof: true
