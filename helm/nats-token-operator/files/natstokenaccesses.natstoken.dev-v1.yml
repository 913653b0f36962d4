# Generated from the classes in dev.natstoken.operator.api; do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    servicebinding.io/provisioned-service: 'true'
  name: natstokenaccesses.natstoken.dev
spec:
  group: natstoken.dev
  names:
    kind: NatsTokenAccess
    categories:
    - nats
    plural: natstokenaccesses
    shortNames:
    - ntac
    singular: natstokenaccess
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - description: Name of the referenced NatsTokenAuth.
      jsonPath: .spec.authRef.name
      name: Auth
      type: string
    - description: Namespace of the referenced NatsTokenAuth.
      jsonPath: .spec.authRef.namespace
      name: Auth-Namespace
      type: string
    - description: Secret in this namespace that contains the token.
      jsonPath: .status.binding.name
      name: Secret
      type: string
    - description: Generation of the token in the Secret.
      jsonPath: .status.tokenGeneration
      name: Token
      type: integer
    - description: Whether the Secret contains the published token.
      jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - description: Reason of the Ready condition.
      jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Reason
      type: string
    - description: Time since the resource was created.
      jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: Copies the token of a NatsTokenAuth into a Secret in this namespace,
          for as long as the NatsTokenAuth allows it.
        properties:
          spec:
            description: The source NatsTokenAuth and the Secret to create.
            properties:
              annotations:
                additionalProperties:
                  maxLength: 4096
                  type: string
                description: Up to 32 additional annotations for the Secret, with
                  at most 16384 characters in total.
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
                - message: annotation keys and values must not exceed 16384 characters
                    in total
                  rule: '[self.map(k, size(k) + size(self[k]))].all(sizes, sizes.sum()
                    <= 16384)'
              authRef:
                description: The NatsTokenAuth whose token is copied. Its spec.allowedNamespaces
                  must allow this namespace, even if both resources are in the same
                  namespace.
                properties:
                  name:
                    description: Name of the NatsTokenAuth.
                    maxLength: 47
                    minLength: 1
                    pattern: ^[a-z]([-a-z0-9]*[a-z0-9])?$
                    type: string
                  namespace:
                    description: Namespace of the NatsTokenAuth.
                    maxLength: 63
                    minLength: 1
                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                    type: string
                required:
                - name
                - namespace
                type: object
              labels:
                additionalProperties:
                  maxLength: 63
                  pattern: ^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$
                  type: string
                description: Up to 32 additional labels for the Secret. The operator's
                  labels cannot be overridden.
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
              paused:
                description: 'Stops the operator from creating, updating or repairing
                  the Secret. The Secret is still deleted if the NatsTokenAuth no
                  longer allows this namespace. Default: false.'
                type: boolean
              secretName:
                description: 'Name of the Secret to create in this namespace. An unrelated
                  Secret with the same name is not overwritten. Default: the name
                  of this resource.'
                maxLength: 245
                minLength: 1
                pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                type: string
              template:
                additionalProperties:
                  maxLength: 8192
                  type: string
                description: Up to 32 additional Secret keys, each with a template
                  for its value. The placeholders {{token}}, {{servers}}, {{url}},
                  {{host}} and {{port}} expand to the Secret keys of the same name,
                  and {{ca}} to ca.crt. Limited to 16384 characters in total, and
                  to 256 KiB after expansion.
                maxProperties: 32
                nullable: true
                type: object
                x-kubernetes-validations:
                - message: template keys and values must not exceed 16384 characters
                    in total
                  rule: '[self.map(k, size(k) + size(self[k]))].all(sizes, sizes.sum()
                    <= 16384)'
                - message: 'each key must be a valid Secret key: at most 253 letters,
                    digits, ''-'', ''_'' and ''.'', not equal to ''.'' and not starting
                    with ''..'''
                  rule: self.all(k, size(k) <= 253 && k.matches('^[-._a-zA-Z0-9]+$')
                    && k != '.' && !k.startsWith('..'))
                - message: the keys type, provider, host, port, servers, url, uri,
                    ca.crt, token, next-token and previous-token are reserved Secret
                    keys. Choose another key
                  rule: self.all(k, !(k in ['type', 'provider', 'host', 'port', 'servers',
                    'url', 'uri', 'ca.crt', 'token', 'next-token', 'previous-token']))
                - message: a template contains an unknown or unclosed placeholder.
                    Use only {{token}}, {{servers}}, {{url}}, {{host}}, {{port}} and
                    {{ca}}
                  rule: self.all(k, self[k].matches('^([^{]|[{][^{]|[{][{](token|servers|url|host|port|ca)[}][}])*[{]?$'))
            required:
            - authRef
            type: object
          status:
            default:
              observedGeneration: -1
            description: Observed state of the copied Secret. Contains no token or
              hash.
            properties:
              binding:
                description: The Secret that workloads bind to through Service Binding.
                  Unset if there is no Secret.
                properties:
                  name:
                    description: Name of the Secret.
                    type: string
                type: object
              conditions:
                description: The Ready, Reconciling, Stalled and Paused conditions,
                  which follow kstatus conventions.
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
              observedGeneration:
                description: The metadata.generation that this status describes.
                type: integer
              tokenGeneration:
                description: Generation of the token in the Secret; compare with status.token.generation
                  of the NatsTokenAuth. Unset if there is no Secret.
                type: integer
            type: object
          metadata:
            properties:
              name:
                type: string
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - fieldPath: .metadata.name
          message: 'metadata.name must contain only lowercase letters, digits and
            ''-'', and have at most 63 characters: it is used as a label value on
            the Secret'
          rule: self.metadata.name.matches('^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$')
    served: true
    storage: true
    subresources:
      status: {}
