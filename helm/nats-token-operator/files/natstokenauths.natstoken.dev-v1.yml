# Generated from the classes in dev.natstoken.operator.api; do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    servicebinding.io/provisioned-service: 'true'
  name: natstokenauths.natstoken.dev
spec:
  group: natstoken.dev
  names:
    kind: NatsTokenAuth
    categories:
    - nats
    plural: natstokenauths
    shortNames:
    - nta
    singular: natstokenauth
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - description: Number of ready, up-to-date servers out of the desired number.
      jsonPath: .status.servers
      name: Servers
      type: string
    - description: Whether the servers are serving clients with the current spec.
      jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - description: Whether every server was verified to accept the token and reject
        a wrong or missing one.
      jsonPath: .status.conditions[?(@.type=="Verified")].status
      name: Verified
      type: string
    - description: 'Reason of the Ready condition: Serving, a rotation phase or a
        problem.'
      jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Phase
      type: string
    - description: Generation of the published token.
      jsonPath: .status.token.generation
      name: Token
      type: integer
    - description: Number of connections that use the previous token during an overlap.
      jsonPath: .status.rotation.previousTokenConnections
      name: Old-Conns
      type: integer
    - description: The nats-server version of the last completed rollout.
      jsonPath: .status.version
      name: Version
      priority: 1
      type: string
    - description: Secret from which clients read the token.
      jsonPath: .status.token.secretName
      name: Secret
      priority: 1
      type: string
    - description: Start time of the next scheduled rotation.
      jsonPath: .status.token.nextRotationAt
      name: Next-Rotation
      priority: 1
      type: string
    - description: Whether reconciliation is paused by spec.paused.
      jsonPath: .spec.paused
      name: Paused
      priority: 1
      type: boolean
    - description: Time since the resource was created.
      jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - description: Message of the Ready condition.
      jsonPath: .status.conditions[?(@.type=="Ready")].message
      name: Message
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: Deploys NATS servers with token authentication and rotates their
          token.
        properties:
          spec:
            description: Desired state of the NATS servers and their token. An empty
              spec is valid.
            nullable: true
            properties:
              allowedNamespaces:
                description: 'Namespaces that can obtain the token with a NatsTokenAccess.
                  The NetworkPolicy also allows them to connect if networkPolicy.clients
                  is set. Removing a namespace deletes its copy of the Secret, but
                  the token stays valid until it is rotated or revoked. Default: none.'
                nullable: true
                properties:
                  names:
                    description: Names of up to 64 allowed namespaces.
                    items:
                      maxLength: 63
                      minLength: 1
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                      type: string
                    maxItems: 64
                    nullable: true
                    type: array
                  selector:
                    description: Allows namespaces by label, in addition to those
                      in names. Must not be empty.
                    nullable: true
                    properties:
                      matchLabels:
                        additionalProperties:
                          maxLength: 63
                          pattern: ^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$
                          type: string
                        description: Labels that a namespace must all have. Anyone
                          who can set these labels on a namespace can give it access
                          to the token.
                        maxProperties: 8
                        nullable: true
                        type: object
                        x-kubernetes-validations:
                        - message: a key must be a valid label key
                          rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                    type: object
                    x-kubernetes-validations:
                    - message: allowedNamespaces.selector requires at least one label
                        in matchLabels. Add a label or remove the selector
                      rule: has(self.matchLabels) && size(self.matchLabels) > 0
                type: object
              authTimeout:
                description: 'Time that a client has to authenticate after connecting,
                  in whole seconds from 1s to 60s. Default: 5s.'
                maxLength: 3
                pattern: ^[1-9][0-9]?s$
                type: string
                x-kubernetes-validations:
                - message: authTimeout must be between 1s and 60s
                  rule: '!self.matches(''^[0-9]+s$'') || int(self.replace(''s'', ''''))
                    <= 60'
              clusterDomain:
                description: 'DNS domain of the Kubernetes cluster, usually cluster.local.
                  If set, clients receive fully qualified server names, which some
                  resolvers require, such as Alpine''s. The TLS certificate must then
                  include these names. A change triggers a rolling update. Default:
                  names end in .svc.'
                maxLength: 64
                pattern: ^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?\.)*[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                type: string
              commonLabels:
                additionalProperties:
                  maxLength: 63
                  pattern: ^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$
                  type: string
                description: Up to 32 additional labels for all objects created for
                  this resource, except PersistentVolumeClaims. Labels in pod.labels
                  and service.labels take precedence. The operator's labels cannot
                  be overridden. A change triggers a rolling update.
                maxProperties: 32
                nullable: true
                type: object
                x-kubernetes-validations:
                - message: 'a key must be a valid label or annotation key and must
                    not be reserved: app.kubernetes.io/name, app.kubernetes.io/instance,
                    app.kubernetes.io/managed-by, controller-revision-hash, natstoken.dev/*'
                  rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
                    && !k.startsWith('natstoken.dev/') && !(k in ['app.kubernetes.io/name',
                    'app.kubernetes.io/instance', 'app.kubernetes.io/managed-by',
                    'controller-revision-hash']))
              image:
                description: Container image settings for the servers.
                nullable: true
                properties:
                  digest:
                    description: 'Digest that pins the image: sha256: followed by
                      64 hexadecimal digits. Takes precedence over the tag.'
                    pattern: ^sha256:[a-f0-9]{64}$
                    type: string
                  pullPolicy:
                    description: 'Image pull policy. Default: IfNotPresent.'
                    enum:
                    - Always
                    - IfNotPresent
                    - Never
                    type: string
                  pullSecrets:
                    description: Up to 8 Secrets in this namespace that contain registry
                      credentials.
                    items:
                      properties:
                        name:
                          description: Name of a Secret in the namespace of this resource.
                          maxLength: 253
                          minLength: 1
                          pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                          type: string
                      required:
                      - name
                      type: object
                    maxItems: 8
                    nullable: true
                    type: array
                  repository:
                    description: 'Image repository, without a tag. Default: the repository
                      configured in the operator, normally nats.'
                    maxLength: 255
                    minLength: 1
                    pattern: ^[a-z0-9]+([._:/-][a-z0-9]+|__[a-z0-9]+)*$
                    type: string
                    x-kubernetes-validations:
                    - message: image.repository must not include a tag. Set the tag
                        in spec.version
                      rule: '!self.matches('':[^/]*$'')'
                type: object
              jetstream:
                description: 'Enables JetStream persistence. Requires memoryStore,
                  fileStore or both. Cannot be added or removed after creation, and
                  restricts changes to replicas. Default: disabled.'
                nullable: true
                properties:
                  domain:
                    description: 'JetStream domain (domain), which distinguishes these
                      servers from leaf nodes that also run JetStream. Immutable.
                      Default: none.'
                    maxLength: 32
                    pattern: ^[A-Za-z0-9][-_A-Za-z0-9]*$
                    type: string
                  fileStore:
                    description: 'Storage for file-based streams, on one PersistentVolumeClaim
                      (PVC) per server. Cannot be added or removed after creation.
                      Default: disabled.'
                    nullable: true
                    properties:
                      maxSize:
                        description: 'Maximum disk space for streams on each server
                          (max_file_store), from 1Mi to pvc.size. Default: 90% of
                          the PVC size, which leaves space for file system and JetStream
                          metadata.'
                        maxLength: 8
                        pattern: ^[1-9][0-9]{0,5}(Mi|Gi|Ti|M|G|T)$
                        type: string
                        x-kubernetes-validations:
                        - message: jetstream.fileStore.maxSize must be at least 1Mi
                          rule: '!self.matches(''^[1-9][0-9]{0,5}(Mi|Gi|Ti|M|G|T)$'')
                            || quantity(self).compareTo(quantity(''1Mi'')) >= 0'
                      pvc:
                        description: Settings for each server's PersistentVolumeClaim
                          (PVC).
                        properties:
                          deletionPolicy:
                            description: 'Whether the PVCs and their data are kept
                              (Retain) or deleted (Delete) when this resource is deleted.
                              Default: Retain.'
                            enum:
                            - Delete
                            - Retain
                            type: string
                          size:
                            description: Size of each PVC, from 16Mi to 64Ti. Can
                              be increased if the storage class supports volume expansion.
                              Cannot be decreased below status.claimSize.
                            maxLength: 8
                            pattern: ^[1-9][0-9]{0,5}(Mi|Gi|Ti|M|G|T)$
                            type: string
                            x-kubernetes-validations:
                            - message: jetstream.fileStore.pvc.size must be between
                                16Mi and 64Ti
                              rule: '!self.matches(''^[1-9][0-9]{0,5}(Mi|Gi|Ti|M|G|T)$'')
                                || (quantity(self).compareTo(quantity(''16Mi'')) >=
                                0 && quantity(self).compareTo(quantity(''64Ti''))
                                <= 0)'
                          storageClassName:
                            description: 'StorageClass of the PVCs. Immutable. Default:
                              the cluster''s default StorageClass.'
                            maxLength: 253
                            minLength: 1
                            pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                            type: string
                        required:
                        - size
                        type: object
                        x-kubernetes-validations:
                        - message: 'jetstream.fileStore.pvc.storageClassName cannot
                            change: the storage class of a PVC is immutable. Create
                            a NatsTokenAuth with a different name, so that no PVC
                            is reused, and migrate the streams and clients'
                          rule: '(has(self.storageClassName) ? self.storageClassName
                            : '''') == (has(oldSelf.storageClassName) ? oldSelf.storageClassName
                            : '''')'
                    required:
                    - pvc
                    type: object
                    x-kubernetes-validations:
                    - message: jetstream.fileStore.maxSize must not exceed pvc.size.
                        Decrease maxSize or increase pvc.size
                      rule: '!has(self.maxSize) || !self.maxSize.matches(''^[1-9][0-9]{0,5}(Mi|Gi|Ti|M|G|T)$'')
                        || !self.pvc.size.matches(''^[1-9][0-9]{0,5}(Mi|Gi|Ti|M|G|T)$'')
                        || quantity(self.maxSize).compareTo(quantity(self.pvc.size))
                        <= 0'
                  memoryStore:
                    description: 'Storage for in-memory streams. Default: disabled.'
                    nullable: true
                    properties:
                      maxSize:
                        description: Maximum memory for streams on each server (max_memory_store),
                          from 1Mi to 1Ti. Must be less than the memory limit in pod.resources,
                          if set.
                        maxLength: 8
                        pattern: ^[1-9][0-9]{0,5}(Mi|Gi|Ti|M|G|T)$
                        type: string
                        x-kubernetes-validations:
                        - message: jetstream.memoryStore.maxSize must be between 1Mi
                            and 1Ti
                          rule: '!self.matches(''^[1-9][0-9]{0,5}(Mi|Gi|Ti|M|G|T)$'')
                            || (quantity(self).compareTo(quantity(''1Mi'')) >= 0 &&
                            quantity(self).compareTo(quantity(''1Ti'')) <= 0)'
                    required:
                    - maxSize
                    type: object
                  syncInterval:
                    description: 'How often file-based streams are flushed to disk
                      (sync_interval): 1s to 1h, or always. Unflushed messages survive
                      a server crash, but can be lost if the nodes of most replicas
                      fail at once. The value always flushes each message before acknowledging
                      it, which greatly reduces throughput. Default: 2m.'
                    maxLength: 7
                    pattern: ^(always|[1-9][0-9]{0,5}[smh])$
                    type: string
                    x-kubernetes-validations:
                    - message: jetstream.syncInterval must be always, or between 1s
                        and 1h
                      rule: self == 'always' || !self.matches('^[1-9][0-9]{0,5}(s|m|h)$')
                        || (duration(self) >= duration('1s') && duration(self) <=
                        duration('1h'))
                type: object
                x-kubernetes-validations:
                - message: jetstream requires storage. Set memoryStore, fileStore
                    or both
                  rule: has(self.memoryStore) || has(self.fileStore)
                - message: 'jetstream.domain cannot change: it is part of the subjects
                    that clients and other servers use. Create a NatsTokenAuth with
                    a different name, so that no PVC is reused, and migrate the streams
                    and clients'
                  rule: '(has(self.domain) ? self.domain : '''') == (has(oldSelf.domain)
                    ? oldSelf.domain : '''')'
              leafNodes:
                description: 'Leaf node listener settings. Default: disabled.'
                nullable: true
                properties:
                  enabled:
                    description: Accepts leaf node connections on port 7422. A leaf
                      node passes the client token in its remote URL, nats-leaf://TOKEN@HOST:7422,
                      and must use TLS if spec.tls is set.
                    type: boolean
                required:
                - enabled
                type: object
              limits:
                description: Connection, message and shutdown limits of each server.
                nullable: true
                properties:
                  lameDuckDuration:
                    description: 'Period over which a terminating server closes its
                      client connections (lame_duck_duration), from 30s to 1h. A longer
                      period spreads out reconnections but slows rolling updates.
                      The pod''s termination grace period is 30s longer. Default:
                      30s.'
                    maxLength: 7
                    pattern: ^[1-9][0-9]{0,5}(s|m|h)$
                    type: string
                    x-kubernetes-validations:
                    - message: limits.lameDuckDuration must be between 30s and 1h
                      rule: '!self.matches(''^[1-9][0-9]{0,5}(s|m|h)$'') || (duration(self)
                        >= duration(''30s'') && duration(self) <= duration(''1h''))'
                  lameDuckGracePeriod:
                    description: 'How long a terminating server waits before it starts
                      closing client connections (lame_duck_grace_period). Counts
                      toward lameDuckDuration and must be shorter. Default: 5s.'
                    maxLength: 7
                    pattern: ^[1-9][0-9]{0,5}(s|m|h)$
                    type: string
                  maxConnections:
                    description: 'Maximum number of client connections per server
                      (max_connections), from 1 to 1000000. The operator needs a free
                      connection to verify the token. Default: 65536.'
                    maximum: 1000000
                    minimum: 1
                    type: integer
                  maxControlLine:
                    description: 'Maximum length of a protocol line in bytes (max_control_line),
                      from 4 KiB to 1 MiB. Limits the combined length of subject and
                      queue names. Default: 4 KiB.'
                    maximum: 1048576
                    minimum: 4096
                    type: integer
                  maxPayload:
                    description: 'Maximum message payload in bytes (max_payload),
                      from 1 KiB to 64 MiB. Must not exceed maxPending. Default: 1
                      MiB.'
                    maximum: 67108864
                    minimum: 1024
                    type: integer
                  maxPending:
                    description: 'Maximum number of bytes buffered for a slow client
                      before it is disconnected (max_pending), from 64 KiB to 1 GiB.
                      Must be at least maxPayload. Default: 64 MiB.'
                    maximum: 1073741824
                    minimum: 65536
                    type: integer
                  maxSubscriptions:
                    description: 'Maximum number of subscriptions per connection (max_subscriptions),
                      from 1 to 10000000. Default: unlimited.'
                    maximum: 10000000
                    minimum: 1
                    type: integer
                  pingInterval:
                    description: 'Interval between pings to an idle client (ping_interval),
                      from 1s to 1h. Default: 2m.'
                    maxLength: 7
                    pattern: ^[1-9][0-9]{0,5}(s|m|h)$
                    type: string
                    x-kubernetes-validations:
                    - message: limits.pingInterval must be between 1s and 1h
                      rule: '!self.matches(''^[1-9][0-9]{0,5}(s|m|h)$'') || (duration(self)
                        >= duration(''1s'') && duration(self) <= duration(''1h''))'
                  pingMax:
                    description: 'Number of unanswered pings after which a client
                      is disconnected (ping_max), from 1 to 100. Default: 2.'
                    maximum: 100
                    minimum: 1
                    type: integer
                  writeDeadline:
                    description: 'How long a write to a client can block before the
                      client is disconnected (write_deadline), from 1s to 5m. Default:
                      10s.'
                    maxLength: 7
                    pattern: ^[1-9][0-9]{0,5}(s|m|h)$
                    type: string
                    x-kubernetes-validations:
                    - message: limits.writeDeadline must be between 1s and 5m
                      rule: '!self.matches(''^[1-9][0-9]{0,5}(s|m|h)$'') || (duration(self)
                        >= duration(''1s'') && duration(self) <= duration(''5m''))'
                type: object
                x-kubernetes-validations:
                - message: 'limits.maxPayload must not exceed limits.maxPending (defaults:
                    1 MiB and 64 MiB). Decrease maxPayload or increase maxPending'
                  rule: '(has(self.maxPayload) ? self.maxPayload : 1048576) <= (has(self.maxPending)
                    ? self.maxPending : 67108864)'
                - message: 'limits.lameDuckGracePeriod must be shorter than limits.lameDuckDuration
                    (defaults: 5s and 30s)'
                  rule: '!(has(self.lameDuckDuration) && !self.lameDuckDuration.matches(''^[1-9][0-9]{0,5}(s|m|h)$''))
                    && !(has(self.lameDuckGracePeriod) && !self.lameDuckGracePeriod.matches(''^[1-9][0-9]{0,5}(s|m|h)$''))
                    ? duration(has(self.lameDuckGracePeriod) ? self.lameDuckGracePeriod
                    : ''5s'') < duration(has(self.lameDuckDuration) ? self.lameDuckDuration
                    : ''30s'') : true'
              logging:
                description: Server logging settings.
                nullable: true
                properties:
                  debug:
                    description: 'Enables debug logging. Default: false.'
                    type: boolean
                  logtime:
                    description: 'Starts each log line with a timestamp (logtime).
                      Default: true.'
                    type: boolean
                  maxTracedMessageLength:
                    description: 'Maximum number of payload bytes logged per traced
                      message (max_traced_msg_len), from 1 byte to 1 MiB. Applies
                      only when tracing is enabled. Default: unlimited.'
                    maximum: 1048576
                    minimum: 1
                    type: integer
                  trace:
                    description: 'Logs every protocol message, including subjects
                      and payloads. The authentication token is redacted. Default:
                      false.'
                    type: boolean
                  traceVerbose:
                    description: 'Enables trace and extends it to system account traffic
                      (trace_verbose). Default: false.'
                    type: boolean
                type: object
              monitoring:
                description: 'Prometheus metrics for the servers. Default: disabled.'
                nullable: true
                properties:
                  exporter:
                    description: 'The prometheus-nats-exporter sidecar, which reads
                      the server''s monitoring port and serves /metrics on port 7777.
                      Allow access to that port with networkPolicy.scrapers. Default:
                      disabled.'
                    nullable: true
                    properties:
                      enabled:
                        description: Runs the exporter in every server pod.
                        type: boolean
                      repository:
                        description: 'Exporter image repository, without a tag. Default:
                          the repository configured in the operator, normally natsio/prometheus-nats-exporter.'
                        maxLength: 255
                        minLength: 1
                        pattern: ^[a-z0-9]+([._:/-][a-z0-9]+|__[a-z0-9]+)*$
                        type: string
                        x-kubernetes-validations:
                        - message: exporter.repository must not include a tag. Set
                            the tag in exporter.version
                          rule: '!self.matches('':[^/]*$'')'
                      resources:
                        description: 'Resource requests and limits of the exporter
                          container. Default: none.'
                        nullable: true
                        properties:
                          limits:
                            additionalProperties:
                              anyOf:
                              - type: integer
                              - type: string
                              maxLength: 24
                              minimum: 0
                              pattern: ^[0-9]{1,12}(\.[0-9]{1,9})?(([KMGTPE]i)|[mkMGTPE])?$
                              x-kubernetes-int-or-string: true
                            description: 'Maximum resources that the container can
                              use, such as {memory: 1Gi}.'
                            maxProperties: 32
                            nullable: true
                            type: object
                            x-kubernetes-validations:
                            - message: a key must be a valid label key
                              rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                          requests:
                            additionalProperties:
                              anyOf:
                              - type: integer
                              - type: string
                              maxLength: 24
                              minimum: 0
                              pattern: ^[0-9]{1,12}(\.[0-9]{1,9})?(([KMGTPE]i)|[mkMGTPE])?$
                              x-kubernetes-int-or-string: true
                            description: 'Resources reserved for the container, such
                              as {cpu: 500m, memory: 256Mi}. Must not exceed limits.'
                            maxProperties: 32
                            nullable: true
                            type: object
                            x-kubernetes-validations:
                            - message: a key must be a valid label key
                              rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                        type: object
                        x-kubernetes-validations:
                        - message: a request must not exceed the limit for the same
                            resource. Decrease the request or increase the limit
                          rule: '!has(self.requests) || !has(self.limits) || self.requests.all(k,
                            !(k in self.limits) || [{''requests'': self.requests[k],
                            ''limits'': self.limits[k]}].all(p, !isQuantity(string(p.requests))
                            || !isQuantity(string(p.limits)) || quantity(string(p.requests)).compareTo(quantity(string(p.limits)))
                            <= 0))'
                      version:
                        description: 'Exporter version, used as the image tag. Default:
                          0.20.1.'
                        maxLength: 24
                        pattern: ^[0-9]{1,3}\.[0-9]{1,3}\.[0-9]{1,3}$
                        type: string
                    required:
                    - enabled
                    type: object
                  podMonitor:
                    description: 'A Prometheus Operator PodMonitor for the exporters.
                      Requires exporter.enabled. Default: disabled.'
                    nullable: true
                    properties:
                      enabled:
                        description: Creates a PodMonitor for the exporters. If the
                          PodMonitor CRD is not installed, the message of the Ready
                          condition reports this and the servers are unaffected.
                        type: boolean
                      interval:
                        description: 'Scrape interval, from 1s to 1h. Default: the
                          global scrape interval of Prometheus.'
                        maxLength: 7
                        pattern: ^[1-9][0-9]{0,5}(s|m|h)$
                        type: string
                        x-kubernetes-validations:
                        - message: podMonitor.interval must be between 1s and 1h
                          rule: '!self.matches(''^[1-9][0-9]{0,5}(s|m|h)$'') || (duration(self)
                            >= duration(''1s'') && duration(self) <= duration(''1h''))'
                      labels:
                        additionalProperties:
                          maxLength: 63
                          pattern: ^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$
                          type: string
                        description: Up to 32 additional labels for the PodMonitor,
                          for example to match the podMonitorSelector of your Prometheus.
                          The operator's labels cannot be overridden.
                        maxProperties: 32
                        nullable: true
                        type: object
                        x-kubernetes-validations:
                        - message: 'a key must be a valid label or annotation key
                            and must not be reserved: app.kubernetes.io/name, app.kubernetes.io/instance,
                            app.kubernetes.io/managed-by, controller-revision-hash,
                            natstoken.dev/*'
                          rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
                            && !k.startsWith('natstoken.dev/') && !(k in ['app.kubernetes.io/name',
                            'app.kubernetes.io/instance', 'app.kubernetes.io/managed-by',
                            'controller-revision-hash']))
                      scrapeTimeout:
                        description: 'Scrape timeout, from 1s to 1h. Must not exceed
                          interval. If interval is unset and the timeout exceeds the
                          global scrape interval, Prometheus Operator ignores the
                          PodMonitor. Default: the global scrape timeout of Prometheus.'
                        maxLength: 7
                        pattern: ^[1-9][0-9]{0,5}(s|m|h)$
                        type: string
                        x-kubernetes-validations:
                        - message: podMonitor.scrapeTimeout must be between 1s and
                            1h
                          rule: '!self.matches(''^[1-9][0-9]{0,5}(s|m|h)$'') || (duration(self)
                            >= duration(''1s'') && duration(self) <= duration(''1h''))'
                    required:
                    - enabled
                    type: object
                    x-kubernetes-validations:
                    - message: podMonitor.scrapeTimeout must not be longer than podMonitor.interval
                      rule: '!has(self.interval) || !has(self.scrapeTimeout) || [self.interval,
                        self.scrapeTimeout].exists(d, !d.matches(''^[1-9][0-9]{0,5}(s|m|h)$''))
                        || duration(self.scrapeTimeout) <= duration(self.interval)'
                type: object
                x-kubernetes-validations:
                - message: 'monitoring.podMonitor requires monitoring.exporter: nats-server
                    does not serve Prometheus metrics. Set monitoring.exporter.enabled
                    to true'
                  rule: '!has(self.podMonitor) || !has(self.podMonitor.enabled) ||
                    !self.podMonitor.enabled || (has(self.exporter) && has(self.exporter.enabled)
                    && self.exporter.enabled)'
              mqtt:
                description: 'MQTT listener settings. Default: disabled.'
                nullable: true
                properties:
                  ackWait:
                    description: 'How long the server waits for the acknowledgment
                      of a QoS 1 or 2 message before redelivering it (ack_wait), from
                      1s to 1h. Applies to new subscriptions. Default: 30s.'
                    maxLength: 7
                    pattern: ^[1-9][0-9]{0,5}(s|m|h)$
                    type: string
                    x-kubernetes-validations:
                    - message: mqtt.ackWait must be between 1s and 1h
                      rule: '!self.matches(''^[1-9][0-9]{0,5}(s|m|h)$'') || (duration(self)
                        >= duration(''1s'') && duration(self) <= duration(''1h''))'
                  consumerInactiveThreshold:
                    description: 'How long a client can be disconnected before its
                      QoS 1 and 2 subscriptions and their pending messages are deleted
                      (consumer_inactive_threshold), from 1s to 8760h. Applies to
                      new subscriptions. Default: unlimited.'
                    maxLength: 7
                    pattern: ^[1-9][0-9]{0,5}(s|m|h)$
                    type: string
                    x-kubernetes-validations:
                    - message: mqtt.consumerInactiveThreshold must be between 1s and
                        8760h
                      rule: '!self.matches(''^[1-9][0-9]{0,5}(s|m|h)$'') || (duration(self)
                        >= duration(''1s'') && duration(self) <= duration(''8760h''))'
                  consumerMemoryStorage:
                    description: 'Stores each subscription''s delivery state in memory
                      instead of on disk (consumer_memory_storage). A single server
                      loses this state when it restarts. Applies to new subscriptions.
                      Default: false.'
                    type: boolean
                  downgradeQos2Subscribe:
                    description: 'Downgrades QoS 2 subscriptions to QoS 1 (downgrade_qos2_subscribe).
                      Default: false.'
                    type: boolean
                  enabled:
                    description: Accepts MQTT 3.1.1 clients on port 1883, with TLS
                      if spec.tls is set. If WebSocket is enabled, MQTT is also served
                      there at /mqtt. Clients send the token as the password, with
                      any user name. Requires jetstream.fileStore.
                    type: boolean
                  maxAckPending:
                    description: 'Maximum number of unacknowledged QoS 1 and 2 messages
                      per subscription (max_ack_pending), from 1 to 65535. The total
                      per session is limited to 65535, and a subscription that ends
                      in # counts twice. Applies to new subscriptions. Default: 1024.'
                    maximum: 65535
                    minimum: 1
                    type: integer
                  rejectQos2Publish:
                    description: 'Disconnects clients that publish with QoS 2 (reject_qos2_publish).
                      Default: false.'
                    type: boolean
                  streamReplicas:
                    description: 'Number of replicas of the streams that store MQTT
                      sessions and messages (stream_replicas), from 1 to 5 and at
                      most spec.replicas. Applies when the first MQTT client connects;
                      use `nats stream edit` to change it later. Default: spec.replicas,
                      up to 3.'
                    maximum: 5
                    minimum: 1
                    type: integer
                required:
                - enabled
                type: object
              networkPolicy:
                description: Restricts network access to the servers. Requires a network
                  plugin that enforces NetworkPolicies.
                nullable: true
                properties:
                  clients:
                    description: 'From 1 to 16 NetworkPolicy peers that can connect
                      as clients. Each peer has either an ipBlock, or one or both
                      of podSelector and namespaceSelector. Default: all sources.'
                    items:
                      properties:
                        ipBlock:
                          description: Selects a range of IP addresses. Cannot be
                            combined with selectors.
                          nullable: true
                          properties:
                            cidr:
                              description: IP range in CIDR notation, such as 10.0.0.0/8
                                or fd00::/8.
                              maxLength: 49
                              type: string
                            except:
                              description: CIDR ranges to exclude from cidr.
                              items:
                                maxLength: 49
                                type: string
                              maxItems: 32
                              nullable: true
                              type: array
                          required:
                          - cidr
                          type: object
                        namespaceSelector:
                          description: Selects namespaces by label. An empty selector
                            matches all namespaces. An accompanying pod selector applies
                            within the selected namespaces.
                          nullable: true
                          properties:
                            matchExpressions:
                              description: Label requirements, all of which must be
                                met.
                              items:
                                properties:
                                  key:
                                    description: Key of the label, field or taint
                                      to match.
                                    maxLength: 317
                                    type: string
                                  operator:
                                    description: Comparison to apply to the key and
                                      its value.
                                    enum:
                                    - In
                                    - NotIn
                                    - Exists
                                    - DoesNotExist
                                    - Gt
                                    - Lt
                                    type: string
                                  values:
                                    description: Values to compare with. Omit for
                                      Exists and DoesNotExist.
                                    items:
                                      maxLength: 63
                                      type: string
                                    maxItems: 8
                                    nullable: true
                                    type: array
                                required:
                                - key
                                - operator
                                type: object
                              maxItems: 4
                              nullable: true
                              type: array
                            matchLabels:
                              additionalProperties:
                                maxLength: 63
                                type: string
                              description: Labels that a selected object must all
                                have.
                              maxProperties: 8
                              nullable: true
                              type: object
                              x-kubernetes-validations:
                              - message: a key must be a valid label key
                                rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                          type: object
                        podSelector:
                          description: Selects pods by label. An empty selector matches
                            all pods.
                          nullable: true
                          properties:
                            matchExpressions:
                              description: Label requirements, all of which must be
                                met.
                              items:
                                properties:
                                  key:
                                    description: Key of the label, field or taint
                                      to match.
                                    maxLength: 317
                                    type: string
                                  operator:
                                    description: Comparison to apply to the key and
                                      its value.
                                    enum:
                                    - In
                                    - NotIn
                                    - Exists
                                    - DoesNotExist
                                    - Gt
                                    - Lt
                                    type: string
                                  values:
                                    description: Values to compare with. Omit for
                                      Exists and DoesNotExist.
                                    items:
                                      maxLength: 63
                                      type: string
                                    maxItems: 8
                                    nullable: true
                                    type: array
                                required:
                                - key
                                - operator
                                type: object
                              maxItems: 4
                              nullable: true
                              type: array
                            matchLabels:
                              additionalProperties:
                                maxLength: 63
                                type: string
                              description: Labels that a selected object must all
                                have.
                              maxProperties: 8
                              nullable: true
                              type: object
                              x-kubernetes-validations:
                              - message: a key must be a valid label key
                                rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                          type: object
                      type: object
                    maxItems: 16
                    minItems: 1
                    type: array
                    x-kubernetes-validations:
                    - message: each peer must set podSelector, namespaceSelector or
                        both, or only ipBlock
                      rule: self.all(p, has(p.ipBlock) != (has(p.podSelector) || has(p.namespaceSelector)))
                  enabled:
                    description: 'Creates a NetworkPolicy for the servers. It opens
                      the client ports to networkPolicy.clients, the route port to
                      the other servers, and the monitoring port to networkPolicy.scrapers.
                      It also allows the operator''s connections. Default: true.'
                    type: boolean
                  scrapers:
                    description: 'Up to 16 NetworkPolicy peers, such as Prometheus,
                      that can reach the monitoring port (8222) and the exporter.
                      The monitoring port is unauthenticated and exposes client names
                      and addresses. Default: none.'
                    items:
                      properties:
                        ipBlock:
                          description: Selects a range of IP addresses. Cannot be
                            combined with selectors.
                          nullable: true
                          properties:
                            cidr:
                              description: IP range in CIDR notation, such as 10.0.0.0/8
                                or fd00::/8.
                              maxLength: 49
                              type: string
                            except:
                              description: CIDR ranges to exclude from cidr.
                              items:
                                maxLength: 49
                                type: string
                              maxItems: 32
                              nullable: true
                              type: array
                          required:
                          - cidr
                          type: object
                        namespaceSelector:
                          description: Selects namespaces by label. An empty selector
                            matches all namespaces. An accompanying pod selector applies
                            within the selected namespaces.
                          nullable: true
                          properties:
                            matchExpressions:
                              description: Label requirements, all of which must be
                                met.
                              items:
                                properties:
                                  key:
                                    description: Key of the label, field or taint
                                      to match.
                                    maxLength: 317
                                    type: string
                                  operator:
                                    description: Comparison to apply to the key and
                                      its value.
                                    enum:
                                    - In
                                    - NotIn
                                    - Exists
                                    - DoesNotExist
                                    - Gt
                                    - Lt
                                    type: string
                                  values:
                                    description: Values to compare with. Omit for
                                      Exists and DoesNotExist.
                                    items:
                                      maxLength: 63
                                      type: string
                                    maxItems: 8
                                    nullable: true
                                    type: array
                                required:
                                - key
                                - operator
                                type: object
                              maxItems: 4
                              nullable: true
                              type: array
                            matchLabels:
                              additionalProperties:
                                maxLength: 63
                                type: string
                              description: Labels that a selected object must all
                                have.
                              maxProperties: 8
                              nullable: true
                              type: object
                              x-kubernetes-validations:
                              - message: a key must be a valid label key
                                rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                          type: object
                        podSelector:
                          description: Selects pods by label. An empty selector matches
                            all pods.
                          nullable: true
                          properties:
                            matchExpressions:
                              description: Label requirements, all of which must be
                                met.
                              items:
                                properties:
                                  key:
                                    description: Key of the label, field or taint
                                      to match.
                                    maxLength: 317
                                    type: string
                                  operator:
                                    description: Comparison to apply to the key and
                                      its value.
                                    enum:
                                    - In
                                    - NotIn
                                    - Exists
                                    - DoesNotExist
                                    - Gt
                                    - Lt
                                    type: string
                                  values:
                                    description: Values to compare with. Omit for
                                      Exists and DoesNotExist.
                                    items:
                                      maxLength: 63
                                      type: string
                                    maxItems: 8
                                    nullable: true
                                    type: array
                                required:
                                - key
                                - operator
                                type: object
                              maxItems: 4
                              nullable: true
                              type: array
                            matchLabels:
                              additionalProperties:
                                maxLength: 63
                                type: string
                              description: Labels that a selected object must all
                                have.
                              maxProperties: 8
                              nullable: true
                              type: object
                              x-kubernetes-validations:
                              - message: a key must be a valid label key
                                rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                          type: object
                      type: object
                    maxItems: 16
                    nullable: true
                    type: array
                    x-kubernetes-validations:
                    - message: each peer must set podSelector, namespaceSelector or
                        both, or only ipBlock
                      rule: self.all(p, has(p.ipBlock) != (has(p.podSelector) || has(p.namespaceSelector)))
                type: object
              paused:
                description: 'Pauses reconciliation of this resource, including rotation,
                  revocation and drift correction. The servers keep running. Default:
                  false.'
                type: boolean
              pod:
                description: Scheduling, resources, identity and metadata of the server
                  pods.
                nullable: true
                properties:
                  affinity:
                    description: Node affinity, pod affinity and pod anti-affinity,
                      in the same format as in a Pod.
                    nullable: true
                    properties:
                      nodeAffinity:
                        description: Rules that select the nodes for the server pods.
                        nullable: true
                        properties:
                          preferredDuringSchedulingIgnoredDuringExecution:
                            description: Weighted rules that the scheduler meets if
                              possible.
                            items:
                              properties:
                                preference:
                                  description: Selects the preferred nodes.
                                  properties:
                                    matchExpressions:
                                      description: Label requirements, all of which
                                        must be met.
                                      items:
                                        properties:
                                          key:
                                            description: Key of the label, field or
                                              taint to match.
                                            maxLength: 317
                                            type: string
                                          operator:
                                            description: Comparison to apply to the
                                              key and its value.
                                            enum:
                                            - In
                                            - NotIn
                                            - Exists
                                            - DoesNotExist
                                            - Gt
                                            - Lt
                                            type: string
                                          values:
                                            description: Values to compare with. Omit
                                              for Exists and DoesNotExist.
                                            items:
                                              maxLength: 63
                                              type: string
                                            maxItems: 8
                                            nullable: true
                                            type: array
                                        required:
                                        - key
                                        - operator
                                        type: object
                                      maxItems: 4
                                      nullable: true
                                      type: array
                                    matchFields:
                                      description: Node field requirements, all of
                                        which must be met.
                                      items:
                                        properties:
                                          key:
                                            description: Key of the label, field or
                                              taint to match.
                                            maxLength: 317
                                            type: string
                                          operator:
                                            description: Comparison to apply to the
                                              key and its value.
                                            enum:
                                            - In
                                            - NotIn
                                            - Exists
                                            - DoesNotExist
                                            - Gt
                                            - Lt
                                            type: string
                                          values:
                                            description: Values to compare with. Omit
                                              for Exists and DoesNotExist.
                                            items:
                                              maxLength: 253
                                              type: string
                                            maxItems: 16
                                            nullable: true
                                            type: array
                                        required:
                                        - key
                                        - operator
                                        type: object
                                      maxItems: 2
                                      nullable: true
                                      type: array
                                  type: object
                                weight:
                                  description: Relative weight of this preference,
                                    from 1 to 100.
                                  maximum: 100
                                  minimum: 1
                                  type: integer
                              required:
                              - weight
                              - preference
                              type: object
                            maxItems: 4
                            nullable: true
                            type: array
                          requiredDuringSchedulingIgnoredDuringExecution:
                            description: Rules that must be met to schedule a pod.
                              Running pods are unaffected.
                            nullable: true
                            properties:
                              nodeSelectorTerms:
                                description: Node selector terms, at least one of
                                  which must match.
                                items:
                                  properties:
                                    matchExpressions:
                                      description: Label requirements, all of which
                                        must be met.
                                      items:
                                        properties:
                                          key:
                                            description: Key of the label, field or
                                              taint to match.
                                            maxLength: 317
                                            type: string
                                          operator:
                                            description: Comparison to apply to the
                                              key and its value.
                                            enum:
                                            - In
                                            - NotIn
                                            - Exists
                                            - DoesNotExist
                                            - Gt
                                            - Lt
                                            type: string
                                          values:
                                            description: Values to compare with. Omit
                                              for Exists and DoesNotExist.
                                            items:
                                              maxLength: 63
                                              type: string
                                            maxItems: 8
                                            nullable: true
                                            type: array
                                        required:
                                        - key
                                        - operator
                                        type: object
                                      maxItems: 4
                                      nullable: true
                                      type: array
                                    matchFields:
                                      description: Node field requirements, all of
                                        which must be met.
                                      items:
                                        properties:
                                          key:
                                            description: Key of the label, field or
                                              taint to match.
                                            maxLength: 317
                                            type: string
                                          operator:
                                            description: Comparison to apply to the
                                              key and its value.
                                            enum:
                                            - In
                                            - NotIn
                                            - Exists
                                            - DoesNotExist
                                            - Gt
                                            - Lt
                                            type: string
                                          values:
                                            description: Values to compare with. Omit
                                              for Exists and DoesNotExist.
                                            items:
                                              maxLength: 253
                                              type: string
                                            maxItems: 16
                                            nullable: true
                                            type: array
                                        required:
                                        - key
                                        - operator
                                        type: object
                                      maxItems: 2
                                      nullable: true
                                      type: array
                                  type: object
                                maxItems: 4
                                type: array
                            required:
                            - nodeSelectorTerms
                            type: object
                        type: object
                      podAffinity:
                        description: Rules that place the server pods near other pods.
                        nullable: true
                        properties:
                          preferredDuringSchedulingIgnoredDuringExecution:
                            description: Weighted rules that the scheduler meets if
                              possible.
                            items:
                              properties:
                                podAffinityTerm:
                                  description: The pods and topology that this preference
                                    applies to.
                                  properties:
                                    labelSelector:
                                      description: Selects the pods that this rule
                                        considers, by label.
                                      nullable: true
                                      properties:
                                        matchExpressions:
                                          description: Label requirements, all of
                                            which must be met.
                                          items:
                                            properties:
                                              key:
                                                description: Key of the label, field
                                                  or taint to match.
                                                maxLength: 317
                                                type: string
                                              operator:
                                                description: Comparison to apply to
                                                  the key and its value.
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                                - Gt
                                                - Lt
                                                type: string
                                              values:
                                                description: Values to compare with.
                                                  Omit for Exists and DoesNotExist.
                                                items:
                                                  maxLength: 63
                                                  type: string
                                                maxItems: 8
                                                nullable: true
                                                type: array
                                            required:
                                            - key
                                            - operator
                                            type: object
                                          maxItems: 4
                                          nullable: true
                                          type: array
                                        matchLabels:
                                          additionalProperties:
                                            maxLength: 63
                                            type: string
                                          description: Labels that a selected object
                                            must all have.
                                          maxProperties: 8
                                          nullable: true
                                          type: object
                                          x-kubernetes-validations:
                                          - message: a key must be a valid label key
                                            rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                                      type: object
                                    matchLabelKeys:
                                      description: Label keys whose values must be
                                        equal on the new pod and matched pods.
                                      items:
                                        maxLength: 317
                                        type: string
                                      maxItems: 4
                                      nullable: true
                                      type: array
                                    mismatchLabelKeys:
                                      description: Label keys whose values must differ
                                        between the new pod and matched pods.
                                      items:
                                        maxLength: 317
                                        type: string
                                      maxItems: 4
                                      nullable: true
                                      type: array
                                    namespaceSelector:
                                      description: Selects namespaces by label. An
                                        empty selector matches all namespaces. An
                                        accompanying pod selector applies within the
                                        selected namespaces.
                                      nullable: true
                                      properties:
                                        matchExpressions:
                                          description: Label requirements, all of
                                            which must be met.
                                          items:
                                            properties:
                                              key:
                                                description: Key of the label, field
                                                  or taint to match.
                                                maxLength: 317
                                                type: string
                                              operator:
                                                description: Comparison to apply to
                                                  the key and its value.
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                                - Gt
                                                - Lt
                                                type: string
                                              values:
                                                description: Values to compare with.
                                                  Omit for Exists and DoesNotExist.
                                                items:
                                                  maxLength: 63
                                                  type: string
                                                maxItems: 8
                                                nullable: true
                                                type: array
                                            required:
                                            - key
                                            - operator
                                            type: object
                                          maxItems: 4
                                          nullable: true
                                          type: array
                                        matchLabels:
                                          additionalProperties:
                                            maxLength: 63
                                            type: string
                                          description: Labels that a selected object
                                            must all have.
                                          maxProperties: 8
                                          nullable: true
                                          type: object
                                          x-kubernetes-validations:
                                          - message: a key must be a valid label key
                                            rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                                      type: object
                                    namespaces:
                                      description: 'Namespaces in which to match pods.
                                        Default: this namespace, unless namespaceSelector
                                        is set.'
                                      items:
                                        maxLength: 63
                                        type: string
                                      maxItems: 16
                                      nullable: true
                                      type: array
                                    topologyKey:
                                      description: Node label whose values define
                                        the topology domains, such as zones.
                                      maxLength: 317
                                      type: string
                                  required:
                                  - topologyKey
                                  type: object
                                weight:
                                  description: Relative weight of this preference,
                                    from 1 to 100.
                                  maximum: 100
                                  minimum: 1
                                  type: integer
                              required:
                              - weight
                              - podAffinityTerm
                              type: object
                            maxItems: 4
                            nullable: true
                            type: array
                          requiredDuringSchedulingIgnoredDuringExecution:
                            description: Rules that must be met to schedule a pod.
                              Running pods are unaffected.
                            items:
                              properties:
                                labelSelector:
                                  description: Selects the pods that this rule considers,
                                    by label.
                                  nullable: true
                                  properties:
                                    matchExpressions:
                                      description: Label requirements, all of which
                                        must be met.
                                      items:
                                        properties:
                                          key:
                                            description: Key of the label, field or
                                              taint to match.
                                            maxLength: 317
                                            type: string
                                          operator:
                                            description: Comparison to apply to the
                                              key and its value.
                                            enum:
                                            - In
                                            - NotIn
                                            - Exists
                                            - DoesNotExist
                                            - Gt
                                            - Lt
                                            type: string
                                          values:
                                            description: Values to compare with. Omit
                                              for Exists and DoesNotExist.
                                            items:
                                              maxLength: 63
                                              type: string
                                            maxItems: 8
                                            nullable: true
                                            type: array
                                        required:
                                        - key
                                        - operator
                                        type: object
                                      maxItems: 4
                                      nullable: true
                                      type: array
                                    matchLabels:
                                      additionalProperties:
                                        maxLength: 63
                                        type: string
                                      description: Labels that a selected object must
                                        all have.
                                      maxProperties: 8
                                      nullable: true
                                      type: object
                                      x-kubernetes-validations:
                                      - message: a key must be a valid label key
                                        rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                                  type: object
                                matchLabelKeys:
                                  description: Label keys whose values must be equal
                                    on the new pod and matched pods.
                                  items:
                                    maxLength: 317
                                    type: string
                                  maxItems: 4
                                  nullable: true
                                  type: array
                                mismatchLabelKeys:
                                  description: Label keys whose values must differ
                                    between the new pod and matched pods.
                                  items:
                                    maxLength: 317
                                    type: string
                                  maxItems: 4
                                  nullable: true
                                  type: array
                                namespaceSelector:
                                  description: Selects namespaces by label. An empty
                                    selector matches all namespaces. An accompanying
                                    pod selector applies within the selected namespaces.
                                  nullable: true
                                  properties:
                                    matchExpressions:
                                      description: Label requirements, all of which
                                        must be met.
                                      items:
                                        properties:
                                          key:
                                            description: Key of the label, field or
                                              taint to match.
                                            maxLength: 317
                                            type: string
                                          operator:
                                            description: Comparison to apply to the
                                              key and its value.
                                            enum:
                                            - In
                                            - NotIn
                                            - Exists
                                            - DoesNotExist
                                            - Gt
                                            - Lt
                                            type: string
                                          values:
                                            description: Values to compare with. Omit
                                              for Exists and DoesNotExist.
                                            items:
                                              maxLength: 63
                                              type: string
                                            maxItems: 8
                                            nullable: true
                                            type: array
                                        required:
                                        - key
                                        - operator
                                        type: object
                                      maxItems: 4
                                      nullable: true
                                      type: array
                                    matchLabels:
                                      additionalProperties:
                                        maxLength: 63
                                        type: string
                                      description: Labels that a selected object must
                                        all have.
                                      maxProperties: 8
                                      nullable: true
                                      type: object
                                      x-kubernetes-validations:
                                      - message: a key must be a valid label key
                                        rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                                  type: object
                                namespaces:
                                  description: 'Namespaces in which to match pods.
                                    Default: this namespace, unless namespaceSelector
                                    is set.'
                                  items:
                                    maxLength: 63
                                    type: string
                                  maxItems: 16
                                  nullable: true
                                  type: array
                                topologyKey:
                                  description: Node label whose values define the
                                    topology domains, such as zones.
                                  maxLength: 317
                                  type: string
                              required:
                              - topologyKey
                              type: object
                            maxItems: 4
                            nullable: true
                            type: array
                        type: object
                      podAntiAffinity:
                        description: Rules that keep the server pods away from other
                          pods.
                        nullable: true
                        properties:
                          preferredDuringSchedulingIgnoredDuringExecution:
                            description: Weighted rules that the scheduler meets if
                              possible.
                            items:
                              properties:
                                podAffinityTerm:
                                  description: The pods and topology that this preference
                                    applies to.
                                  properties:
                                    labelSelector:
                                      description: Selects the pods that this rule
                                        considers, by label.
                                      nullable: true
                                      properties:
                                        matchExpressions:
                                          description: Label requirements, all of
                                            which must be met.
                                          items:
                                            properties:
                                              key:
                                                description: Key of the label, field
                                                  or taint to match.
                                                maxLength: 317
                                                type: string
                                              operator:
                                                description: Comparison to apply to
                                                  the key and its value.
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                                - Gt
                                                - Lt
                                                type: string
                                              values:
                                                description: Values to compare with.
                                                  Omit for Exists and DoesNotExist.
                                                items:
                                                  maxLength: 63
                                                  type: string
                                                maxItems: 8
                                                nullable: true
                                                type: array
                                            required:
                                            - key
                                            - operator
                                            type: object
                                          maxItems: 4
                                          nullable: true
                                          type: array
                                        matchLabels:
                                          additionalProperties:
                                            maxLength: 63
                                            type: string
                                          description: Labels that a selected object
                                            must all have.
                                          maxProperties: 8
                                          nullable: true
                                          type: object
                                          x-kubernetes-validations:
                                          - message: a key must be a valid label key
                                            rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                                      type: object
                                    matchLabelKeys:
                                      description: Label keys whose values must be
                                        equal on the new pod and matched pods.
                                      items:
                                        maxLength: 317
                                        type: string
                                      maxItems: 4
                                      nullable: true
                                      type: array
                                    mismatchLabelKeys:
                                      description: Label keys whose values must differ
                                        between the new pod and matched pods.
                                      items:
                                        maxLength: 317
                                        type: string
                                      maxItems: 4
                                      nullable: true
                                      type: array
                                    namespaceSelector:
                                      description: Selects namespaces by label. An
                                        empty selector matches all namespaces. An
                                        accompanying pod selector applies within the
                                        selected namespaces.
                                      nullable: true
                                      properties:
                                        matchExpressions:
                                          description: Label requirements, all of
                                            which must be met.
                                          items:
                                            properties:
                                              key:
                                                description: Key of the label, field
                                                  or taint to match.
                                                maxLength: 317
                                                type: string
                                              operator:
                                                description: Comparison to apply to
                                                  the key and its value.
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                                - Gt
                                                - Lt
                                                type: string
                                              values:
                                                description: Values to compare with.
                                                  Omit for Exists and DoesNotExist.
                                                items:
                                                  maxLength: 63
                                                  type: string
                                                maxItems: 8
                                                nullable: true
                                                type: array
                                            required:
                                            - key
                                            - operator
                                            type: object
                                          maxItems: 4
                                          nullable: true
                                          type: array
                                        matchLabels:
                                          additionalProperties:
                                            maxLength: 63
                                            type: string
                                          description: Labels that a selected object
                                            must all have.
                                          maxProperties: 8
                                          nullable: true
                                          type: object
                                          x-kubernetes-validations:
                                          - message: a key must be a valid label key
                                            rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                                      type: object
                                    namespaces:
                                      description: 'Namespaces in which to match pods.
                                        Default: this namespace, unless namespaceSelector
                                        is set.'
                                      items:
                                        maxLength: 63
                                        type: string
                                      maxItems: 16
                                      nullable: true
                                      type: array
                                    topologyKey:
                                      description: Node label whose values define
                                        the topology domains, such as zones.
                                      maxLength: 317
                                      type: string
                                  required:
                                  - topologyKey
                                  type: object
                                weight:
                                  description: Relative weight of this preference,
                                    from 1 to 100.
                                  maximum: 100
                                  minimum: 1
                                  type: integer
                              required:
                              - weight
                              - podAffinityTerm
                              type: object
                            maxItems: 4
                            nullable: true
                            type: array
                          requiredDuringSchedulingIgnoredDuringExecution:
                            description: Rules that must be met to schedule a pod.
                              Running pods are unaffected.
                            items:
                              properties:
                                labelSelector:
                                  description: Selects the pods that this rule considers,
                                    by label.
                                  nullable: true
                                  properties:
                                    matchExpressions:
                                      description: Label requirements, all of which
                                        must be met.
                                      items:
                                        properties:
                                          key:
                                            description: Key of the label, field or
                                              taint to match.
                                            maxLength: 317
                                            type: string
                                          operator:
                                            description: Comparison to apply to the
                                              key and its value.
                                            enum:
                                            - In
                                            - NotIn
                                            - Exists
                                            - DoesNotExist
                                            - Gt
                                            - Lt
                                            type: string
                                          values:
                                            description: Values to compare with. Omit
                                              for Exists and DoesNotExist.
                                            items:
                                              maxLength: 63
                                              type: string
                                            maxItems: 8
                                            nullable: true
                                            type: array
                                        required:
                                        - key
                                        - operator
                                        type: object
                                      maxItems: 4
                                      nullable: true
                                      type: array
                                    matchLabels:
                                      additionalProperties:
                                        maxLength: 63
                                        type: string
                                      description: Labels that a selected object must
                                        all have.
                                      maxProperties: 8
                                      nullable: true
                                      type: object
                                      x-kubernetes-validations:
                                      - message: a key must be a valid label key
                                        rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                                  type: object
                                matchLabelKeys:
                                  description: Label keys whose values must be equal
                                    on the new pod and matched pods.
                                  items:
                                    maxLength: 317
                                    type: string
                                  maxItems: 4
                                  nullable: true
                                  type: array
                                mismatchLabelKeys:
                                  description: Label keys whose values must differ
                                    between the new pod and matched pods.
                                  items:
                                    maxLength: 317
                                    type: string
                                  maxItems: 4
                                  nullable: true
                                  type: array
                                namespaceSelector:
                                  description: Selects namespaces by label. An empty
                                    selector matches all namespaces. An accompanying
                                    pod selector applies within the selected namespaces.
                                  nullable: true
                                  properties:
                                    matchExpressions:
                                      description: Label requirements, all of which
                                        must be met.
                                      items:
                                        properties:
                                          key:
                                            description: Key of the label, field or
                                              taint to match.
                                            maxLength: 317
                                            type: string
                                          operator:
                                            description: Comparison to apply to the
                                              key and its value.
                                            enum:
                                            - In
                                            - NotIn
                                            - Exists
                                            - DoesNotExist
                                            - Gt
                                            - Lt
                                            type: string
                                          values:
                                            description: Values to compare with. Omit
                                              for Exists and DoesNotExist.
                                            items:
                                              maxLength: 63
                                              type: string
                                            maxItems: 8
                                            nullable: true
                                            type: array
                                        required:
                                        - key
                                        - operator
                                        type: object
                                      maxItems: 4
                                      nullable: true
                                      type: array
                                    matchLabels:
                                      additionalProperties:
                                        maxLength: 63
                                        type: string
                                      description: Labels that a selected object must
                                        all have.
                                      maxProperties: 8
                                      nullable: true
                                      type: object
                                      x-kubernetes-validations:
                                      - message: a key must be a valid label key
                                        rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                                  type: object
                                namespaces:
                                  description: 'Namespaces in which to match pods.
                                    Default: this namespace, unless namespaceSelector
                                    is set.'
                                  items:
                                    maxLength: 63
                                    type: string
                                  maxItems: 16
                                  nullable: true
                                  type: array
                                topologyKey:
                                  description: Node label whose values define the
                                    topology domains, such as zones.
                                  maxLength: 317
                                  type: string
                              required:
                              - topologyKey
                              type: object
                            maxItems: 4
                            nullable: true
                            type: array
                        type: object
                    type: object
                  annotations:
                    additionalProperties:
                      maxLength: 4096
                      type: string
                    description: Up to 32 additional annotations for the pods, with
                      at most 16384 characters in total. The operator's annotations
                      cannot be overridden.
                    maxProperties: 32
                    nullable: true
                    type: object
                    x-kubernetes-validations:
                    - message: annotation keys and values must not exceed 16384 characters
                        in total
                      rule: '[self.map(k, size(k) + size(self[k]))].all(sizes, sizes.sum()
                        <= 16384)'
                    - message: 'a key must be a valid label or annotation key and
                        must not be reserved: app.kubernetes.io/name, app.kubernetes.io/instance,
                        app.kubernetes.io/managed-by, controller-revision-hash, natstoken.dev/*'
                      rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
                        && !k.startsWith('natstoken.dev/') && !(k in ['app.kubernetes.io/name',
                        'app.kubernetes.io/instance', 'app.kubernetes.io/managed-by',
                        'controller-revision-hash']))
                  labels:
                    additionalProperties:
                      maxLength: 63
                      pattern: ^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$
                      type: string
                    description: Up to 32 additional labels for the pods. The operator's
                      labels cannot be overridden.
                    maxProperties: 32
                    nullable: true
                    type: object
                    x-kubernetes-validations:
                    - message: 'a key must be a valid label or annotation key and
                        must not be reserved: app.kubernetes.io/name, app.kubernetes.io/instance,
                        app.kubernetes.io/managed-by, controller-revision-hash, natstoken.dev/*'
                      rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
                        && !k.startsWith('natstoken.dev/') && !(k in ['app.kubernetes.io/name',
                        'app.kubernetes.io/instance', 'app.kubernetes.io/managed-by',
                        'controller-revision-hash']))
                  nodeSelector:
                    additionalProperties:
                      maxLength: 63
                      pattern: ^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$
                      type: string
                    description: Up to 32 labels that a node must have to run a server.
                    maxProperties: 32
                    nullable: true
                    type: object
                    x-kubernetes-validations:
                    - message: a key must be a valid label key
                      rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                  priorityClassName:
                    description: 'PriorityClass of the pods. Default: the cluster''s
                      default priority.'
                    maxLength: 253
                    pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                    type: string
                  resources:
                    description: 'Resource requests and limits of the server container.
                      A memory limit also sets GOMEMLIMIT to 90% of the limit, which
                      reduces the risk of an OOM kill. Default: none.'
                    nullable: true
                    properties:
                      limits:
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          maxLength: 24
                          minimum: 0
                          pattern: ^[0-9]{1,12}(\.[0-9]{1,9})?(([KMGTPE]i)|[mkMGTPE])?$
                          x-kubernetes-int-or-string: true
                        description: 'Maximum resources that the container can use,
                          such as {memory: 1Gi}.'
                        maxProperties: 32
                        nullable: true
                        type: object
                        x-kubernetes-validations:
                        - message: a key must be a valid label key
                          rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                      requests:
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          maxLength: 24
                          minimum: 0
                          pattern: ^[0-9]{1,12}(\.[0-9]{1,9})?(([KMGTPE]i)|[mkMGTPE])?$
                          x-kubernetes-int-or-string: true
                        description: 'Resources reserved for the container, such as
                          {cpu: 500m, memory: 256Mi}. Must not exceed limits.'
                        maxProperties: 32
                        nullable: true
                        type: object
                        x-kubernetes-validations:
                        - message: a key must be a valid label key
                          rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                    type: object
                    x-kubernetes-validations:
                    - message: a request must not exceed the limit for the same resource.
                        Decrease the request or increase the limit
                      rule: '!has(self.requests) || !has(self.limits) || self.requests.all(k,
                        !(k in self.limits) || [{''requests'': self.requests[k], ''limits'':
                        self.limits[k]}].all(p, !isQuantity(string(p.requests)) ||
                        !isQuantity(string(p.limits)) || quantity(string(p.requests)).compareTo(quantity(string(p.limits)))
                        <= 0))'
                  runAsUser:
                    description: 'User and group ID that runs the servers and owns
                      their volumes. Cannot be 0 (root) or be combined with userFromPlatform.
                      Default: 1000.'
                    maximum: 2147483647
                    minimum: 1
                    type: integer
                  serviceAccountName:
                    description: 'ServiceAccount of the pods, for image pull secrets
                      and identity-based policies. Its API token is not mounted. Default:
                      the ServiceAccount named default.'
                    maxLength: 253
                    minLength: 1
                    pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                    type: string
                  tolerations:
                    description: Up to 32 tolerations, in the same format as in a
                      Pod.
                    items:
                      properties:
                        effect:
                          description: 'Taint effect to match. Default: all effects.'
                          enum:
                          - NoSchedule
                          - PreferNoSchedule
                          - NoExecute
                          type: string
                        key:
                          description: Key of the label, field or taint to match.
                          maxLength: 317
                          type: string
                        operator:
                          description: Comparison to apply to the key and its value.
                          enum:
                          - Exists
                          - Equal
                          type: string
                        tolerationSeconds:
                          description: 'Seconds until a NoExecute taint evicts the
                            pod. Default: no eviction.'
                          type: integer
                        value:
                          description: Taint value to match. Omit for the Exists operator.
                          maxLength: 63
                          type: string
                      type: object
                    maxItems: 32
                    nullable: true
                    type: array
                  topologySpreadConstraints:
                    description: 'Up to 8 topology spread constraints, in the same
                      format as in a Pod. A constraint without a labelSelector selects
                      this resource''s servers. An empty list sets no constraint.
                      Default: spread across nodes where possible (kubernetes.io/hostname,
                      ScheduleAnyway).'
                    items:
                      properties:
                        labelSelector:
                          description: Selects the pods that this rule considers,
                            by label.
                          nullable: true
                          properties:
                            matchExpressions:
                              description: Label requirements, all of which must be
                                met.
                              items:
                                properties:
                                  key:
                                    description: Key of the label, field or taint
                                      to match.
                                    maxLength: 317
                                    type: string
                                  operator:
                                    description: Comparison to apply to the key and
                                      its value.
                                    enum:
                                    - In
                                    - NotIn
                                    - Exists
                                    - DoesNotExist
                                    - Gt
                                    - Lt
                                    type: string
                                  values:
                                    description: Values to compare with. Omit for
                                      Exists and DoesNotExist.
                                    items:
                                      maxLength: 63
                                      type: string
                                    maxItems: 8
                                    nullable: true
                                    type: array
                                required:
                                - key
                                - operator
                                type: object
                              maxItems: 4
                              nullable: true
                              type: array
                            matchLabels:
                              additionalProperties:
                                maxLength: 63
                                type: string
                              description: Labels that a selected object must all
                                have.
                              maxProperties: 8
                              nullable: true
                              type: object
                              x-kubernetes-validations:
                              - message: a key must be a valid label key
                                rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                          type: object
                        matchLabelKeys:
                          description: Label keys whose values must be equal on the
                            new pod and matched pods.
                          items:
                            maxLength: 317
                            type: string
                          maxItems: 4
                          nullable: true
                          type: array
                        maxSkew:
                          description: Maximum difference in pod count between topology
                            domains; at least 1.
                          minimum: 1
                          type: integer
                        minDomains:
                          description: 'Minimum number of topology domains to spread
                            across. Default: 1.'
                          type: integer
                        nodeAffinityPolicy:
                          description: 'Whether the skew calculation excludes (Honor)
                            or includes (Ignore) nodes that do not match the pod''s
                            node affinity or selector. Default: Honor.'
                          enum:
                          - Honor
                          - Ignore
                          type: string
                        nodeTaintsPolicy:
                          description: 'Whether the skew calculation excludes (Honor)
                            or includes (Ignore) nodes with taints that the pod does
                            not tolerate. Default: Ignore.'
                          enum:
                          - Honor
                          - Ignore
                          type: string
                        topologyKey:
                          description: Node label whose values define the topology
                            domains, such as zones.
                          maxLength: 317
                          type: string
                        whenUnsatisfiable:
                          description: Whether a pod that would violate the constraint
                            stays Pending (DoNotSchedule) or is scheduled (ScheduleAnyway).
                          enum:
                          - DoNotSchedule
                          - ScheduleAnyway
                          type: string
                      required:
                      - topologyKey
                      - maxSkew
                      - whenUnsatisfiable
                      type: object
                    maxItems: 8
                    nullable: true
                    type: array
                  userFromPlatform:
                    description: 'Leaves user and group IDs unset so that the platform
                      can assign them, as OpenShift requires. On other platforms the
                      image must then specify a non-root user, which the official
                      nats image does not. Default: false.'
                    type: boolean
                type: object
                x-kubernetes-validations:
                - message: pod.runAsUser cannot be combined with pod.userFromPlatform.
                    Remove one of the two fields
                  rule: '!has(self.runAsUser) || !has(self.userFromPlatform) || !self.userFromPlatform'
              replicas:
                description: 'Number of NATS servers, from 1 to 64. Two or more form
                  a full-mesh NATS cluster. With jetstream, the number cannot be decreased,
                  or increased from 1. Default: 1.'
                maximum: 64
                minimum: 1
                type: integer
              requireProof:
                description: 'Keeps Ready false while the operator cannot verify token
                  authentication (Verified is Unknown). If false, pod readiness is
                  sufficient in that case. Default: false.'
                type: boolean
              rotation:
                description: Schedule and overlap period of token rotations.
                nullable: true
                properties:
                  interval:
                    description: 'Time between scheduled rotations, such as 720h;
                      at least 1m. A rotation is due up to 10% early, so that resources
                      do not all rotate at once. This is not a maximum token age:
                      rotation.window can delay a rotation, and the token stays valid
                      until the rotation ends. Cannot be combined with token.existingSecret.
                      Default: no scheduled rotation.'
                    maxLength: 20
                    minLength: 2
                    pattern: ^([0-9]{1,5}h)?([0-9]{1,6}m)?([0-9]{1,7}s)?$
                    type: string
                    x-kubernetes-validations:
                    - message: rotation.interval must be 1m or longer
                      rule: size(self) < 2 || !self.matches('^([0-9]{1,5}h)?([0-9]{1,6}m)?([0-9]{1,7}s)?$')
                        || duration(self) >= duration('1m')
                  overlap:
                    description: 'How long both the previous and the new token are
                      accepted. Must not exceed interval. After 90s, the overlap ends
                      early if no client uses the previous token. With 0s, each server
                      rejects the previous token as soon as it restarts. Default:
                      10m, or interval if that is shorter.'
                    maxLength: 20
                    minLength: 2
                    pattern: ^([0-9]{1,5}h)?([0-9]{1,6}m)?([0-9]{1,7}s)?$
                    type: string
                  surge:
                    description: 'With 1 replica, runs a temporary second server during
                      a rotation so that both tokens work. If false, and always with
                      jetstream, a rotation causes downtime while the single server
                      restarts. Ignored with 2 or more replicas. Default: true.'
                    type: boolean
                  window:
                    description: 'Maintenance window in which scheduled rotations
                      can start. A missed rotation starts in the next window. Does
                      not delay manual rotation or revocation. Requires interval.
                      Default: any time.'
                    nullable: true
                    properties:
                      days:
                        description: 'Days on which the window opens, such as [Saturday,
                          Sunday]. Default: every day.'
                        items:
                          enum:
                          - Friday
                          - Monday
                          - Saturday
                          - Sunday
                          - Thursday
                          - Tuesday
                          - Wednesday
                          type: string
                        maxItems: 7
                        minItems: 1
                        type: array
                      duration:
                        description: Length of the window, from 1m to 24h. A rotation
                          in progress continues after the window closes. To leave
                          it time to finish within the window, use at least twice
                          rotation.overlap.
                        maxLength: 20
                        minLength: 2
                        pattern: ^([0-9]{1,5}h)?([0-9]{1,6}m)?([0-9]{1,7}s)?$
                        type: string
                        x-kubernetes-validations:
                        - message: rotation.window.duration must be between 1m and
                            24h
                          rule: size(self) < 2 || !self.matches('^([0-9]{1,5}h)?([0-9]{1,6}m)?([0-9]{1,7}s)?$')
                            || (duration(self) >= duration('1m') && duration(self)
                            <= duration('24h'))
                      start:
                        description: Time at which the window opens, as HH:MM in timeZone.
                          A time that daylight saving time skips is moved forward
                          by the length of the gap.
                        maxLength: 5
                        minLength: 5
                        pattern: ^([01][0-9]|2[0-3]):[0-5][0-9]$
                        type: string
                      timeZone:
                        description: 'IANA time zone of the window, such as Europe/Berlin.
                          Default: UTC.'
                        maxLength: 32
                        pattern: ^[A-Za-z][-+A-Za-z0-9_]*(/[-+A-Za-z0-9_]+){0,2}$
                        type: string
                        x-kubernetes-validations:
                        - message: rotation.window.timeZone must be an IANA time zone
                            name, such as Europe/Berlin
                          rule: '!self.matches(''^[A-Za-z][-+A-Za-z0-9_]*(/[-+A-Za-z0-9_]+){0,2}$'')
                            || (self != ''Local'' && timestamp(''2026-01-01T00:00:00Z'').getHours(self)
                            >= 0)'
                    required:
                    - duration
                    - start
                    type: object
                type: object
                x-kubernetes-validations:
                - message: 'rotation.overlap must not be longer than rotation.interval:
                    the next rotation would be due before the current one ends. Decrease
                    overlap or increase interval'
                  rule: '!has(self.interval) || !has(self.overlap) || [self.interval,
                    self.overlap].exists(d, size(d) < 2 || !d.matches(''^([0-9]{1,5}h)?([0-9]{1,6}m)?([0-9]{1,7}s)?$''))
                    || duration(self.overlap) <= duration(self.interval)'
                - message: 'rotation.window requires rotation.interval: it applies
                    only to scheduled rotations. Set an interval or remove the window'
                  rule: '!has(self.window) || has(self.interval)'
              serverRef:
                description: Enables attach mode, which manages the token of an existing
                  NATS StatefulSet, such as one from the official Helm chart. The
                  operator creates the token Secret and the ConfigMap NAME-nats-auth,
                  whose authorization block your nats.conf must include. It restarts
                  the servers by annotating the pod template. Rotations have no overlap.
                  Can be combined only with token, rotation.interval, rotation.window,
                  authTimeout, commonLabels, clusterDomain, requireProof, paused and
                  allowedNamespaces. Cannot be added or removed after creation.
                nullable: true
                properties:
                  caSecretName:
                    description: Name of a Secret in this namespace whose ca.crt contains
                      the CA of the server certificates. The operator uses it to verify
                      authentication over TLS and publishes it to clients. If unset,
                      the operator does not send the token to servers that use TLS,
                      and Verified stays Unknown.
                    maxLength: 253
                    minLength: 1
                    pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                    type: string
                  name:
                    description: Name of a StatefulSet in the namespace of this resource.
                      Immutable.
                    maxLength: 253
                    minLength: 1
                    pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                    type: string
                required:
                - name
                type: object
              service:
                description: Settings for the client Service.
                nullable: true
                properties:
                  annotations:
                    additionalProperties:
                      maxLength: 4096
                      type: string
                    description: Up to 32 additional annotations for the Service,
                      such as cloud load balancer settings, with at most 16384 characters
                      in total.
                    maxProperties: 32
                    nullable: true
                    type: object
                    x-kubernetes-validations:
                    - message: annotation keys and values must not exceed 16384 characters
                        in total
                      rule: '[self.map(k, size(k) + size(self[k]))].all(sizes, sizes.sum()
                        <= 16384)'
                    - message: 'a key must be a valid label or annotation key and
                        must not be reserved: app.kubernetes.io/name, app.kubernetes.io/instance,
                        app.kubernetes.io/managed-by, controller-revision-hash, natstoken.dev/*'
                      rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
                        && !k.startsWith('natstoken.dev/') && !(k in ['app.kubernetes.io/name',
                        'app.kubernetes.io/instance', 'app.kubernetes.io/managed-by',
                        'controller-revision-hash']))
                  externalHost:
                    description: 'DNS name or IPv4 address at which external clients
                      reach the Service. It is appended to the url and servers keys
                      of the token Secret. The operator does not create a DNS record.
                      Default: none.'
                    maxLength: 253
                    minLength: 1
                    pattern: ^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?\.)*[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                    type: string
                  externalPort:
                    description: 'Port published with externalHost. Default: nodePort
                      if it is set and type is NodePort, otherwise 4222.'
                    maximum: 65535
                    minimum: 1
                    type: integer
                  externalTrafficPolicy:
                    description: 'Whether external traffic is routed to any server
                      (Cluster) or only to servers on the receiving node (Local).
                      Local preserves the client IP address. Requires type NodePort
                      or LoadBalancer. Default: Cluster.'
                    enum:
                    - Cluster
                    - Local
                    type: string
                  ipFamilyPolicy:
                    description: 'Whether the Service uses one IP family (SingleStack),
                      both IPv4 and IPv6 if available (PreferDualStack), or always
                      both (RequireDualStack). Default: SingleStack.'
                    enum:
                    - PreferDualStack
                    - RequireDualStack
                    - SingleStack
                    type: string
                  labels:
                    additionalProperties:
                      maxLength: 63
                      pattern: ^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$
                      type: string
                    description: Up to 32 additional labels for the Service. The operator's
                      labels cannot be overridden.
                    maxProperties: 32
                    nullable: true
                    type: object
                    x-kubernetes-validations:
                    - message: 'a key must be a valid label or annotation key and
                        must not be reserved: app.kubernetes.io/name, app.kubernetes.io/instance,
                        app.kubernetes.io/managed-by, controller-revision-hash, natstoken.dev/*'
                      rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
                        && !k.startsWith('natstoken.dev/') && !(k in ['app.kubernetes.io/name',
                        'app.kubernetes.io/instance', 'app.kubernetes.io/managed-by',
                        'controller-revision-hash']))
                  leafNodesNodePort:
                    description: 'Node port for leaf nodes. Requires leafNodes.enabled
                      and type NodePort or LoadBalancer. Default: assigned by Kubernetes.'
                    maximum: 65535
                    minimum: 1
                    type: integer
                  loadBalancerClass:
                    description: 'Load balancer implementation. Requires type LoadBalancer,
                      and cannot change while the Service has that type. Default:
                      the cluster''s default implementation.'
                    maxLength: 253
                    pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$
                    type: string
                  loadBalancerSourceRanges:
                    description: 'Up to 64 CIDR ranges from which the load balancer
                      accepts clients, such as 203.0.113.0/24. Requires type LoadBalancer.
                      Default: all sources.'
                    items:
                      maxLength: 49
                      pattern: ^[0-9a-fA-F.:]{2,45}/[0-9]{1,3}$
                      type: string
                    maxItems: 64
                    nullable: true
                    type: array
                  mqttNodePort:
                    description: 'Node port for MQTT clients. Requires mqtt.enabled
                      and type NodePort or LoadBalancer. Default: assigned by Kubernetes.'
                    maximum: 65535
                    minimum: 1
                    type: integer
                  nodePort:
                    description: 'Node port for NATS clients, within the cluster''s
                      node port range (usually 30000 to 32767). Requires type NodePort
                      or LoadBalancer. Default: assigned by Kubernetes.'
                    maximum: 65535
                    minimum: 1
                    type: integer
                  type:
                    description: 'Service type. NodePort and LoadBalancer expose the
                      servers outside the Kubernetes cluster. Default: ClusterIP.'
                    enum:
                    - ClusterIP
                    - LoadBalancer
                    - NodePort
                    type: string
                  websocketNodePort:
                    description: 'Node port for WebSocket clients. Requires websocket.enabled
                      and type NodePort or LoadBalancer. Default: assigned by Kubernetes.'
                    maximum: 65535
                    minimum: 1
                    type: integer
                type: object
                x-kubernetes-validations:
                - message: service.loadBalancerClass and service.loadBalancerSourceRanges
                    require service.type LoadBalancer
                  rule: (has(self.type) && self.type == 'LoadBalancer') || !(has(self.loadBalancerClass)
                    || has(self.loadBalancerSourceRanges))
                - message: service.nodePort and service.externalTrafficPolicy require
                    service.type NodePort or LoadBalancer
                  rule: (has(self.type) && self.type != 'ClusterIP') || !(has(self.nodePort)
                    || has(self.externalTrafficPolicy))
                - message: service.websocketNodePort, service.mqttNodePort and service.leafNodesNodePort
                    require service.type NodePort or LoadBalancer
                  rule: (has(self.type) && self.type != 'ClusterIP') || !(has(self.websocketNodePort)
                    || has(self.mqttNodePort) || has(self.leafNodesNodePort))
                - message: service.nodePort, service.websocketNodePort, service.mqttNodePort
                    and service.leafNodesNodePort must differ from each other
                  rule: '[has(self.nodePort) ? self.nodePort : -1, has(self.websocketNodePort)
                    ? self.websocketNodePort : -2, has(self.mqttNodePort) ? self.mqttNodePort
                    : -3, has(self.leafNodesNodePort) ? self.leafNodesNodePort : -4].all(p,
                    [has(self.nodePort) ? self.nodePort : -1, has(self.websocketNodePort)
                    ? self.websocketNodePort : -2, has(self.mqttNodePort) ? self.mqttNodePort
                    : -3, has(self.leafNodesNodePort) ? self.leafNodesNodePort : -4].exists_one(q,
                    p == q))'
                - message: 'service.loadBalancerClass cannot change while service.type
                    is LoadBalancer: set the type to ClusterIP first'
                  rule: '!(has(self.type) && self.type == ''LoadBalancer'' && has(oldSelf.type)
                    && oldSelf.type == ''LoadBalancer'') || (has(self.loadBalancerClass)
                    ? self.loadBalancerClass : '''') == (has(oldSelf.loadBalancerClass)
                    ? oldSelf.loadBalancerClass : '''')'
                - message: service.externalPort requires service.externalHost
                  rule: '!has(self.externalPort) || has(self.externalHost)'
              tls:
                description: 'TLS settings for client connections and cluster routes.
                  Default: no TLS.'
                nullable: true
                properties:
                  routes:
                    description: 'TLS for the routes between servers. Enabling or
                      disabling it partitions the NATS cluster until the rolling update
                      completes. Default: routes are not encrypted.'
                    nullable: true
                    properties:
                      secretName:
                        description: Name of a Secret in this namespace with tls.crt,
                          tls.key and ca.crt. Can be the same as spec.tls.secretName.
                          The certificate must be valid for both server and client
                          authentication.
                        maxLength: 253
                        minLength: 1
                        pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                        type: string
                    required:
                    - secretName
                    type: object
                  secretName:
                    description: Name of a Secret in this namespace with tls.crt,
                      tls.key and, for a private CA, ca.crt, as cert-manager creates
                      it. All clients and leaf nodes must then use TLS. The certificate
                      must cover the host names in the url key of the token Secret.
                      Renewing it triggers a rolling update.
                    maxLength: 253
                    minLength: 1
                    pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                    type: string
                  verifyClients:
                    description: 'Requires a client certificate signed by ca.crt in
                      addition to the token (verify). The server certificate must
                      also be valid for client authentication, because the operator
                      uses it to connect. Default: false.'
                    type: boolean
                required:
                - secretName
                type: object
              token:
                description: Source of the authentication token, and settings for
                  the Secret that publishes it to clients.
                nullable: true
                properties:
                  bcryptCost:
                    description: 'The bcrypt cost of the token hash in the server
                      configuration, from 4 to 14. A higher cost uses more server
                      CPU for every login and does not make a generated token safer.
                      Default: 4 for a generated token, 10 for a token that you supply.'
                    maximum: 14
                    minimum: 4
                    type: integer
                  deletionPolicy:
                    description: 'Whether the token Secret is deleted (Delete) or
                      kept (Retain) when this resource is deleted. Default: Delete.'
                    enum:
                    - Delete
                    - Retain
                    type: string
                  existingSecret:
                    description: 'Reads the token from a Secret that you manage. The
                      operator does not modify that Secret, and clients still use
                      the one in status.token.secretName. Default: the operator generates
                      a random 256-bit token.'
                    nullable: true
                    properties:
                      key:
                        description: 'Key in the Secret that contains the token. Default:
                          token.'
                        maxLength: 253
                        minLength: 1
                        pattern: ^[-._a-zA-Z0-9]+$
                        type: string
                      name:
                        description: Name of a Secret in the namespace of this resource.
                        maxLength: 253
                        minLength: 1
                        pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                        type: string
                    required:
                    - name
                    type: object
                  secret:
                    description: Additional labels, annotations and templated keys
                      for the token Secret.
                    nullable: true
                    properties:
                      annotations:
                        additionalProperties:
                          maxLength: 4096
                          type: string
                        description: Up to 32 additional annotations for the Secret,
                          with at most 16384 characters in total.
                        maxProperties: 32
                        nullable: true
                        type: object
                        x-kubernetes-validations:
                        - message: annotation keys and values must not exceed 16384
                            characters in total
                          rule: '[self.map(k, size(k) + size(self[k]))].all(sizes,
                            sizes.sum() <= 16384)'
                        - message: 'a key must be a valid label or annotation key
                            and must not be reserved: app.kubernetes.io/name, app.kubernetes.io/instance,
                            app.kubernetes.io/managed-by, controller-revision-hash,
                            natstoken.dev/*'
                          rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
                            && !k.startsWith('natstoken.dev/') && !(k in ['app.kubernetes.io/name',
                            'app.kubernetes.io/instance', 'app.kubernetes.io/managed-by',
                            'controller-revision-hash']))
                      labels:
                        additionalProperties:
                          maxLength: 63
                          pattern: ^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$
                          type: string
                        description: Up to 32 additional labels for the Secret, which
                          take precedence over commonLabels. The operator's labels
                          cannot be overridden.
                        maxProperties: 32
                        nullable: true
                        type: object
                        x-kubernetes-validations:
                        - message: 'a key must be a valid label or annotation key
                            and must not be reserved: app.kubernetes.io/name, app.kubernetes.io/instance,
                            app.kubernetes.io/managed-by, controller-revision-hash,
                            natstoken.dev/*'
                          rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
                            && !k.startsWith('natstoken.dev/') && !(k in ['app.kubernetes.io/name',
                            'app.kubernetes.io/instance', 'app.kubernetes.io/managed-by',
                            'controller-revision-hash']))
                      template:
                        additionalProperties:
                          maxLength: 8192
                          type: string
                        description: Up to 32 additional Secret keys, each with a
                          template for its value. The placeholders {{token}}, {{servers}},
                          {{url}}, {{host}} and {{port}} expand to the Secret keys
                          of the same name, and {{ca}} to ca.crt. Limited to 16384
                          characters in total, and to 256 KiB after expansion.
                        maxProperties: 32
                        nullable: true
                        type: object
                        x-kubernetes-validations:
                        - message: template keys and values must not exceed 16384
                            characters in total
                          rule: '[self.map(k, size(k) + size(self[k]))].all(sizes,
                            sizes.sum() <= 16384)'
                        - message: 'each key must be a valid Secret key: at most 253
                            letters, digits, ''-'', ''_'' and ''.'', not equal to
                            ''.'' and not starting with ''..'''
                          rule: self.all(k, size(k) <= 253 && k.matches('^[-._a-zA-Z0-9]+$')
                            && k != '.' && !k.startsWith('..'))
                        - message: the keys type, provider, host, port, servers, url,
                            uri, ca.crt, token, next-token and previous-token are
                            reserved Secret keys. Choose another key
                          rule: self.all(k, !(k in ['type', 'provider', 'host', 'port',
                            'servers', 'url', 'uri', 'ca.crt', 'token', 'next-token',
                            'previous-token']))
                        - message: a template contains an unknown or unclosed placeholder.
                            Use only {{token}}, {{servers}}, {{url}}, {{host}}, {{port}}
                            and {{ca}}
                          rule: self.all(k, self[k].matches('^([^{]|[{][^{]|[{][{](token|servers|url|host|port|ca)[}][}])*[{]?$'))
                    type: object
                type: object
              version:
                description: 'Version of nats-server, used as the image tag. Must
                  be 2.11.2 or newer. Default: 2.15.2.'
                maxLength: 24
                pattern: ^2\.[0-9]{1,3}\.[0-9]{1,3}(-(alpine[0-9.]{0,6}|scratch))?$
                type: string
                x-kubernetes-validations:
                - message: 'version must be 2.11.2 or newer: older servers expose
                    the token on their monitoring endpoints and do not report which
                    configuration they run'
                  rule: '!self.matches(''^2\\.[0-9]{1,3}\\.[0-9]{1,3}(-.*)?$'') ||
                    int(self.split(''-'')[0].split(''.'')[1]) > 11 || (int(self.split(''-'')[0].split(''.'')[1])
                    == 11 && int(self.split(''-'')[0].split(''.'')[2]) >= 2)'
              websocket:
                description: 'WebSocket listener settings. Default: disabled.'
                nullable: true
                properties:
                  allowedOrigins:
                    description: 'Up to 32 origins from which browsers can connect
                      (allowed_origins), such as https://shop.example.com. Does not
                      apply to clients that send no Origin header. Default: all origins.'
                    items:
                      maxLength: 267
                      pattern: ^https?://[A-Za-z0-9]([-A-Za-z0-9.]{0,251}[A-Za-z0-9])?(:[0-9]{1,5})?$
                      type: string
                    maxItems: 32
                    nullable: true
                    type: array
                  compression:
                    description: 'Compresses messages for clients that support it
                      (compression). Default: false.'
                    type: boolean
                  enabled:
                    description: Accepts WebSocket clients on port 8080, with the
                      same token. The listener uses TLS if spec.tls is set. Otherwise
                      it is unencrypted, and an Ingress can terminate TLS.
                    type: boolean
                  sameOrigin:
                    description: 'Rejects browser connections whose Origin header
                      does not match the requested host (same_origin). Default: false.'
                    type: boolean
                required:
                - enabled
                type: object
            type: object
          status:
            default:
              observedGeneration: -1
            description: Observed state, reported by the operator. Contains no token
              or hash.
            properties:
              binding:
                description: The Secret that workloads bind to through Service Binding.
                properties:
                  name:
                    description: Name of the Secret.
                    type: string
                type: object
              certificateExpiresAt:
                description: Earliest expiry time of the certificates in spec.tls
                  (UTC, RFC 3339). Unset without TLS.
                type: string
              claimSize:
                description: Largest size requested by the servers' PersistentVolumeClaims.
                  Shows the previous size if the storage cannot provide a requested
                  expansion. Unset without jetstream.fileStore.
                maxLength: 32
                type: string
              conditions:
                description: Conditions such as Ready, Reconciling, Stalled, Verified
                  and Paused, which follow kstatus conventions.
                items:
                  properties:
                    lastTransitionTime:
                      description: Time of the last status change (UTC, RFC 3339).
                      type: string
                    message:
                      description: Human-readable explanation of the condition.
                      type: string
                    observedGeneration:
                      description: The metadata.generation that this condition describes.
                      type: integer
                    reason:
                      description: Machine-readable cause of the condition's status.
                      type: string
                    status:
                      description: True, False or Unknown.
                      type: string
                    type:
                      description: Condition type, such as Ready.
                      type: string
                  required:
                  - type
                  - status
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              configDigest:
                description: Digest of the desired server configuration. An up-to-date
                  server reports the same digest at /varz.
                type: string
              endpoint:
                description: Address of the client Service, without credentials.
                type: string
              observedGeneration:
                description: The metadata.generation that this status describes.
                type: integer
              readyReplicas:
                description: Number of ready server pods that run the latest configuration.
                type: integer
              replicas:
                description: Number of server pods, excluding the temporary pod that
                  rotation.surge adds.
                type: integer
              rotation:
                description: Progress of the current rotation. Unset if no rotation
                  is in progress.
                properties:
                  fromGeneration:
                    description: Generation of the previous token.
                    type: integer
                  overlapEndsAt:
                    description: Deadline of the overlap (UTC, RFC 3339), after which
                      a rolling update removes the previous token. Set from the Overlap
                      phase onward.
                    type: string
                  phase:
                    description: 'Current phase: Prepare, Split, Overlap or Finish.'
                    type: string
                  previousTokenConnections:
                    description: Number of connections that use the previous token.
                      Unset if unknown.
                    type: integer
                  reason:
                    description: Cause of the rotation. See token.reason for the values.
                    type: string
                  startedAt:
                    description: Time when the operator first reported the rotation
                      (UTC, RFC 3339).
                    type: string
                  stragglers:
                    description: Up to 20 clients that are still connected with the
                      previous token.
                    items:
                      properties:
                        ip:
                          description: IP address of the client.
                          type: string
                        language:
                          description: Language of the client library, or mqtt.
                          type: string
                        name:
                          description: Connection name set by the client, or its MQTT
                            client ID.
                          type: string
                        namespace:
                          description: Namespace of the client's pod, if known. The
                            operator searches this namespace and those that receive
                            the token through a NatsTokenAccess.
                          type: string
                        pod:
                          description: Name of the client's pod, if known.
                          type: string
                        version:
                          description: Version of the client library.
                          type: string
                      type: object
                    type: array
                  toGeneration:
                    description: Generation of the new token.
                    type: integer
                type: object
              selector:
                description: Label selector of the server pods.
                type: string
              servers:
                description: Ready, up-to-date servers out of the desired number,
                  such as 3/3.
                type: string
              token:
                description: Metadata of the published token. Does not include its
                  value.
                properties:
                  createdAt:
                    description: Time when the token came into use (UTC, RFC 3339).
                    type: string
                  generation:
                    description: Sequence number of the token, incremented for each
                      new token.
                    type: integer
                  nextRotationAt:
                    description: Start time of the next scheduled rotation (UTC, RFC
                      3339). Unset without rotation.interval.
                    type: string
                  reason:
                    description: 'Cause of the last token change: Created, Requested,
                      Scheduled, ExistingSecretChanged, Edited, Discarded or OldCopy.'
                    type: string
                  secretName:
                    description: Name of the Secret from which clients read the token.
                    type: string
                type: object
              version:
                description: Version of nats-server. Updated when a rollout completes.
                type: string
            type: object
          metadata:
            properties:
              name:
                type: string
            type: object
        type: object
        x-kubernetes-validations:
        - fieldPath: .metadata.name
          message: 'metadata.name must start with a letter, contain only lowercase
            letters, digits and ''-'', and have at most 47 characters: it is used
            in Service and pod names'
          rule: self.metadata.name.matches('^[a-z]([-a-z0-9]{0,45}[a-z0-9])?$')
        - fieldPath: .spec.rotation.interval
          message: spec.rotation.interval cannot be combined with spec.token.existingSecret.
            Remove the interval, and rotate the token by updating your Secret
          rule: '!has(self.spec) || !has(self.spec.rotation) || !has(self.spec.rotation.interval)
            || !has(self.spec.token) || !has(self.spec.token.existingSecret)'
        - fieldPath: .spec.serverRef
          message: spec.serverRef cannot be combined with server settings, rotation.overlap
            or rotation.surge. Remove all other fields except token, rotation.interval,
            rotation.window, authTimeout, commonLabels, clusterDomain, requireProof,
            paused and allowedNamespaces
          rule: '!has(self.spec) || !has(self.spec.serverRef) || !has(self.spec.serverRef.name)
            || !(has(self.spec.replicas) || has(self.spec.version) || has(self.spec.image)
            || has(self.spec.limits) || has(self.spec.logging) || has(self.spec.pod)
            || has(self.spec.service) || has(self.spec.networkPolicy) || has(self.spec.websocket)
            || has(self.spec.mqtt) || has(self.spec.leafNodes) || has(self.spec.jetstream)
            || has(self.spec.tls) || has(self.spec.monitoring) || (has(self.spec.rotation)
            && (has(self.spec.rotation.overlap) || has(self.spec.rotation.surge))))'
        - fieldPath: .spec.serverRef
          message: spec.serverRef cannot be added, changed or removed after creation,
            except for caSecretName. Create a new NatsTokenAuth instead
          rule: '(has(self.spec) && has(self.spec.serverRef) && has(self.spec.serverRef.name)
            ? self.spec.serverRef.name : '''') == (has(oldSelf.spec) && has(oldSelf.spec.serverRef)
            && has(oldSelf.spec.serverRef.name) ? oldSelf.spec.serverRef.name : '''')'
        - fieldPath: .spec.jetstream
          message: 'spec.jetstream cannot be added or removed after creation: JetStream
            would have no quorum during the rolling update. Create a NatsTokenAuth
            with a different name and migrate the clients'
          rule: (has(self.spec) && has(self.spec.jetstream)) == (has(oldSelf.spec)
            && has(oldSelf.spec.jetstream))
        - fieldPath: .spec.jetstream.fileStore
          message: 'spec.jetstream.fileStore cannot be added or removed after creation:
            the volume claim templates of a StatefulSet are immutable. Create a NatsTokenAuth
            with a different name, so that no PVC is reused, and migrate the streams
            and clients'
          rule: '!has(self.spec) || !has(self.spec.jetstream) || !has(oldSelf.spec)
            || !has(oldSelf.spec.jetstream) || has(self.spec.jetstream.fileStore)
            == has(oldSelf.spec.jetstream.fileStore)'
        - fieldPath: .spec.replicas
          message: 'spec.replicas cannot be decreased with spec.jetstream: streams
            would lose their replicas on the removed servers. Create a NatsTokenAuth
            with a different name, so that no PVC is reused, and migrate the streams
            and clients'
          rule: '!has(self.spec) || !has(self.spec.jetstream) || !has(oldSelf.spec)
            || !has(oldSelf.spec.jetstream) || (has(self.spec.replicas) ? self.spec.replicas
            : 1) >= (has(oldSelf.spec.replicas) ? oldSelf.spec.replicas : 1)'
        - fieldPath: .spec.replicas
          message: 'spec.replicas cannot be increased from 1 with spec.jetstream:
            nats-server deletes the streams of a standalone server that joins a cluster.
            Create a NatsTokenAuth with a different name, so that no PVC is reused,
            and migrate the streams and clients'
          rule: '!has(self.spec) || !has(self.spec.jetstream) || !has(oldSelf.spec)
            || !has(oldSelf.spec.jetstream) || (has(oldSelf.spec.replicas) && oldSelf.spec.replicas
            > 1) || !has(self.spec.replicas) || self.spec.replicas == 1'
        - fieldPath: .spec.jetstream.fileStore.pvc.size
          message: 'spec.jetstream.fileStore.pvc.size cannot be less than status.claimSize:
            a PVC cannot shrink. Set at least that size'
          rule: '!has(self.spec) || !has(self.spec.jetstream) || !has(self.spec.jetstream.fileStore)
            || !has(oldSelf.spec) || !has(oldSelf.spec.jetstream) || !has(oldSelf.spec.jetstream.fileStore)
            || !has(oldSelf.status) || !has(oldSelf.status.claimSize) || [self.spec.jetstream.fileStore.pvc.size,
            oldSelf.status.claimSize].exists(s, !isQuantity(s)) || self.spec.jetstream.fileStore.pvc.size
            == oldSelf.spec.jetstream.fileStore.pvc.size || quantity(self.spec.jetstream.fileStore.pvc.size).compareTo(quantity(oldSelf.status.claimSize))
            >= 0'
        - fieldPath: .spec.jetstream.memoryStore.maxSize
          message: spec.jetstream.memoryStore.maxSize must be less than the memory
            limit in spec.pod.resources, or the server could be OOM-killed. Decrease
            maxSize or increase the limit
          rule: '!has(self.spec) || !has(self.spec.jetstream) || !has(self.spec.jetstream.memoryStore)
            || !has(self.spec.pod) || !has(self.spec.pod.resources) || !has(self.spec.pod.resources.limits)
            || !(''memory'' in self.spec.pod.resources.limits) || [string(self.spec.jetstream.memoryStore.maxSize),
            string(self.spec.pod.resources.limits[''memory''])].exists(s, !isQuantity(s))
            || quantity(self.spec.jetstream.memoryStore.maxSize).compareTo(quantity(string(self.spec.pod.resources.limits[''memory''])))
            < 0'
        - fieldPath: .spec.mqtt
          message: spec.mqtt requires spec.jetstream.fileStore to store sessions and
            messages. Set both. If this resource already exists without fileStore,
            create a NatsTokenAuth with a different name
          rule: '!has(self.spec) || !has(self.spec.mqtt) || !self.spec.mqtt.enabled
            || (has(self.spec.jetstream) && has(self.spec.jetstream.fileStore))'
        - fieldPath: .spec.mqtt.streamReplicas
          message: 'spec.mqtt.streamReplicas must not exceed spec.replicas: MQTT clients
            would be unable to connect. Decrease or remove streamReplicas'
          rule: '!has(self.spec) || !has(self.spec.mqtt) || !self.spec.mqtt.enabled
            || !has(self.spec.mqtt.streamReplicas) || self.spec.mqtt.streamReplicas
            <= (has(self.spec.replicas) ? self.spec.replicas : 1)'
        - fieldPath: .spec.service.websocketNodePort
          message: 'spec.service.websocketNodePort requires spec.websocket.enabled:
            true'
          rule: '!has(self.spec) || !has(self.spec.service) || !has(self.spec.service.websocketNodePort)
            || (has(self.spec.websocket) && has(self.spec.websocket.enabled) && self.spec.websocket.enabled)'
        - fieldPath: .spec.service.mqttNodePort
          message: 'spec.service.mqttNodePort requires spec.mqtt.enabled: true'
          rule: '!has(self.spec) || !has(self.spec.service) || !has(self.spec.service.mqttNodePort)
            || (has(self.spec.mqtt) && self.spec.mqtt.enabled)'
        - fieldPath: .spec.service.leafNodesNodePort
          message: 'spec.service.leafNodesNodePort requires spec.leafNodes.enabled:
            true'
          rule: '!has(self.spec) || !has(self.spec.service) || !has(self.spec.service.leafNodesNodePort)
            || (has(self.spec.leafNodes) && has(self.spec.leafNodes.enabled) && self.spec.leafNodes.enabled)'
    served: true
    storage: true
    subresources:
      scale:
        labelSelectorPath: .status.selector
        specReplicasPath: .spec.replicas
        statusReplicasPath: .status.replicas
      status: {}
