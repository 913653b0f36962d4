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
    - description: Servers that are ready on the newest configuration, of those that
        there should be.
      jsonPath: .status.servers
      name: Servers
      type: string
    - description: Whether clients are served as the newest spec says.
      jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - description: Whether every server was seen to let in the token and nobody else.
      jsonPath: .status.conditions[?(@.type=="Verified")].status
      name: Verified
      type: string
    - description: 'Why Ready is as it is: Serving, a phase of a rotation, or what
        is wrong.'
      jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Phase
      type: string
    - description: Number of the published token; it grows by one with every new one.
      jsonPath: .status.token.generation
      name: Token
      type: integer
    - description: 'In an overlap: clients that are connected with the former token.'
      jsonPath: .status.rotation.previousTokenConnections
      name: Old-Conns
      type: integer
    - description: Version of nats-server that was rolled out last.
      jsonPath: .status.version
      name: Version
      priority: 1
      type: string
    - description: The Secret from which clients take the token.
      jsonPath: .status.token.secretName
      name: Secret
      priority: 1
      type: string
    - description: When the next scheduled rotation begins.
      jsonPath: .status.token.nextRotationAt
      name: Next-Rotation
      priority: 1
      type: string
    - description: Whether spec.paused keeps the operator from acting.
      jsonPath: .spec.paused
      name: Paused
      priority: 1
      type: boolean
    - description: Since when the resource has existed.
      jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - description: What Ready says in a sentence.
      jsonPath: .status.conditions[?(@.type=="Ready")].message
      name: Message
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: A set of NATS servers that lets in the holders of one token and
          nobody else.
        properties:
          spec:
            description: What you want; every field is optional.
            nullable: true
            properties:
              allowedNamespaces:
                description: Other namespaces that get the token when a NatsTokenAccess
                  there asks for it; none if absent. Where networkPolicy.clients names
                  who may connect, these may, too. A namespace that is taken out loses
                  its Secret at once, and with the next rotation the token.
                nullable: true
                properties:
                  names:
                    description: Namespaces by their names, up to 64.
                    items:
                      maxLength: 63
                      minLength: 1
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                      type: string
                    maxItems: 64
                    nullable: true
                    type: array
                  selector:
                    description: Namespaces by their labels.
                    nullable: true
                    properties:
                      matchLabels:
                        additionalProperties:
                          maxLength: 63
                          pattern: ^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$
                          type: string
                        description: Labels that a namespace must have, all of them.
                          Whoever may label namespaces then decides.
                        maxProperties: 8
                        nullable: true
                        type: object
                        x-kubernetes-validations:
                        - message: a key must be a valid label key
                          rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                    type: object
                    x-kubernetes-validations:
                    - message: 'allowedNamespaces.selector needs at least one label
                        in matchLabels: all namespaces cannot be allowed by leaving
                        it empty'
                      rule: has(self.matchLabels) && size(self.matchLabels) > 0
                type: object
              authTimeout:
                description: How long a client may take to present its token, in seconds
                  such as 5s (the default). Between 1s and 60s.
                maxLength: 3
                pattern: ^[1-9][0-9]?s$
                type: string
                x-kubernetes-validations:
                - message: authTimeout must be between 1s and 60s
                  rule: '!self.matches(''^[0-9]+s$'') || int(self.replace(''s'', ''''))
                    <= 60'
              clusterDomain:
                description: Domain of the Kubernetes cluster, cluster.local as a
                  rule. With it clients are told full names, which end in .svc.cluster.local,
                  for resolvers that complete none with so many dots, as in Alpine.
                  A certificate of tls needs these names as well. A change of it restarts
                  the servers one by one.
                maxLength: 64
                pattern: ^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?\.)*[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                type: string
              commonLabels:
                additionalProperties:
                  maxLength: 63
                  pattern: ^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$
                  type: string
                description: Further labels of everything that is made for this resource,
                  up to 32, except for PersistentVolumeClaims, whose labels could
                  not follow. The operator's own cannot be changed; pod.labels and
                  service.labels win over these. A change of them restarts the servers
                  one by one.
                maxProperties: 32
                nullable: true
                type: object
                x-kubernetes-validations:
                - message: 'a key must be a valid label or annotation key and none
                    of the operator''s own: app.kubernetes.io/name, instance and managed-by,
                    and natstoken.dev/*'
                  rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
                    && !k.startsWith('natstoken.dev/') && !(k in ['app.kubernetes.io/name',
                    'app.kubernetes.io/instance', 'app.kubernetes.io/managed-by',
                    'controller-revision-hash']))
              image:
                description: Where the server image comes from.
                nullable: true
                properties:
                  digest:
                    description: Digest that pins the image, such as sha256:…; the
                      tag then is only a hint for people.
                    pattern: ^sha256:[a-f0-9]{64}$
                    type: string
                  pullPolicy:
                    description: When the kubelet pulls the image, IfNotPresent by
                      default.
                    enum:
                    - Always
                    - IfNotPresent
                    - Never
                    type: string
                  pullSecrets:
                    description: Names of up to 8 Secrets of this namespace with which
                      the image is pulled.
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
                    description: Repository of the image without a tag, the operator's
                      own default (nats) if absent.
                    maxLength: 255
                    minLength: 1
                    pattern: ^[a-z0-9]+([._:/-][a-z0-9]+|__[a-z0-9]+)*$
                    type: string
                    x-kubernetes-validations:
                    - message: 'image.repository takes no tag: the tag is spec.version'
                      rule: '!self.matches('':[^/]*$'')'
                type: object
              jetstream:
                description: 'What the servers store (JetStream): nothing if absent.
                  Cannot be added or taken away later; meanwhile replicas cannot be
                  lowered, and one server stays one.'
                nullable: true
                properties:
                  domain:
                    description: JetStream domain (domain), which tells these servers
                      from those of leaf nodes. Cannot change.
                    maxLength: 32
                    pattern: ^[A-Za-z0-9][-_A-Za-z0-9]*$
                    type: string
                  fileStore:
                    description: Streams on disk, on one PersistentVolumeClaim per
                      server; none if absent. Cannot be added or taken away later.
                    nullable: true
                    properties:
                      maxSize:
                        description: 'Most disk that the streams of one server may
                          take (max_file_store), such as 8Gi. Nine tenths of the claim
                          by default: file system and JetStream''s own records need
                          the rest.'
                        maxLength: 8
                        pattern: ^[1-9][0-9]{0,5}(Mi|Gi|Ti|M|G|T)$
                        type: string
                        x-kubernetes-validations:
                        - message: jetstream.fileStore.maxSize must be 1Mi or more
                          rule: '!self.matches(''^[1-9][0-9]{0,5}(Mi|Gi|Ti|M|G|T)$'')
                            || quantity(self).compareTo(quantity(''1Mi'')) >= 0'
                      pvc:
                        description: The PersistentVolumeClaim of each server.
                        properties:
                          deletionPolicy:
                            description: Whether the claims, and with them the data,
                              stay when this resource is deleted (Retain, the default)
                              or go with it (Delete).
                            enum:
                            - Delete
                            - Retain
                            type: string
                          size:
                            description: 'Size of each claim, such as 10Gi: 16Mi to
                              64Ti. It can grow where the storage class allows that,
                              and never shrinks.'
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
                            description: Storage class of the claims, the default
                              one if absent. Cannot change.
                            maxLength: 253
                            minLength: 1
                            pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                            type: string
                        required:
                        - size
                        type: object
                        x-kubernetes-validations:
                        - message: 'jetstream.fileStore.pvc.storageClassName cannot
                            change: the claims exist'
                          rule: '(has(self.storageClassName) ? self.storageClassName
                            : '''') == (has(oldSelf.storageClassName) ? oldSelf.storageClassName
                            : '''')'
                    required:
                    - pvc
                    type: object
                    x-kubernetes-validations:
                    - message: jetstream.fileStore.maxSize must not be more than pvc.size
                      rule: '!has(self.maxSize) || !self.maxSize.matches(''^[1-9][0-9]{0,5}(Mi|Gi|Ti|M|G|T)$'')
                        || !self.pvc.size.matches(''^[1-9][0-9]{0,5}(Mi|Gi|Ti|M|G|T)$'')
                        || quantity(self.maxSize).compareTo(quantity(self.pvc.size))
                        <= 0'
                  memoryStore:
                    description: Streams in memory; none if absent.
                    nullable: true
                    properties:
                      maxSize:
                        description: 'Most memory that the streams of one server may
                          take (max_memory_store), such as 256Mi: 1Mi to 1Ti. Less
                          than the memory limit in pod.resources, if there is one.'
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
                    description: 'How often streams on disk are forced to it (sync_interval):
                      1s to 1h, nats-server''s 2m if absent, or always, before each
                      message is acknowledged. What is younger is lost when the machines
                      of most servers stop without warning at once; a server that
                      is killed loses nothing. always costs much of the throughput.'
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
                - message: 'jetstream needs a memoryStore, a fileStore, or both: it
                    would have nowhere to store'
                  rule: has(self.memoryStore) || has(self.fileStore)
                - message: 'jetstream.domain cannot change: it is part of the subjects
                    that clients and other servers use'
                  rule: '(has(self.domain) ? self.domain : '''') == (has(oldSelf.domain)
                    ? oldSelf.domain : '''')'
              leafNodes:
                description: The listener for leaf nodes.
                nullable: true
                properties:
                  enabled:
                    description: 'Whether other NATS servers may join as leaf nodes,
                      on port 7422. They need the same token as clients, in the URL
                      of their remote: nats-leaf://TOKEN@HOST:7422, and TLS if tls
                      is set.'
                    type: boolean
                required:
                - enabled
                type: object
              limits:
                description: Limits of each server. An absent one is nats-server's
                  own default.
                nullable: true
                properties:
                  lameDuckDuration:
                    description: 'Over how long a stopping server sends its clients
                      to the others (lame_duck_duration): 30s, the default, to 1h.
                      The pod''s termination grace period is 30s longer. A longer
                      one spreads the reconnects of many clients and makes every roll
                      slower.'
                    maxLength: 7
                    pattern: ^[1-9][0-9]{0,5}(s|m|h)$
                    type: string
                    x-kubernetes-validations:
                    - message: limits.lameDuckDuration must be between 30s and 1h
                      rule: '!self.matches(''^[1-9][0-9]{0,5}(s|m|h)$'') || (duration(self)
                        >= duration(''30s'') && duration(self) <= duration(''1h''))'
                  lameDuckGracePeriod:
                    description: How long the clients of a stopping server may leave
                      by themselves before they are sent away (lame_duck_grace_period),
                      5s by default. Shorter than lameDuckDuration, of which it is
                      a part.
                    maxLength: 7
                    pattern: ^[1-9][0-9]{0,5}(s|m|h)$
                    type: string
                  maxConnections:
                    description: Most client connections of one server (max_connections),
                      nats-server's 65,536 if absent. The operator's proof needs one
                      of them.
                    maximum: 1000000
                    minimum: 1
                    type: integer
                  maxControlLine:
                    description: 'Longest protocol line in bytes, which bounds subject
                      and queue names together (max_control_line): 4 KiB, nats-server''s
                      own if absent, to 1 MiB.'
                    maximum: 1048576
                    minimum: 4096
                    type: integer
                  maxPayload:
                    description: 'Largest message payload in bytes (max_payload):
                      1 KiB to 64 MiB, nats-server''s 1 MiB if absent.'
                    maximum: 67108864
                    minimum: 1024
                    type: integer
                  maxPending:
                    description: 'Bytes that may wait for one slow client before it
                      is cut off (max_pending): 64 KiB to 1 GiB, nats-server''s 64
                      MiB if absent. Not less than maxPayload.'
                    maximum: 1073741824
                    minimum: 65536
                    type: integer
                  maxSubscriptions:
                    description: Most subscriptions of one connection (max_subscriptions),
                      without limit if absent.
                    maximum: 10000000
                    minimum: 1
                    type: integer
                  pingInterval:
                    description: How often a server asks an idle client whether it
                      is there (ping_interval), such as 30s or 2m, nats-server's 2m
                      if absent. Between 1s and 1h.
                    maxLength: 7
                    pattern: ^[1-9][0-9]{0,5}(s|m|h)$
                    type: string
                    x-kubernetes-validations:
                    - message: limits.pingInterval must be between 1s and 1h
                      rule: '!self.matches(''^[1-9][0-9]{0,5}(s|m|h)$'') || (duration(self)
                        >= duration(''1s'') && duration(self) <= duration(''1h''))'
                  pingMax:
                    description: Unanswered pings after which a client is cut off
                      (ping_max), nats-server's 2 if absent.
                    maximum: 100
                    minimum: 1
                    type: integer
                  writeDeadline:
                    description: How long a write to a client may block before the
                      client is cut off (write_deadline), such as 5s, nats-server's
                      10s if absent. Between 1s and 5m.
                    maxLength: 7
                    pattern: ^[1-9][0-9]{0,5}(s|m|h)$
                    type: string
                    x-kubernetes-validations:
                    - message: limits.writeDeadline must be between 1s and 5m
                      rule: '!self.matches(''^[1-9][0-9]{0,5}(s|m|h)$'') || (duration(self)
                        >= duration(''1s'') && duration(self) <= duration(''5m''))'
                type: object
                x-kubernetes-validations:
                - message: limits.maxPayload must not be higher than limits.maxPending
                    (1 MiB and 64 MiB if absent)
                  rule: '(has(self.maxPayload) ? self.maxPayload : 1048576) <= (has(self.maxPending)
                    ? self.maxPending : 67108864)'
                - message: limits.lameDuckGracePeriod must be shorter than limits.lameDuckDuration
                    (5s and 30s if absent)
                  rule: '!(has(self.lameDuckDuration) && !self.lameDuckDuration.matches(''^[1-9][0-9]{0,5}(s|m|h)$''))
                    && !(has(self.lameDuckGracePeriod) && !self.lameDuckGracePeriod.matches(''^[1-9][0-9]{0,5}(s|m|h)$''))
                    ? duration(has(self.lameDuckGracePeriod) ? self.lameDuckGracePeriod
                    : ''5s'') < duration(has(self.lameDuckDuration) ? self.lameDuckDuration
                    : ''30s'') : true'
              logging:
                description: What the servers log.
                nullable: true
                properties:
                  debug:
                    description: Log debug messages, false by default.
                    type: boolean
                  logtime:
                    description: Whether log lines begin with the time (logtime),
                      true by default.
                    type: boolean
                  maxTracedMessageLength:
                    description: 'Bytes of a payload after which its trace is cut
                      off (max_traced_msg_len): 1 to 1 MiB, all of it if absent. It
                      means something only with trace.'
                    maximum: 1048576
                    minimum: 1
                    type: integer
                  trace:
                    description: Log every protocol message, false by default. Subjects
                      and payloads then stand in the log; tokens do not.
                    type: boolean
                  traceVerbose:
                    description: Trace also what the system account exchanges (trace_verbose),
                      false by default. Includes trace.
                    type: boolean
                type: object
              monitoring:
                description: Metrics of the servers.
                nullable: true
                properties:
                  exporter:
                    description: prometheus-nats-exporter beside every server. It
                      reads the server's monitoring port and serves /metrics on port
                      7777, to which networkPolicy.scrapers are let in.
                    nullable: true
                    properties:
                      enabled:
                        description: Whether the exporter runs beside every server.
                        type: boolean
                      repository:
                        description: Repository of its image without a tag, the operator's
                          own default (natsio/prometheus-nats-exporter) if absent.
                        maxLength: 255
                        minLength: 1
                        pattern: ^[a-z0-9]+([._:/-][a-z0-9]+|__[a-z0-9]+)*$
                        type: string
                        x-kubernetes-validations:
                        - message: 'exporter.repository takes no tag: the tag is exporter.version'
                          rule: '!self.matches('':[^/]*$'')'
                      resources:
                        description: What its container asks for and may use.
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
                            description: 'What may be used at most, such as {memory:
                              1Gi}.'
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
                            description: 'What a node must have free, such as {cpu:
                              500m, memory: 256Mi}.'
                            maxProperties: 32
                            nullable: true
                            type: object
                            x-kubernetes-validations:
                            - message: a key must be a valid label key
                              rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                        type: object
                        x-kubernetes-validations:
                        - message: a request must not be higher than the limit of
                            the same name
                          rule: '!has(self.requests) || !has(self.limits) || self.requests.all(k,
                            !(k in self.limits) || [{''requests'': self.requests[k],
                            ''limits'': self.limits[k]}].all(p, !isQuantity(string(p.requests))
                            || !isQuantity(string(p.limits)) || quantity(string(p.requests)).compareTo(quantity(string(p.limits)))
                            <= 0))'
                      version:
                        description: Version of the exporter and tag of its image,
                          0.20.1 by default.
                        maxLength: 24
                        pattern: ^[0-9]{1,3}\.[0-9]{1,3}\.[0-9]{1,3}$
                        type: string
                    required:
                    - enabled
                    type: object
                  podMonitor:
                    description: A PodMonitor of Prometheus Operator, by which Prometheus
                      finds the exporters.
                    nullable: true
                    properties:
                      enabled:
                        description: Whether there is a PodMonitor for the exporters.
                          Where Kubernetes does not know that kind, Ready says so
                          and nothing else changes.
                        type: boolean
                      interval:
                        description: 'How often the metrics are read, such as 30s:
                          1s to 1h; the interval of Prometheus if absent.'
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
                        description: Further labels of the PodMonitor, up to 32, such
                          as the one by which your Prometheus picks its monitors.
                          The operator's own cannot be changed.
                        maxProperties: 32
                        nullable: true
                        type: object
                        x-kubernetes-validations:
                        - message: 'a key must be a valid label or annotation key
                            and none of the operator''s own: app.kubernetes.io/name,
                            instance and managed-by, and natstoken.dev/*'
                          rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
                            && !k.startsWith('natstoken.dev/') && !(k in ['app.kubernetes.io/name',
                            'app.kubernetes.io/instance', 'app.kubernetes.io/managed-by',
                            'controller-revision-hash']))
                      scrapeTimeout:
                        description: 'How long one read may take, such as 10s: 1s
                          to 1h; the timeout of Prometheus if absent. Not longer than
                          interval, and without that not longer than the interval
                          of Prometheus: Prometheus Operator would leave the PodMonitor
                          out.'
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
                - message: 'monitoring.podMonitor needs monitoring.exporter: nats-server
                    itself has no page that Prometheus could read'
                  rule: '!has(self.podMonitor) || !has(self.podMonitor.enabled) ||
                    !self.podMonitor.enabled || (has(self.exporter) && has(self.exporter.enabled)
                    && self.exporter.enabled)'
              mqtt:
                description: The listener for MQTT clients.
                nullable: true
                properties:
                  ackWait:
                    description: How long a client may take to acknowledge a message
                      of QoS 1 or 2 before it is sent again (ack_wait), such as 1m,
                      30s if absent. Between 1s and 1h. For new subscriptions.
                    maxLength: 7
                    pattern: ^[1-9][0-9]{0,5}(s|m|h)$
                    type: string
                    x-kubernetes-validations:
                    - message: mqtt.ackWait must be between 1s and 1h
                      rule: '!self.matches(''^[1-9][0-9]{0,5}(s|m|h)$'') || (duration(self)
                        >= duration(''1s'') && duration(self) <= duration(''1h''))'
                  consumerInactiveThreshold:
                    description: After how long without its client a subscription
                      of QoS 1 or 2 is forgotten, with the messages that wait for
                      it (consumer_inactive_threshold), such as 72h, never if absent.
                      Between 1s and 8760h. For new subscriptions.
                    maxLength: 7
                    pattern: ^[1-9][0-9]{0,5}(s|m|h)$
                    type: string
                    x-kubernetes-validations:
                    - message: mqtt.consumerInactiveThreshold must be between 1s and
                        8760h
                      rule: '!self.matches(''^[1-9][0-9]{0,5}(s|m|h)$'') || (duration(self)
                        >= duration(''1s'') && duration(self) <= duration(''8760h''))'
                  consumerMemoryStorage:
                    description: Keep in memory and not on disk how far each subscription
                      has got (consumer_memory_storage), false by default. A single
                      server forgets it when it restarts. For new subscriptions.
                    type: boolean
                  downgradeQos2Subscribe:
                    description: Give a client QoS 1 where it subscribes with QoS
                      2 (downgrade_qos2_subscribe), false by default.
                    type: boolean
                  enabled:
                    description: 'Whether the servers also listen for clients of MQTT
                      3.1.1, on port 1883: with TLS if tls is set; with websocket
                      also there, under the path /mqtt. They need the same token,
                      as their password, with any user name. Needs jetstream.fileStore.'
                    type: boolean
                  maxAckPending:
                    description: 'Most messages of QoS 1 and 2 that one subscription
                      may leave unacknowledged (max_ack_pending), 1024 if absent.
                      Those of a session together may have 65535, a subscription to
                      # counts twice. For new subscriptions.'
                    maximum: 65535
                    minimum: 1
                    type: integer
                  rejectQos2Publish:
                    description: Cut off a client that publishes with QoS 2 (reject_qos2_publish),
                      false by default.
                    type: boolean
                  streamReplicas:
                    description: 'On how many servers sessions and messages of MQTT
                      are kept (stream_replicas): 1 to 5, not more than replicas.
                      As many as there are, but not more than 3, if absent. Counts
                      when the first client of MQTT ever connects; later `nats stream
                      edit` changes it.'
                    maximum: 5
                    minimum: 1
                    type: integer
                required:
                - enabled
                type: object
              networkPolicy:
                description: Who may open connections to the servers.
                nullable: true
                properties:
                  clients:
                    description: 'Who may connect as a client: 1 to 16 peers of a
                      NetworkPolicy, each with podSelector, namespaceSelector (both:
                      pods of these namespaces) or ipBlock. Everybody if absent.'
                    items:
                      properties:
                        ipBlock:
                          description: A range of addresses.
                          nullable: true
                          properties:
                            cidr:
                              description: The range, such as 10.0.0.0/8 or fd00::/8.
                              maxLength: 49
                              type: string
                            except:
                              description: Ranges within it that are left out.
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
                          description: Selects namespaces by their labels; an empty
                            one selects all. Beside a selector of pods, the pods in
                            these namespaces.
                          nullable: true
                          properties:
                            matchExpressions:
                              description: Requirements on labels; all must hold.
                              items:
                                properties:
                                  key:
                                    description: The label, field or taint that it
                                      is about.
                                    maxLength: 317
                                    type: string
                                  operator:
                                    description: How the key relates to what stands
                                      beside it.
                                    enum:
                                    - In
                                    - NotIn
                                    - Exists
                                    - DoesNotExist
                                    - Gt
                                    - Lt
                                    type: string
                                  values:
                                    description: The values to compare with; none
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
                              description: Labels that it must have, each with this
                                value.
                              maxProperties: 8
                              nullable: true
                              type: object
                              x-kubernetes-validations:
                              - message: a key must be a valid label key
                                rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                          type: object
                        podSelector:
                          description: Selects pods by their labels; an empty one
                            selects all.
                          nullable: true
                          properties:
                            matchExpressions:
                              description: Requirements on labels; all must hold.
                              items:
                                properties:
                                  key:
                                    description: The label, field or taint that it
                                      is about.
                                    maxLength: 317
                                    type: string
                                  operator:
                                    description: How the key relates to what stands
                                      beside it.
                                    enum:
                                    - In
                                    - NotIn
                                    - Exists
                                    - DoesNotExist
                                    - Gt
                                    - Lt
                                    type: string
                                  values:
                                    description: The values to compare with; none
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
                              description: Labels that it must have, each with this
                                value.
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
                    - message: a peer needs podSelector, namespaceSelector or both,
                        or else ipBlock alone
                      rule: self.all(p, has(p.ipBlock) != (has(p.podSelector) || has(p.namespaceSelector)))
                  enabled:
                    description: Whether the servers have a NetworkPolicy, true by
                      default. It lets in clients as said below, routes from the other
                      servers alone, and to the monitoring port only the operator
                      and the scrapers. The operator is always let in.
                    type: boolean
                  scrapers:
                    description: 'Who besides the operator may read the monitoring
                      port (8222), such as Prometheus: up to 16 peers as above, nobody
                      if absent. That port knows no token and shows names and addresses
                      of clients.'
                    items:
                      properties:
                        ipBlock:
                          description: A range of addresses.
                          nullable: true
                          properties:
                            cidr:
                              description: The range, such as 10.0.0.0/8 or fd00::/8.
                              maxLength: 49
                              type: string
                            except:
                              description: Ranges within it that are left out.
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
                          description: Selects namespaces by their labels; an empty
                            one selects all. Beside a selector of pods, the pods in
                            these namespaces.
                          nullable: true
                          properties:
                            matchExpressions:
                              description: Requirements on labels; all must hold.
                              items:
                                properties:
                                  key:
                                    description: The label, field or taint that it
                                      is about.
                                    maxLength: 317
                                    type: string
                                  operator:
                                    description: How the key relates to what stands
                                      beside it.
                                    enum:
                                    - In
                                    - NotIn
                                    - Exists
                                    - DoesNotExist
                                    - Gt
                                    - Lt
                                    type: string
                                  values:
                                    description: The values to compare with; none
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
                              description: Labels that it must have, each with this
                                value.
                              maxProperties: 8
                              nullable: true
                              type: object
                              x-kubernetes-validations:
                              - message: a key must be a valid label key
                                rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                          type: object
                        podSelector:
                          description: Selects pods by their labels; an empty one
                            selects all.
                          nullable: true
                          properties:
                            matchExpressions:
                              description: Requirements on labels; all must hold.
                              items:
                                properties:
                                  key:
                                    description: The label, field or taint that it
                                      is about.
                                    maxLength: 317
                                    type: string
                                  operator:
                                    description: How the key relates to what stands
                                      beside it.
                                    enum:
                                    - In
                                    - NotIn
                                    - Exists
                                    - DoesNotExist
                                    - Gt
                                    - Lt
                                    type: string
                                  values:
                                    description: The values to compare with; none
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
                              description: Labels that it must have, each with this
                                value.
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
                    - message: a peer needs podSelector, namespaceSelector or both,
                        or else ipBlock alone
                      rule: self.all(p, has(p.ipBlock) != (has(p.podSelector) || has(p.namespaceSelector)))
                type: object
              paused:
                description: While true the operator changes and repairs nothing for
                  this resource; false by default.
                type: boolean
              pod:
                description: How the server pods are placed and marked.
                nullable: true
                properties:
                  affinity:
                    description: Rules for the choice of nodes, as in any pod.
                    nullable: true
                    properties:
                      nodeAffinity:
                        description: Which nodes the pods go to.
                        nullable: true
                        properties:
                          preferredDuringSchedulingIgnoredDuringExecution:
                            description: What the scheduler tries to meet, by weight.
                            items:
                              properties:
                                preference:
                                  description: The kind of nodes that is preferred.
                                  properties:
                                    matchExpressions:
                                      description: Requirements on labels; all must
                                        hold.
                                      items:
                                        properties:
                                          key:
                                            description: The label, field or taint
                                              that it is about.
                                            maxLength: 317
                                            type: string
                                          operator:
                                            description: How the key relates to what
                                              stands beside it.
                                            enum:
                                            - In
                                            - NotIn
                                            - Exists
                                            - DoesNotExist
                                            - Gt
                                            - Lt
                                            type: string
                                          values:
                                            description: The values to compare with;
                                              none for Exists and DoesNotExist.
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
                                      description: Requirements on fields of nodes;
                                        all must hold.
                                      items:
                                        properties:
                                          key:
                                            description: The label, field or taint
                                              that it is about.
                                            maxLength: 317
                                            type: string
                                          operator:
                                            description: How the key relates to what
                                              stands beside it.
                                            enum:
                                            - In
                                            - NotIn
                                            - Exists
                                            - DoesNotExist
                                            - Gt
                                            - Lt
                                            type: string
                                          values:
                                            description: The values to compare with;
                                              none for Exists and DoesNotExist.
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
                                  description: How much it counts, from 1 to 100.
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
                            description: What must hold when a pod is scheduled.
                            nullable: true
                            properties:
                              nodeSelectorTerms:
                                description: Kinds of nodes; one of these terms must
                                  hold.
                                items:
                                  properties:
                                    matchExpressions:
                                      description: Requirements on labels; all must
                                        hold.
                                      items:
                                        properties:
                                          key:
                                            description: The label, field or taint
                                              that it is about.
                                            maxLength: 317
                                            type: string
                                          operator:
                                            description: How the key relates to what
                                              stands beside it.
                                            enum:
                                            - In
                                            - NotIn
                                            - Exists
                                            - DoesNotExist
                                            - Gt
                                            - Lt
                                            type: string
                                          values:
                                            description: The values to compare with;
                                              none for Exists and DoesNotExist.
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
                                      description: Requirements on fields of nodes;
                                        all must hold.
                                      items:
                                        properties:
                                          key:
                                            description: The label, field or taint
                                              that it is about.
                                            maxLength: 317
                                            type: string
                                          operator:
                                            description: How the key relates to what
                                              stands beside it.
                                            enum:
                                            - In
                                            - NotIn
                                            - Exists
                                            - DoesNotExist
                                            - Gt
                                            - Lt
                                            type: string
                                          values:
                                            description: The values to compare with;
                                              none for Exists and DoesNotExist.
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
                        description: Beside which pods they go.
                        nullable: true
                        properties:
                          preferredDuringSchedulingIgnoredDuringExecution:
                            description: What the scheduler tries to meet, by weight.
                            items:
                              properties:
                                podAffinityTerm:
                                  description: The pods in question, and what counts
                                    as beside them.
                                  properties:
                                    labelSelector:
                                      description: Selects pods by their labels.
                                      nullable: true
                                      properties:
                                        matchExpressions:
                                          description: Requirements on labels; all
                                            must hold.
                                          items:
                                            properties:
                                              key:
                                                description: The label, field or taint
                                                  that it is about.
                                                maxLength: 317
                                                type: string
                                              operator:
                                                description: How the key relates to
                                                  what stands beside it.
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                                - Gt
                                                - Lt
                                                type: string
                                              values:
                                                description: The values to compare
                                                  with; none for Exists and DoesNotExist.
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
                                          description: Labels that it must have, each
                                            with this value.
                                          maxProperties: 8
                                          nullable: true
                                          type: object
                                          x-kubernetes-validations:
                                          - message: a key must be a valid label key
                                            rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                                      type: object
                                    matchLabelKeys:
                                      description: Labels of the new pod whose values
                                        the pods in question must share.
                                      items:
                                        maxLength: 317
                                        type: string
                                      maxItems: 4
                                      nullable: true
                                      type: array
                                    mismatchLabelKeys:
                                      description: Labels of the new pod whose values
                                        the pods in question must not share.
                                      items:
                                        maxLength: 317
                                        type: string
                                      maxItems: 4
                                      nullable: true
                                      type: array
                                    namespaceSelector:
                                      description: Selects namespaces by their labels;
                                        an empty one selects all. Beside a selector
                                        of pods, the pods in these namespaces.
                                      nullable: true
                                      properties:
                                        matchExpressions:
                                          description: Requirements on labels; all
                                            must hold.
                                          items:
                                            properties:
                                              key:
                                                description: The label, field or taint
                                                  that it is about.
                                                maxLength: 317
                                                type: string
                                              operator:
                                                description: How the key relates to
                                                  what stands beside it.
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                                - Gt
                                                - Lt
                                                type: string
                                              values:
                                                description: The values to compare
                                                  with; none for Exists and DoesNotExist.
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
                                          description: Labels that it must have, each
                                            with this value.
                                          maxProperties: 8
                                          nullable: true
                                          type: object
                                          x-kubernetes-validations:
                                          - message: a key must be a valid label key
                                            rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                                      type: object
                                    namespaces:
                                      description: Namespaces of the pods in question;
                                        this one, if absent.
                                      items:
                                        maxLength: 63
                                        type: string
                                      maxItems: 16
                                      nullable: true
                                      type: array
                                    topologyKey:
                                      description: 'Label of nodes: those with the
                                        same value of it are one place, such as a
                                        zone.'
                                      maxLength: 317
                                      type: string
                                  required:
                                  - topologyKey
                                  type: object
                                weight:
                                  description: How much it counts, from 1 to 100.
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
                            description: What must hold when a pod is scheduled.
                            items:
                              properties:
                                labelSelector:
                                  description: Selects pods by their labels.
                                  nullable: true
                                  properties:
                                    matchExpressions:
                                      description: Requirements on labels; all must
                                        hold.
                                      items:
                                        properties:
                                          key:
                                            description: The label, field or taint
                                              that it is about.
                                            maxLength: 317
                                            type: string
                                          operator:
                                            description: How the key relates to what
                                              stands beside it.
                                            enum:
                                            - In
                                            - NotIn
                                            - Exists
                                            - DoesNotExist
                                            - Gt
                                            - Lt
                                            type: string
                                          values:
                                            description: The values to compare with;
                                              none for Exists and DoesNotExist.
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
                                      description: Labels that it must have, each
                                        with this value.
                                      maxProperties: 8
                                      nullable: true
                                      type: object
                                      x-kubernetes-validations:
                                      - message: a key must be a valid label key
                                        rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                                  type: object
                                matchLabelKeys:
                                  description: Labels of the new pod whose values
                                    the pods in question must share.
                                  items:
                                    maxLength: 317
                                    type: string
                                  maxItems: 4
                                  nullable: true
                                  type: array
                                mismatchLabelKeys:
                                  description: Labels of the new pod whose values
                                    the pods in question must not share.
                                  items:
                                    maxLength: 317
                                    type: string
                                  maxItems: 4
                                  nullable: true
                                  type: array
                                namespaceSelector:
                                  description: Selects namespaces by their labels;
                                    an empty one selects all. Beside a selector of
                                    pods, the pods in these namespaces.
                                  nullable: true
                                  properties:
                                    matchExpressions:
                                      description: Requirements on labels; all must
                                        hold.
                                      items:
                                        properties:
                                          key:
                                            description: The label, field or taint
                                              that it is about.
                                            maxLength: 317
                                            type: string
                                          operator:
                                            description: How the key relates to what
                                              stands beside it.
                                            enum:
                                            - In
                                            - NotIn
                                            - Exists
                                            - DoesNotExist
                                            - Gt
                                            - Lt
                                            type: string
                                          values:
                                            description: The values to compare with;
                                              none for Exists and DoesNotExist.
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
                                      description: Labels that it must have, each
                                        with this value.
                                      maxProperties: 8
                                      nullable: true
                                      type: object
                                      x-kubernetes-validations:
                                      - message: a key must be a valid label key
                                        rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                                  type: object
                                namespaces:
                                  description: Namespaces of the pods in question;
                                    this one, if absent.
                                  items:
                                    maxLength: 63
                                    type: string
                                  maxItems: 16
                                  nullable: true
                                  type: array
                                topologyKey:
                                  description: 'Label of nodes: those with the same
                                    value of it are one place, such as a zone.'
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
                        description: Beside which pods they do not go.
                        nullable: true
                        properties:
                          preferredDuringSchedulingIgnoredDuringExecution:
                            description: What the scheduler tries to meet, by weight.
                            items:
                              properties:
                                podAffinityTerm:
                                  description: The pods in question, and what counts
                                    as beside them.
                                  properties:
                                    labelSelector:
                                      description: Selects pods by their labels.
                                      nullable: true
                                      properties:
                                        matchExpressions:
                                          description: Requirements on labels; all
                                            must hold.
                                          items:
                                            properties:
                                              key:
                                                description: The label, field or taint
                                                  that it is about.
                                                maxLength: 317
                                                type: string
                                              operator:
                                                description: How the key relates to
                                                  what stands beside it.
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                                - Gt
                                                - Lt
                                                type: string
                                              values:
                                                description: The values to compare
                                                  with; none for Exists and DoesNotExist.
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
                                          description: Labels that it must have, each
                                            with this value.
                                          maxProperties: 8
                                          nullable: true
                                          type: object
                                          x-kubernetes-validations:
                                          - message: a key must be a valid label key
                                            rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                                      type: object
                                    matchLabelKeys:
                                      description: Labels of the new pod whose values
                                        the pods in question must share.
                                      items:
                                        maxLength: 317
                                        type: string
                                      maxItems: 4
                                      nullable: true
                                      type: array
                                    mismatchLabelKeys:
                                      description: Labels of the new pod whose values
                                        the pods in question must not share.
                                      items:
                                        maxLength: 317
                                        type: string
                                      maxItems: 4
                                      nullable: true
                                      type: array
                                    namespaceSelector:
                                      description: Selects namespaces by their labels;
                                        an empty one selects all. Beside a selector
                                        of pods, the pods in these namespaces.
                                      nullable: true
                                      properties:
                                        matchExpressions:
                                          description: Requirements on labels; all
                                            must hold.
                                          items:
                                            properties:
                                              key:
                                                description: The label, field or taint
                                                  that it is about.
                                                maxLength: 317
                                                type: string
                                              operator:
                                                description: How the key relates to
                                                  what stands beside it.
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                                - Gt
                                                - Lt
                                                type: string
                                              values:
                                                description: The values to compare
                                                  with; none for Exists and DoesNotExist.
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
                                          description: Labels that it must have, each
                                            with this value.
                                          maxProperties: 8
                                          nullable: true
                                          type: object
                                          x-kubernetes-validations:
                                          - message: a key must be a valid label key
                                            rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                                      type: object
                                    namespaces:
                                      description: Namespaces of the pods in question;
                                        this one, if absent.
                                      items:
                                        maxLength: 63
                                        type: string
                                      maxItems: 16
                                      nullable: true
                                      type: array
                                    topologyKey:
                                      description: 'Label of nodes: those with the
                                        same value of it are one place, such as a
                                        zone.'
                                      maxLength: 317
                                      type: string
                                  required:
                                  - topologyKey
                                  type: object
                                weight:
                                  description: How much it counts, from 1 to 100.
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
                            description: What must hold when a pod is scheduled.
                            items:
                              properties:
                                labelSelector:
                                  description: Selects pods by their labels.
                                  nullable: true
                                  properties:
                                    matchExpressions:
                                      description: Requirements on labels; all must
                                        hold.
                                      items:
                                        properties:
                                          key:
                                            description: The label, field or taint
                                              that it is about.
                                            maxLength: 317
                                            type: string
                                          operator:
                                            description: How the key relates to what
                                              stands beside it.
                                            enum:
                                            - In
                                            - NotIn
                                            - Exists
                                            - DoesNotExist
                                            - Gt
                                            - Lt
                                            type: string
                                          values:
                                            description: The values to compare with;
                                              none for Exists and DoesNotExist.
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
                                      description: Labels that it must have, each
                                        with this value.
                                      maxProperties: 8
                                      nullable: true
                                      type: object
                                      x-kubernetes-validations:
                                      - message: a key must be a valid label key
                                        rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                                  type: object
                                matchLabelKeys:
                                  description: Labels of the new pod whose values
                                    the pods in question must share.
                                  items:
                                    maxLength: 317
                                    type: string
                                  maxItems: 4
                                  nullable: true
                                  type: array
                                mismatchLabelKeys:
                                  description: Labels of the new pod whose values
                                    the pods in question must not share.
                                  items:
                                    maxLength: 317
                                    type: string
                                  maxItems: 4
                                  nullable: true
                                  type: array
                                namespaceSelector:
                                  description: Selects namespaces by their labels;
                                    an empty one selects all. Beside a selector of
                                    pods, the pods in these namespaces.
                                  nullable: true
                                  properties:
                                    matchExpressions:
                                      description: Requirements on labels; all must
                                        hold.
                                      items:
                                        properties:
                                          key:
                                            description: The label, field or taint
                                              that it is about.
                                            maxLength: 317
                                            type: string
                                          operator:
                                            description: How the key relates to what
                                              stands beside it.
                                            enum:
                                            - In
                                            - NotIn
                                            - Exists
                                            - DoesNotExist
                                            - Gt
                                            - Lt
                                            type: string
                                          values:
                                            description: The values to compare with;
                                              none for Exists and DoesNotExist.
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
                                      description: Labels that it must have, each
                                        with this value.
                                      maxProperties: 8
                                      nullable: true
                                      type: object
                                      x-kubernetes-validations:
                                      - message: a key must be a valid label key
                                        rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                                  type: object
                                namespaces:
                                  description: Namespaces of the pods in question;
                                    this one, if absent.
                                  items:
                                    maxLength: 63
                                    type: string
                                  maxItems: 16
                                  nullable: true
                                  type: array
                                topologyKey:
                                  description: 'Label of nodes: those with the same
                                    value of it are one place, such as a zone.'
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
                    description: Further annotations of the pods, up to 32 and 16384
                      characters. The operator's own cannot be changed.
                    maxProperties: 32
                    nullable: true
                    type: object
                    x-kubernetes-validations:
                    - message: all annotations together may have up to 16384 characters
                      rule: '[self.map(k, size(k) + size(self[k]))].all(sizes, sizes.sum()
                        <= 16384)'
                    - message: 'a key must be a valid label or annotation key and
                        none of the operator''s own: app.kubernetes.io/name, instance
                        and managed-by, and natstoken.dev/*'
                      rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
                        && !k.startsWith('natstoken.dev/') && !(k in ['app.kubernetes.io/name',
                        'app.kubernetes.io/instance', 'app.kubernetes.io/managed-by',
                        'controller-revision-hash']))
                  labels:
                    additionalProperties:
                      maxLength: 63
                      pattern: ^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$
                      type: string
                    description: Further labels of the pods, up to 32. The operator's
                      own cannot be changed.
                    maxProperties: 32
                    nullable: true
                    type: object
                    x-kubernetes-validations:
                    - message: 'a key must be a valid label or annotation key and
                        none of the operator''s own: app.kubernetes.io/name, instance
                        and managed-by, and natstoken.dev/*'
                      rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
                        && !k.startsWith('natstoken.dev/') && !(k in ['app.kubernetes.io/name',
                        'app.kubernetes.io/instance', 'app.kubernetes.io/managed-by',
                        'controller-revision-hash']))
                  nodeSelector:
                    additionalProperties:
                      maxLength: 63
                      pattern: ^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$
                      type: string
                    description: Labels that a node must have to run a server, up
                      to 32.
                    maxProperties: 32
                    nullable: true
                    type: object
                    x-kubernetes-validations:
                    - message: a key must be a valid label key
                      rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                  priorityClassName:
                    description: Name of a PriorityClass for the pods.
                    maxLength: 253
                    pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                    type: string
                  resources:
                    description: What the server container asks for and may use; nothing
                      is set if absent. With a memory limit the server also gets GOMEMLIMIT,
                      nine tenths of it, so that it collects garbage before the kernel
                      kills it.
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
                        description: 'What may be used at most, such as {memory: 1Gi}.'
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
                        description: 'What a node must have free, such as {cpu: 500m,
                          memory: 256Mi}.'
                        maxProperties: 32
                        nullable: true
                        type: object
                        x-kubernetes-validations:
                        - message: a key must be a valid label key
                          rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                    type: object
                    x-kubernetes-validations:
                    - message: a request must not be higher than the limit of the
                        same name
                      rule: '!has(self.requests) || !has(self.limits) || self.requests.all(k,
                        !(k in self.limits) || [{''requests'': self.requests[k], ''limits'':
                        self.limits[k]}].all(p, !isQuantity(string(p.requests)) ||
                        !isQuantity(string(p.limits)) || quantity(string(p.requests)).compareTo(quantity(string(p.limits)))
                        <= 0))'
                  runAsUser:
                    description: Number of the user and of the group that the servers
                      run as and own their volumes as, 1000 by default. Never root.
                    maximum: 2147483647
                    minimum: 1
                    type: integer
                  serviceAccountName:
                    description: 'Name of a ServiceAccount of this namespace for the
                      pods, default if absent: for its pull secrets, and for policies
                      that go by it. Its token is never mounted.'
                    maxLength: 253
                    minLength: 1
                    pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                    type: string
                  tolerations:
                    description: Taints of nodes that the servers put up with, up
                      to 32, as in any pod.
                    items:
                      properties:
                        effect:
                          description: The effect of the taint; each, if absent.
                          enum:
                          - NoSchedule
                          - PreferNoSchedule
                          - NoExecute
                          type: string
                        key:
                          description: The label, field or taint that it is about.
                          maxLength: 317
                          type: string
                        operator:
                          description: How the key relates to what stands beside it.
                          enum:
                          - Exists
                          - Equal
                          type: string
                        tolerationSeconds:
                          description: How many seconds a NoExecute taint is tolerated;
                            for ever, if absent.
                          type: integer
                        value:
                          description: The value of the taint; none with Exists.
                          maxLength: 63
                          type: string
                      type: object
                    maxItems: 32
                    nullable: true
                    type: array
                  topologySpreadConstraints:
                    description: 'How the servers spread over nodes and zones, up
                      to 8, as in any pod. Absent: over nodes, as far as there are
                      any (kubernetes.io/hostname, ScheduleAnyway); an empty list:
                      no rule. One without a labelSelector counts the servers of this
                      resource.'
                    items:
                      properties:
                        labelSelector:
                          description: Selects pods by their labels.
                          nullable: true
                          properties:
                            matchExpressions:
                              description: Requirements on labels; all must hold.
                              items:
                                properties:
                                  key:
                                    description: The label, field or taint that it
                                      is about.
                                    maxLength: 317
                                    type: string
                                  operator:
                                    description: How the key relates to what stands
                                      beside it.
                                    enum:
                                    - In
                                    - NotIn
                                    - Exists
                                    - DoesNotExist
                                    - Gt
                                    - Lt
                                    type: string
                                  values:
                                    description: The values to compare with; none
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
                              description: Labels that it must have, each with this
                                value.
                              maxProperties: 8
                              nullable: true
                              type: object
                              x-kubernetes-validations:
                              - message: a key must be a valid label key
                                rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                          type: object
                        matchLabelKeys:
                          description: Labels of the new pod whose values the pods
                            in question must share.
                          items:
                            maxLength: 317
                            type: string
                          maxItems: 4
                          nullable: true
                          type: array
                        maxSkew:
                          description: By how many pods two places may differ.
                          minimum: 1
                          type: integer
                        minDomains:
                          description: How many places there should be at least.
                          type: integer
                        nodeAffinityPolicy:
                          description: Whether places count that nodeAffinity leaves
                            out (Ignore).
                          enum:
                          - Honor
                          - Ignore
                          type: string
                        nodeTaintsPolicy:
                          description: Whether places count whose taints keep it out
                            (Ignore).
                          enum:
                          - Honor
                          - Ignore
                          type: string
                        topologyKey:
                          description: 'Label of nodes: those with the same value
                            of it are one place, such as a zone.'
                          maxLength: 317
                          type: string
                        whenUnsatisfiable:
                          description: Whether a pod waits (DoNotSchedule) or goes
                            elsewhere (ScheduleAnyway).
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
                    description: Whether user and groups are left to the platform,
                      as OpenShift wants it, which gives each namespace numbers of
                      its own; false by default. Elsewhere the image must then name
                      a user, which nats-server's own does not.
                    type: boolean
                type: object
                x-kubernetes-validations:
                - message: 'pod.runAsUser cannot go with pod.userFromPlatform: the
                    platform would set another'
                  rule: '!has(self.runAsUser) || !has(self.userFromPlatform) || !self.userFromPlatform'
              replicas:
                description: Number of NATS servers, 1 to 64, 1 by default. More than
                  one form a full-mesh NATS cluster.
                maximum: 64
                minimum: 1
                type: integer
              requireProof:
                description: 'Whether servers that could not be proved (Verified is
                  Unknown) are not Ready; false by default: readiness then decides.'
                type: boolean
              rotation:
                description: When the token changes by itself, and how long the former
                  one works beside it.
                nullable: true
                properties:
                  interval:
                    description: 'How long a token is used at most, such as 720h;
                      up to a tenth is taken off, so that many resources do not rotate
                      together. 1m or longer. Absent: the token changes only when
                      asked. Not with token.existingSecret, which changes when its
                      owner changes it.'
                    maxLength: 20
                    minLength: 2
                    pattern: ^([0-9]{1,5}h)?([0-9]{1,6}m)?([0-9]{1,7}s)?$
                    type: string
                    x-kubernetes-validations:
                    - message: rotation.interval must be 1m or longer
                      rule: size(self) < 2 || !self.matches('^([0-9]{1,5}h)?([0-9]{1,6}m)?([0-9]{1,7}s)?$')
                        || duration(self) >= duration('1m')
                  overlap:
                    description: 'How long the former token works beside the new one,
                      such as 10m (the default; the interval if that is shorter).
                      It ends early when no client is connected with the former token
                      any more, but not before 90s. 0s: the former token stops working
                      server by server.'
                    maxLength: 20
                    minLength: 2
                    pattern: ^([0-9]{1,5}h)?([0-9]{1,6}m)?([0-9]{1,7}s)?$
                    type: string
                  surge:
                    description: 'With one replica: a second server runs for the time
                      of the overlap, so that both tokens work. true by default. false,
                      and always with jetstream: a new token cuts the clients while
                      the only server restarts. Without effect with more replicas.'
                    type: boolean
                  window:
                    description: When rotations of interval may begin; one that is
                      missed waits for the next time. Any time if absent. Rotations
                      by request, and of a token that was discarded, do not wait.
                    nullable: true
                    properties:
                      days:
                        description: Days on which it opens, such as [Saturday, Sunday].
                          Every day if absent.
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
                        description: 'How long it stays open, such as 4h: 1m to 24h.
                          A rotation that has begun goes on; where it should end within,
                          too, let it be twice as long as overlap.'
                        maxLength: 20
                        minLength: 2
                        pattern: ^([0-9]{1,5}h)?([0-9]{1,6}m)?([0-9]{1,7}s)?$
                        type: string
                        x-kubernetes-validations:
                        - message: rotation.window.duration must be 1m to 24h
                          rule: size(self) < 2 || !self.matches('^([0-9]{1,5}h)?([0-9]{1,6}m)?([0-9]{1,7}s)?$')
                            || (duration(self) >= duration('1m') && duration(self)
                            <= duration('24h'))
                      start:
                        description: When it opens by the clocks of timeZone, such
                          as 02:00. In the night in which summer time begins, a time
                          that they skip comes as much later.
                        maxLength: 5
                        minLength: 5
                        pattern: ^([01][0-9]|2[0-3]):[0-5][0-9]$
                        type: string
                      timeZone:
                        description: Whose clocks start means, by its name in the
                          time zone database, such as Europe/Berlin. UTC by default.
                        maxLength: 32
                        pattern: ^[A-Za-z][-+A-Za-z0-9_]*(/[-+A-Za-z0-9_]+){0,2}$
                        type: string
                        x-kubernetes-validations:
                        - message: rotation.window.timeZone must be a name of the
                            time zone database, such as Europe/Berlin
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
                    the next rotation would be due before the former token is gone'
                  rule: '!has(self.interval) || !has(self.overlap) || [self.interval,
                    self.overlap].exists(d, size(d) < 2 || !d.matches(''^([0-9]{1,5}h)?([0-9]{1,6}m)?([0-9]{1,7}s)?$''))
                    || duration(self.overlap) <= duration(self.interval)'
                - message: 'rotation.window needs rotation.interval: rotations that
                    somebody asks for do not wait for it'
                  rule: '!has(self.window) || has(self.interval)'
              serverRef:
                description: A StatefulSet of nats-servers that somebody else runs,
                  such as that of the official chart. The operator then makes the
                  token Secret and the ConfigMap NAME-nats-auth with the authorization
                  block, which your nats.conf includes, and restarts the pods by an
                  annotation of their template. Only token, rotation.interval, rotation.window,
                  authTimeout, commonLabels, clusterDomain, requireProof, paused and
                  allowedNamespaces go with it. Cannot be added or removed later,
                  and its name not changed.
                nullable: true
                properties:
                  caSecretName:
                    description: Name of a Secret in the namespace of this resource
                      whose ca.crt vouches for the certificates of these servers.
                      With it they are proved over TLS and clients get that ca.crt;
                      without it, servers with TLS are not shown the token, and Verified
                      stays Unknown.
                    maxLength: 253
                    minLength: 1
                    pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                    type: string
                  name:
                    description: Name of a StatefulSet in the namespace of this resource.
                    maxLength: 253
                    minLength: 1
                    pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                    type: string
                required:
                - name
                type: object
              service:
                description: The Service for clients.
                nullable: true
                properties:
                  annotations:
                    additionalProperties:
                      maxLength: 4096
                      type: string
                    description: Further annotations of the Service, up to 32 and
                      16384 characters, such as those that a cloud's load balancer
                      reads.
                    maxProperties: 32
                    nullable: true
                    type: object
                    x-kubernetes-validations:
                    - message: all annotations together may have up to 16384 characters
                      rule: '[self.map(k, size(k) + size(self[k]))].all(sizes, sizes.sum()
                        <= 16384)'
                    - message: 'a key must be a valid label or annotation key and
                        none of the operator''s own: app.kubernetes.io/name, instance
                        and managed-by, and natstoken.dev/*'
                      rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
                        && !k.startsWith('natstoken.dev/') && !(k in ['app.kubernetes.io/name',
                        'app.kubernetes.io/instance', 'app.kubernetes.io/managed-by',
                        'controller-revision-hash']))
                  externalHost:
                    description: Name or IPv4 address under which clients outside
                      of Kubernetes reach the Service. It is added to url and servers
                      of the token Secret, after the servers themselves. You see to
                      its DNS entry.
                    maxLength: 253
                    minLength: 1
                    pattern: ^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?\.)*[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                    type: string
                  externalPort:
                    description: Port that goes with externalHost; if absent, nodePort
                      with type NodePort, else 4222.
                    maximum: 65535
                    minimum: 1
                    type: integer
                  externalTrafficPolicy:
                    description: Whether traffic from outside may go over other nodes
                      (Cluster, the default) or only to servers on the node where
                      it arrives (Local), which keeps the client's address.
                    enum:
                    - Cluster
                    - Local
                    type: string
                  ipFamilyPolicy:
                    description: Whether the Service has addresses of one family (SingleStack,
                      the default), of IPv4 and IPv6 where Kubernetes has both (PreferDualStack),
                      or of both in any case (RequireDualStack).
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
                    description: Further labels of the Service, up to 32. The operator's
                      own cannot be changed.
                    maxProperties: 32
                    nullable: true
                    type: object
                    x-kubernetes-validations:
                    - message: 'a key must be a valid label or annotation key and
                        none of the operator''s own: app.kubernetes.io/name, instance
                        and managed-by, and natstoken.dev/*'
                      rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
                        && !k.startsWith('natstoken.dev/') && !(k in ['app.kubernetes.io/name',
                        'app.kubernetes.io/instance', 'app.kubernetes.io/managed-by',
                        'controller-revision-hash']))
                  leafNodesNodePort:
                    description: Like nodePort, for leaf nodes. Needs leafNodes.enabled.
                    maximum: 65535
                    minimum: 1
                    type: integer
                  loadBalancerClass:
                    description: Which load balancer takes care of the Service, the
                      default one if absent. Cannot be changed while type is LoadBalancer.
                    maxLength: 253
                    pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$
                    type: string
                  loadBalancerSourceRanges:
                    description: Networks from which the load balancer lets in clients,
                      such as 203.0.113.0/24, up to 64; all if absent.
                    items:
                      maxLength: 49
                      pattern: ^[0-9a-fA-F.:]{2,45}/[0-9]{1,3}$
                      type: string
                    maxItems: 64
                    nullable: true
                    type: array
                  mqttNodePort:
                    description: Like nodePort, for MQTT clients. Needs mqtt.enabled.
                    maximum: 65535
                    minimum: 1
                    type: integer
                  nodePort:
                    description: Port at every node, within the Kubernetes cluster's
                      range (30000 to 32767 as a rule); any free one if absent.
                    maximum: 65535
                    minimum: 1
                    type: integer
                  type:
                    description: 'How the Service is reached: ClusterIP (the default)
                      within the cluster, NodePort at every node, LoadBalancer from
                      outside.'
                    enum:
                    - ClusterIP
                    - LoadBalancer
                    - NodePort
                    type: string
                  websocketNodePort:
                    description: Like nodePort, for WebSocket clients. Needs websocket.enabled.
                    maximum: 65535
                    minimum: 1
                    type: integer
                type: object
                x-kubernetes-validations:
                - message: service.loadBalancerClass and service.loadBalancerSourceRanges
                    need service.type LoadBalancer
                  rule: (has(self.type) && self.type == 'LoadBalancer') || !(has(self.loadBalancerClass)
                    || has(self.loadBalancerSourceRanges))
                - message: service.nodePort and service.externalTrafficPolicy need
                    service.type NodePort or LoadBalancer
                  rule: (has(self.type) && self.type != 'ClusterIP') || !(has(self.nodePort)
                    || has(self.externalTrafficPolicy))
                - message: service.websocketNodePort, service.mqttNodePort and service.leafNodesNodePort
                    need service.type NodePort or LoadBalancer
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
                - message: service.externalPort needs service.externalHost
                  rule: '!has(self.externalPort) || has(self.externalHost)'
              tls:
                description: TLS of the servers; none if absent.
                nullable: true
                properties:
                  routes:
                    description: TLS between the servers; without it routes are not
                      encrypted. To begin or end with it parts the servers in two
                      groups while they roll.
                    nullable: true
                    properties:
                      secretName:
                        description: Name of a Secret like that of spec.tls.secretName;
                          it may be the same one. It needs ca.crt, and its certificate
                          must be fit for a server and a client.
                        maxLength: 253
                        minLength: 1
                        pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                        type: string
                    required:
                    - secretName
                    type: object
                  secretName:
                    description: 'Name of a Secret in the namespace of this resource,
                      in cert-manager''s layout: tls.crt, tls.key and, unless a public
                      authority signed it, ca.crt. Clients of every kind and leaf
                      nodes then need TLS. The certificate must have the names that
                      url of the token Secret names; a new one is taken up by a roll.'
                    maxLength: 253
                    minLength: 1
                    pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                    type: string
                  verifyClients:
                    description: 'Whether clients also need a certificate that ca.crt
                      of the Secret has signed (verify), false by default. The token
                      is needed all the same. The servers'' own certificate must be
                      fit for a client too: the operator logs in with it.'
                    type: boolean
                required:
                - secretName
                type: object
              token:
                description: The token that clients need.
                nullable: true
                properties:
                  bcryptCost:
                    description: bcrypt cost of the hash in the servers' configuration,
                      4 to 14. The servers pay it at every login. 4 by default for
                      a generated token, which no cost makes safer, and 10 for a token
                      of your own.
                    maximum: 14
                    minimum: 4
                    type: integer
                  deletionPolicy:
                    description: Whether the token Secret goes with this resource
                      (Delete, the default) or stays (Retain).
                    enum:
                    - Delete
                    - Retain
                    type: string
                  existingSecret:
                    description: 'A Secret of yours that holds the token. The operator
                      only reads it; clients still use the Secret named in status.token.secretName.
                      Absent: the operator generates a token of 256 random bits.'
                    nullable: true
                    properties:
                      key:
                        description: Key of that Secret that holds the token, token
                          by default.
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
                    description: 'What else the Secret for clients carries: labels
                      and annotations for tools that look for them, and keys in the
                      form in which an application reads them.'
                    nullable: true
                    properties:
                      annotations:
                        additionalProperties:
                          maxLength: 4096
                          type: string
                        description: Further annotations of the Secret, up to 32 and
                          16384 characters, such as those of a tool that copies it
                          to other namespaces.
                        maxProperties: 32
                        nullable: true
                        type: object
                        x-kubernetes-validations:
                        - message: all annotations together may have up to 16384 characters
                          rule: '[self.map(k, size(k) + size(self[k]))].all(sizes,
                            sizes.sum() <= 16384)'
                        - message: 'a key must be a valid label or annotation key
                            and none of the operator''s own: app.kubernetes.io/name,
                            instance and managed-by, and natstoken.dev/*'
                          rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
                            && !k.startsWith('natstoken.dev/') && !(k in ['app.kubernetes.io/name',
                            'app.kubernetes.io/instance', 'app.kubernetes.io/managed-by',
                            'controller-revision-hash']))
                      labels:
                        additionalProperties:
                          maxLength: 63
                          pattern: ^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$
                          type: string
                        description: Further labels of the Secret, up to 32. The operator's
                          own cannot be changed; these win over commonLabels.
                        maxProperties: 32
                        nullable: true
                        type: object
                        x-kubernetes-validations:
                        - message: 'a key must be a valid label or annotation key
                            and none of the operator''s own: app.kubernetes.io/name,
                            instance and managed-by, and natstoken.dev/*'
                          rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
                            && !k.startsWith('natstoken.dev/') && !(k in ['app.kubernetes.io/name',
                            'app.kubernetes.io/instance', 'app.kubernetes.io/managed-by',
                            'controller-revision-hash']))
                      template:
                        additionalProperties:
                          maxLength: 8192
                          type: string
                        description: Further keys of the Secret, up to 32, each with
                          its text, in which {{token}}, {{servers}}, {{url}}, {{host}},
                          {{port}} and {{ca}} stand for what the Secret has under
                          token, servers, url, host, port and ca.crt. Up to 16384
                          characters together, and 256 KiB when filled in.
                        maxProperties: 32
                        nullable: true
                        type: object
                        x-kubernetes-validations:
                        - message: all keys and texts together may have up to 16384
                            characters
                          rule: '[self.map(k, size(k) + size(self[k]))].all(sizes,
                            sizes.sum() <= 16384)'
                        - message: 'a key must be one of a Secret: up to 253 letters,
                            digits, ''-'', ''_'' and ''.'''
                          rule: self.all(k, size(k) <= 253 && k.matches('^[-._a-zA-Z0-9]+$')
                            && k != '.' && !k.startsWith('..'))
                        - message: 'a key must be none of those that the Secret has
                            anyway: type, provider, host, port, servers, url, uri,
                            ca.crt, token, next-token and previous-token'
                          rule: self.all(k, !(k in ['type', 'provider', 'host', 'port',
                            'servers', 'url', 'uri', 'ca.crt', 'token', 'next-token',
                            'previous-token']))
                        - message: a text may have {{token}}, {{servers}}, {{url}},
                            {{host}}, {{port}} and {{ca}}, and no other pair of opening
                            braces
                          rule: self.all(k, self[k].matches('^([^{]|[{][^{]|[{][{](token|servers|url|host|port|ca)[}][}])*[{]?$'))
                    type: object
                type: object
              version:
                description: Version of nats-server, 2.15.2 by default; also the tag
                  of the image. 2.11.2 or newer.
                maxLength: 24
                pattern: ^2\.[0-9]{1,3}\.[0-9]{1,3}(-(alpine[0-9.]{0,6}|scratch))?$
                type: string
                x-kubernetes-validations:
                - message: 'version must be 2.11.2 or newer: older servers show the
                    token in their monitoring pages and cannot tell which configuration
                    they run'
                  rule: '!self.matches(''^2\\.[0-9]{1,3}\\.[0-9]{1,3}(-.*)?$'') ||
                    int(self.split(''-'')[0].split(''.'')[1]) > 11 || (int(self.split(''-'')[0].split(''.'')[1])
                    == 11 && int(self.split(''-'')[0].split(''.'')[2]) >= 2)'
              websocket:
                description: The listener for WebSocket clients.
                nullable: true
                properties:
                  allowedOrigins:
                    description: Origins from which a browser's page may connect (allowed_origins),
                      such as https://shop.example.com, up to 32; all if absent. Clients
                      that send no origin are not asked.
                    items:
                      maxLength: 267
                      pattern: ^https?://[A-Za-z0-9]([-A-Za-z0-9.]{0,251}[A-Za-z0-9])?(:[0-9]{1,5})?$
                      type: string
                    maxItems: 32
                    nullable: true
                    type: array
                  compression:
                    description: Compress messages where the client can (compression),
                      false by default.
                    type: boolean
                  enabled:
                    description: 'Whether the servers also listen for WebSocket clients,
                      on port 8080: with TLS if tls is set, otherwise without, which
                      is for an Ingress in front to add. They need the same token.'
                    type: boolean
                  sameOrigin:
                    description: Refuse browsers whose page comes from another host
                      than the server (same_origin), false by default.
                    type: boolean
                required:
                - enabled
                type: object
            type: object
          status:
            default:
              observedGeneration: -1
            description: What the operator saw and proved. Names no token and no hash.
            properties:
              binding:
                description: 'Service Binding: the Secret that clients bind to.'
                properties:
                  name:
                    description: Name of the Secret.
                    type: string
                type: object
              certificateExpiresAt:
                description: When the first of the certificates of spec.tls expires
                  (UTC, RFC 3339); absent without.
                type: string
              claimSize:
                description: Size that the PersistentVolumeClaims of the servers ask
                  for, the largest if they differ; the size before while the storage
                  cannot give it. Absent without jetstream.fileStore.
                maxLength: 32
                type: string
              conditions:
                description: Ready, Reconciling, Stalled and Verified, after kstatus,
                  and Paused.
                items:
                  properties:
                    lastTransitionTime:
                      description: Since when it has been so (UTC, RFC 3339).
                      type: string
                    message:
                      description: Why, in a sentence for people.
                      type: string
                    observedGeneration:
                      description: The metadata.generation that it speaks of.
                      type: integer
                    reason:
                      description: Why, in one word for programs.
                      type: string
                    status:
                      description: True, False or Unknown.
                      type: string
                    type:
                      description: What the condition is about, such as Ready.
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
                description: Digest of the configuration that the servers should run;
                  /varz of each shows the same.
                type: string
              endpoint:
                description: Address of the client Service, without a token.
                type: string
              observedGeneration:
                description: The metadata.generation that this status speaks of.
                type: integer
              readyReplicas:
                description: Number of server pods that are ready on the newest configuration.
                type: integer
              replicas:
                description: Number of server pods that exist, but for the second
                  one of a rotation with one replica.
                type: integer
              rotation:
                description: The rotation that runs; absent while none does.
                properties:
                  fromGeneration:
                    description: Number of the former token.
                    type: integer
                  overlapEndsAt:
                    description: When the former token stops working at the latest
                      (UTC, RFC 3339); from the phase Overlap on.
                    type: string
                  phase:
                    description: Prepare, Split, Overlap or Finish.
                    type: string
                  previousTokenConnections:
                    description: Clients that are connected with the former token;
                      absent while unknown.
                    type: integer
                  reason:
                    description: Why the token changes; as in token.reason.
                    type: string
                  startedAt:
                    description: When the operator first reported it (UTC, RFC 3339).
                    type: string
                  stragglers:
                    description: Up to 20 of these clients.
                    items:
                      properties:
                        ip:
                          description: Address of the client.
                          type: string
                        language:
                          description: Language of its client library, or mqtt.
                          type: string
                        name:
                          description: The name that the client gave itself, or its
                            client id with MQTT.
                          type: string
                        namespace:
                          description: Namespace of its pod; absent where that is
                            unknown. Looked for here and in the namespaces that have
                            the token by a NatsTokenAccess.
                          type: string
                        pod:
                          description: Name of its pod; absent where that is unknown.
                          type: string
                        version:
                          description: Version of its client library.
                          type: string
                      type: object
                    type: array
                  toGeneration:
                    description: Number of the new token.
                    type: integer
                type: object
              selector:
                description: Label selector of the server pods.
                type: string
              servers:
                description: The same of those that there should be, such as 3/3;
                  for the column SERVERS.
                type: string
              token:
                description: The token in use, without its value.
                properties:
                  createdAt:
                    description: When this token came into use (UTC, RFC 3339).
                    type: string
                  generation:
                    description: Grows by one with every new token.
                    type: integer
                  nextRotationAt:
                    description: When the next scheduled rotation begins (UTC, RFC
                      3339); absent without an interval.
                    type: string
                  reason:
                    description: 'Why it came into use: Created, Requested, Scheduled,
                      ExistingSecretChanged, Edited, Discarded or OldCopy.'
                    type: string
                  secretName:
                    description: Secret from which clients take the token.
                    type: string
                type: object
              version:
                description: Version of nats-server that runs on all servers; changes
                  at the end of a roll.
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
          message: 'metadata.name must start with a letter, contain only lower-case
            letters, digits and ''-'', and have at most 47 characters: it becomes
            part of Service and pod names'
          rule: self.metadata.name.matches('^[a-z]([-a-z0-9]{0,45}[a-z0-9])?$')
        - fieldPath: .spec.rotation.interval
          message: 'spec.rotation.interval cannot go with spec.token.existingSecret:
            that token changes when the owner of the Secret changes it'
          rule: '!has(self.spec) || !has(self.spec.rotation) || !has(self.spec.rotation.interval)
            || !has(self.spec.token) || !has(self.spec.token.existingSecret)'
        - fieldPath: .spec.serverRef
          message: 'spec.serverRef names servers that somebody else runs: only token,
            rotation.interval, rotation.window, authTimeout, commonLabels, clusterDomain,
            requireProof, paused and allowedNamespaces go with it. There is no overlap:
            every server has one configuration'
          rule: '!has(self.spec) || !has(self.spec.serverRef) || !has(self.spec.serverRef.name)
            || !(has(self.spec.replicas) || has(self.spec.version) || has(self.spec.image)
            || has(self.spec.limits) || has(self.spec.logging) || has(self.spec.pod)
            || has(self.spec.service) || has(self.spec.networkPolicy) || has(self.spec.websocket)
            || has(self.spec.mqtt) || has(self.spec.leafNodes) || has(self.spec.jetstream)
            || has(self.spec.tls) || has(self.spec.monitoring) || (has(self.spec.rotation)
            && (has(self.spec.rotation.overlap) || has(self.spec.rotation.surge))))'
        - fieldPath: .spec.serverRef
          message: 'spec.serverRef cannot be added, changed or removed: make another
            NatsTokenAuth instead'
          rule: '(has(self.spec) && has(self.spec.serverRef) && has(self.spec.serverRef.name)
            ? self.spec.serverRef.name : '''') == (has(oldSelf.spec) && has(oldSelf.spec.serverRef)
            && has(oldSelf.spec.serverRef.name) ? oldSelf.spec.serverRef.name : '''')'
        - fieldPath: .spec.jetstream
          message: 'spec.jetstream cannot be added to or taken from a resource that
            exists: while its servers restart one by one, those that store could not
            agree. Create another NatsTokenAuth with it and move the clients'
          rule: (has(self.spec) && has(self.spec.jetstream)) == (has(oldSelf.spec)
            && has(oldSelf.spec.jetstream))
        - fieldPath: .spec.jetstream.fileStore
          message: 'spec.jetstream.fileStore cannot be added to or taken from a resource
            that exists: a StatefulSet keeps its kind of volumes. Create another NatsTokenAuth
            and move the clients'
          rule: '!has(self.spec) || !has(self.spec.jetstream) || !has(oldSelf.spec)
            || !has(oldSelf.spec.jetstream) || has(self.spec.jetstream.fileStore)
            == has(oldSelf.spec.jetstream.fileStore)'
        - fieldPath: .spec.replicas
          message: 'spec.replicas cannot be lowered with spec.jetstream: streams would
            lose the replicas on the servers that go'
          rule: '!has(self.spec) || !has(self.spec.jetstream) || !has(oldSelf.spec)
            || !has(oldSelf.spec.jetstream) || (has(self.spec.replicas) ? self.spec.replicas
            : 1) >= (has(oldSelf.spec.replicas) ? oldSelf.spec.replicas : 1)'
        - fieldPath: .spec.replicas
          message: 'spec.replicas cannot go from 1 to more with spec.jetstream: nats-server
            deletes the streams of a single server that joins others. Create another
            NatsTokenAuth, with 3 replicas, and copy the streams'
          rule: '!has(self.spec) || !has(self.spec.jetstream) || !has(oldSelf.spec)
            || !has(oldSelf.spec.jetstream) || (has(oldSelf.spec.replicas) && oldSelf.spec.replicas
            > 1) || !has(self.spec.replicas) || self.spec.replicas == 1'
        - fieldPath: .spec.jetstream.fileStore.pvc.size
          message: 'spec.jetstream.fileStore.pvc.size cannot be less than the claims
            have by now, see status.claimSize: a claim cannot shrink'
          rule: '!has(self.spec) || !has(self.spec.jetstream) || !has(self.spec.jetstream.fileStore)
            || !has(oldSelf.spec) || !has(oldSelf.spec.jetstream) || !has(oldSelf.spec.jetstream.fileStore)
            || !has(oldSelf.status) || !has(oldSelf.status.claimSize) || [self.spec.jetstream.fileStore.pvc.size,
            oldSelf.status.claimSize].exists(s, !isQuantity(s)) || self.spec.jetstream.fileStore.pvc.size
            == oldSelf.spec.jetstream.fileStore.pvc.size || quantity(self.spec.jetstream.fileStore.pvc.size).compareTo(quantity(oldSelf.status.claimSize))
            >= 0'
        - fieldPath: .spec.jetstream.memoryStore.maxSize
          message: 'spec.jetstream.memoryStore.maxSize must be less than the memory
            limit in spec.pod.resources: the kernel would kill a server before its
            streams are full'
          rule: '!has(self.spec) || !has(self.spec.jetstream) || !has(self.spec.jetstream.memoryStore)
            || !has(self.spec.pod) || !has(self.spec.pod.resources) || !has(self.spec.pod.resources.limits)
            || !(''memory'' in self.spec.pod.resources.limits) || [string(self.spec.jetstream.memoryStore.maxSize),
            string(self.spec.pod.resources.limits[''memory''])].exists(s, !isQuantity(s))
            || quantity(self.spec.jetstream.memoryStore.maxSize).compareTo(quantity(string(self.spec.pod.resources.limits[''memory''])))
            < 0'
        - fieldPath: .spec.mqtt
          message: 'spec.mqtt needs spec.jetstream.fileStore: sessions, retained messages
            and those of QoS 1 and 2 are kept in streams on disk. A resource that
            exists cannot get it: create another NatsTokenAuth with both'
          rule: '!has(self.spec) || !has(self.spec.mqtt) || !self.spec.mqtt.enabled
            || (has(self.spec.jetstream) && has(self.spec.jetstream.fileStore))'
        - fieldPath: .spec.mqtt.streamReplicas
          message: 'spec.mqtt.streamReplicas must not be more than spec.replicas:
            no client of MQTT could connect'
          rule: '!has(self.spec) || !has(self.spec.mqtt) || !self.spec.mqtt.enabled
            || !has(self.spec.mqtt.streamReplicas) || self.spec.mqtt.streamReplicas
            <= (has(self.spec.replicas) ? self.spec.replicas : 1)'
        - fieldPath: .spec.service.websocketNodePort
          message: 'spec.service.websocketNodePort needs spec.websocket.enabled: true'
          rule: '!has(self.spec) || !has(self.spec.service) || !has(self.spec.service.websocketNodePort)
            || (has(self.spec.websocket) && has(self.spec.websocket.enabled) && self.spec.websocket.enabled)'
        - fieldPath: .spec.service.mqttNodePort
          message: 'spec.service.mqttNodePort needs spec.mqtt.enabled: true'
          rule: '!has(self.spec) || !has(self.spec.service) || !has(self.spec.service.mqttNodePort)
            || (has(self.spec.mqtt) && self.spec.mqtt.enabled)'
        - fieldPath: .spec.service.leafNodesNodePort
          message: 'spec.service.leafNodesNodePort needs spec.leafNodes.enabled: true'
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
