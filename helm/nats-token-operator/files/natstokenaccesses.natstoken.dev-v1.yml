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
    - description: The NatsTokenAuth whose token is asked for.
      jsonPath: .spec.authRef.name
      name: Auth
      type: string
    - description: Its namespace.
      jsonPath: .spec.authRef.namespace
      name: Auth-Namespace
      type: string
    - description: The Secret of this namespace that has the token.
      jsonPath: .status.binding.name
      name: Secret
      type: string
    - description: Number of the token in that Secret.
      jsonPath: .status.tokenGeneration
      name: Token
      type: integer
    - description: Whether that Secret has the published token.
      jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - description: Why Ready is as it is.
      jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Reason
      type: string
    - description: Since when the resource has existed.
      jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: 'The wish of a namespace for the token of a NatsTokenAuth, mostly
          of another one: a Secret with the same content, for as long as the owner
          allows it.'
        properties:
          spec:
            description: The token that you want, and the Secret that is to hold it.
            properties:
              annotations:
                additionalProperties:
                  maxLength: 4096
                  type: string
                description: Further annotations of the Secret, up to 32, with up
                  to 16384 characters together.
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
                - message: all annotations together may have up to 16384 characters
                  rule: '[self.map(k, size(k) + size(self[k]))].all(sizes, sizes.sum()
                    <= 16384)'
              authRef:
                description: The NatsTokenAuth whose token is wanted. Its owner must
                  name this namespace in spec.allowedNamespaces there.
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
                description: Further labels of the Secret, up to 32. The operator's
                  own cannot be changed.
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
              paused:
                description: While true the Secret is not made, changed or repaired;
                  false by default. It still goes when its owner no longer allows
                  it.
                type: boolean
              secretName:
                description: Name of the Secret that is made in the namespace of this
                  resource; the name of this resource if absent. A Secret of that
                  name that exists already is left alone.
                maxLength: 245
                minLength: 1
                pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                type: string
              template:
                additionalProperties:
                  maxLength: 8192
                  type: string
                description: Further keys of the Secret, up to 32, each with its text,
                  in which {{token}}, {{servers}}, {{url}}, {{host}}, {{port}} and
                  {{ca}} stand for what the Secret has under token, servers, url,
                  host, port and ca.crt. Up to 16384 characters together, and 256
                  KiB when filled in.
                maxProperties: 32
                nullable: true
                type: object
                x-kubernetes-validations:
                - message: all keys and texts together may have up to 16384 characters
                  rule: '[self.map(k, size(k) + size(self[k]))].all(sizes, sizes.sum()
                    <= 16384)'
                - message: 'a key must be one of a Secret: up to 253 letters, digits,
                    ''-'', ''_'' and ''.'''
                  rule: self.all(k, size(k) <= 253 && k.matches('^[-._a-zA-Z0-9]+$')
                    && k != '.' && !k.startsWith('..'))
                - message: 'a key must be none of those that the Secret has anyway:
                    type, provider, host, port, servers, url, uri, ca.crt, token,
                    next-token and previous-token'
                  rule: self.all(k, !(k in ['type', 'provider', 'host', 'port', 'servers',
                    'url', 'uri', 'ca.crt', 'token', 'next-token', 'previous-token']))
                - message: a text may have {{token}}, {{servers}}, {{url}}, {{host}},
                    {{port}} and {{ca}}, and no other pair of opening braces
                  rule: self.all(k, self[k].matches('^([^{]|[{][^{]|[{][{](token|servers|url|host|port|ca)[}][}])*[{]?$'))
            required:
            - authRef
            type: object
          status:
            default:
              observedGeneration: -1
            description: What became of the wish. Names no token and no hash.
            properties:
              binding:
                description: 'Service Binding: the Secret that clients bind to; absent
                  while there is none.'
                properties:
                  name:
                    description: Name of the Secret.
                    type: string
                type: object
              conditions:
                description: Ready, Reconciling and Stalled, after kstatus, and Paused.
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
              observedGeneration:
                description: The metadata.generation that this status speaks of.
                type: integer
              tokenGeneration:
                description: Number of the token in the Secret, as in status.token.generation
                  of the NatsTokenAuth; absent without the Secret.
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
          message: 'metadata.name must contain only lower-case letters, digits and
            ''-'', and have at most 63 characters: it becomes a label of the Secret'
          rule: self.metadata.name.matches('^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$')
    served: true
    storage: true
    subresources:
      status: {}
