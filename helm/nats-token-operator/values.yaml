# The README of this chart is generated from the comments that begin with two dashes.

# -- For a chart that has this one as a dependency: the condition by which it is left out. Without
# meaning for this chart itself.
enabled: true
global:
  # -- Registry of all images, such as a mirror of yours: in place of the one that a repository begins
  # with, or before one that names none, so that `nats` becomes `REGISTRY/nats`. As other values of
  # `global`, a parent chart shares it with all of its dependencies.
  imageRegistry: ""
  # -- Secrets with the login of a registry, each as a name or as `name: …`, besides `imagePullSecrets`.
  imagePullSecrets: []

# @section -- Where it works

# -- Namespaces whose NatsTokenAuth resources the operator takes care of; they must exist. Empty means
# the namespace of the release. A Role is granted in each of them and nowhere else.
watchNamespaces: []
# -- Take care of all namespaces; needs a ClusterRole. `watchNamespaces` must then be empty.
watchAnyNamespace: false

# @section -- The CRD

crds:
  # -- Install and upgrade the CRD with this release. Only one release of a cluster can own it; set
  # `false` for all others, and where the CRD comes by other means.
  enabled: true
  # -- Keep the CRD, and with it every NatsTokenAuth, its servers and its token, when the release is
  # removed or `crds.enabled` becomes `false`.
  keep: true
  # -- Further annotations of the CRD, such as sync options of Argo CD.
  annotations: {}

# @section -- The program

image:
  # -- Registry of the operator's image, in place of the one that the repository begins with.
  # `global.imageRegistry` takes precedence.
  registry: ""
  # -- Repository of the operator's image, with its registry.
  repository: ghcr.io/natstoken/nats-token-operator
  # -- Tag of the operator's image; the chart's `appVersion` if empty.
  tag: ""
  # -- Digest, `sha256:…`; takes precedence over the tag.
  digest: ""
  # -- `Always`, `IfNotPresent` or `Never`.
  pullPolicy: IfNotPresent
# -- Secrets with the login of a registry, each as `name: …`, for the operator's own image. For the
# servers' image, a resource names its own in `spec.image.pullSecrets`.
imagePullSecrets: []
# -- Repository of the server image, for resources that name none. `global.imageRegistry` is put before it. The
# digest behind it pins the servers of resources that name no `spec.version` either; without one they have the tag
# alone.
serverImage: nats@sha256:b6c40dcfe5ae9174dcafa9c43f800afb93b8b0ffcde02ac00efc6b66031d9a50 # 2.15.2
# -- Repository of the image of the exporter beside the servers, for resources that name none, and its digest, for
# those that name no version of it. `global.imageRegistry` is put before it.
exporterImage: natsio/prometheus-nats-exporter@sha256:4fbf6dacb84780a45a1c3af9b1080c69451a288d20902deae671b80717bb8f61 # 0.20.1
# -- How often every resource is looked at again, such as `5m`.
resync: 5m
# -- How long a problem that often passes by itself keeps a resource `Reconciling` before it is `Stalled`, at which
# tools of GitOps give up: a Secret, a certificate or a StatefulSet that is not there yet, or a right that the
# operator lacks. Longer than it takes to issue your certificates.
stalledAfter: 1m
# -- For so many resources at most servers restart at once without having been asked to, as after an upgrade of
# the operator or when certificates are renewed; the others wait for their turn. `0` for no limit. A change of a
# `NatsTokenAuth`, a rotation and a revocation do not wait.
rollsAtOnce: 5
# -- Address under which your people find `docs/troubleshooting.md`, such as
# `https://docs.example.com/troubleshooting/`. The Event of a `Stalled` then ends with the address of its
# reason's heading there.
troubleshootingUrl: ""
# -- `ERROR`, `WARN`, `INFO` or `DEBUG`.
logLevel: INFO
# -- Port of `/livez` and `/readyz`. The metrics have another, 8080, so that whoever may read those
# cannot keep the kubelet waiting.
probePort: 8081
# -- Options of the Java virtual machine, one per item, such as `-Xmx200m`. They win over those in the image. The
# program itself takes no arguments.
jvmOptions: []
# -- Further environment variables, as in a container: `name`, and `value` or `valueFrom`. None that the
# chart itself sets.
extraEnv: []
# -- Further sources of environment variables, as in a container.
extraEnvFrom: []
# -- Further volumes of the pod.
extraVolumes: []
# -- Where the operator's container mounts them.
extraVolumeMounts: []

# @section -- The pods

# -- Operator pods. One is active, the others stand by and take over through leader election.
replicaCount: 1
# -- How the Deployment replaces its pods, as in a Deployment; an old and a new one side by side if
# empty. `type: Recreate` avoids the overlap, at the price of a longer pause.
strategy: {}
# -- Old ReplicaSets that are kept for `kubectl rollout undo`.
revisionHistoryLimit: 3
# -- Seconds that an operator pod gets to end its reconciliations and give up the lease.
terminationGracePeriodSeconds: 30
podDisruptionBudget:
  # -- Limit how many operator pods a node drain takes at a time. Of use with two replicas or more.
  enabled: false
  # -- Pods that must stay, a number or a percentage. Excludes `maxUnavailable`.
  minAvailable: null
  # -- Pods that may be gone, a number or a percentage; 1 if neither is set.
  maxUnavailable: null
  # -- `AlwaysAllow` lets a drain take pods that are not ready anyway; `IfHealthyBudget` does not.
  unhealthyPodEvictionPolicy: AlwaysAllow
# -- Requests and limits. The program takes 38 % of a memory limit of up to 320Mi as Java heap, and 55 % of a larger one; docs/reference/performance.md says what is enough for how many resources.
# @default -- 50m CPU and 192Mi requested, memory limited to 320Mi
resources:
  requests:
    cpu: 50m
    memory: 192Mi
  limits:
    memory: 320Mi
# -- Security context of the pod; the default meets the restricted Pod Security Standard.
# @default -- user and group 65532, no root, seccomp profile RuntimeDefault
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 65532
  runAsGroup: 65532
  seccompProfile:
    type: RuntimeDefault
# -- Security context of the container; the default meets the restricted Pod Security Standard.
# @default -- no privilege escalation, read-only root file system, no capabilities
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]
# -- `false` gives the pod a user namespace of its own, where the cluster can.
hostUsers: null
# -- RuntimeClass of the pod.
runtimeClassName: ""
# -- PriorityClass of the pod.
priorityClassName: ""
# -- Labels of the nodes that may run the pods.
nodeSelector: {}
# -- Taints that the pods tolerate.
tolerations: []
# -- Affinity of the pods.
affinity: {}
# -- How the pods spread over the cluster. An item without `labelSelector` gets the operator's own.
topologySpreadConstraints: []
# -- Resolver options of the pod.
dnsConfig: {}

# @section -- Rights

rbac:
  # -- Make the roles and bindings of the operator. Without them you grant the rules of
  # `docs/reference/rbac.md` yourself.
  create: true
  # -- Let the operator list and watch Secrets. `false` is the strict mode: it may only get a Secret of
  # which it knows the name. A Secret that was edited, deleted or brought is then noticed at the next
  # `resync` and no longer at once.
  watchSecrets: true
  # -- Let the cluster's own `view`, `edit` and `admin` roles include NatsTokenAuth. Makes two
  # ClusterRoles.
  aggregateRoles: true
  # -- Let controllers of the Service Binding specification read NatsTokenAuth. Makes a ClusterRole.
  serviceBindings: true
admissionPolicy:
  # -- Make a ValidatingAdmissionPolicy: who lets a NatsTokenAuth name a Secret needs the right to read
  # it, and who lets it name a StatefulSet the right to patch that. For the watched namespaces, from
  # Kubernetes 1.30 on. `docs/reference/rbac.md` says what it guards.
  enabled: true
serviceAccount:
  # -- Make the service account.
  create: true
  # -- Its name. If empty: named like the release. Where none is made it must be named: `default` would
  # give all rights of the operator to every pod of the namespace that names no account.
  name: ""
  # -- Annotations of the service account.
  annotations: {}
  # -- Labels of the service account.
  labels: {}

# @section -- Network

networkPolicy:
  # -- Let nobody connect to the operator but scrapers of its metrics, and the node that it runs on, with
  # the kubelet's probes: Kubernetes lets a pod's own node in anyway. Needs a network plugin that
  # enforces policies.
  enabled: true
  # -- Peers that may read `/metrics`, as in `from` of a NetworkPolicy. If empty: every pod where
  # `serviceMonitor`, `podMonitor` or `metrics.service` is enabled, otherwise nobody.
  metricsFrom: []
  # -- Further rules for incoming connections.
  extraIngress: []
  # -- Limit also where the operator may connect to: the API server, NATS servers and DNS.
  limitEgress: false
  # -- With `limitEgress`: ports of the Kubernetes API server, at any address, since a policy cannot name
  # it otherwise. Some clusters have it at 8443 or 16443.
  apiServerPorts: [443, 6443]
  # -- With `limitEgress`: further rules for outgoing connections, such as to servers of `spec.serverRef`
  # on other ports than 4222 and 8222.
  extraEgress: []

# @section -- Monitoring

metrics:
  # -- For so many `NatsTokenAuth` at most there are metrics that name them, 17 series each; `0` for none, so that
  # all stand in counts alone. `docs/reference/metrics.md` lists them.
  resources: 500
  service:
    # -- Make a Service for the metrics port. Made anyway when `serviceMonitor` needs it.
    enabled: false
    # -- Port of the Service.
    port: 8080
    # -- Annotations of the Service.
    annotations: {}
    # -- Labels of the Service.
    labels: {}
serviceMonitor:
  # -- Have Prometheus Operator scrape the pods through the Service. Needs its CRDs.
  enabled: false
  # -- Namespace of the ServiceMonitor; that of the release if empty.
  namespace: ""
  # -- Labels by which your Prometheus finds it.
  labels: {}
  # -- Annotations of the ServiceMonitor.
  annotations: {}
  # -- How often, such as `30s`; as your Prometheus does by default if empty.
  interval: ""
  # -- How long a scrape may take; as your Prometheus does by default if empty.
  scrapeTimeout: ""
  # -- Rules applied to the targets.
  relabelings: []
  # -- Rules applied to the samples.
  metricRelabelings: []
podMonitor:
  # -- Have Prometheus Operator scrape the pods directly, instead of a ServiceMonitor. Needs its CRDs.
  enabled: false
  # -- Namespace of the PodMonitor; that of the release if empty.
  namespace: ""
  # -- Labels by which your Prometheus finds it.
  labels: {}
  # -- Annotations of the PodMonitor.
  annotations: {}
  # -- How often, such as `30s`; as your Prometheus does by default if empty.
  interval: ""
  # -- How long a scrape may take; as your Prometheus does by default if empty.
  scrapeTimeout: ""
  # -- Rules applied to the targets.
  relabelings: []
  # -- Rules applied to the samples.
  metricRelabelings: []
prometheusRule:
  # -- Make alerts for Prometheus Operator. Needs its CRDs, and a monitor from above.
  enabled: false
  # -- Namespace of the PrometheusRule; that of the release if empty.
  namespace: ""
  # -- Labels by which your Prometheus finds it.
  labels: {}
  # -- Annotations of the PrometheusRule.
  annotations: {}
  # -- Labels added to each alert.
  alertLabels: {}
  # -- Address under which your people find `docs/alerts.md`, such as
  # `https://docs.example.com/alerts/`. Each alert then has a `runbook_url` that leads to its
  # heading there.
  runbookUrl: ""
  # -- Further rules, in a group of their own.
  extraRules: []
grafanaDashboard:
  # -- Make a ConfigMap with two dashboards, of the operator and of the servers, for the sidecar of Grafana's chart.
  enabled: false
  # -- Namespace of the ConfigMap; that of the release if empty.
  namespace: ""
  # -- Labels by which the sidecar finds it.
  labels:
    grafana_dashboard: "1"
  # -- Annotations of the ConfigMap, such as the sidecar's folder.
  annotations: {}

# @section -- Names and labels

# -- Replaces the chart's name in the names of objects and in labels. Not to be changed later: the
# selector of a Deployment cannot.
nameOverride: ""
# -- Replaces the names of all objects.
fullnameOverride: ""
# -- Labels added to every object but the CRD and `extraObjects`. The selectors do not contain them.
commonLabels: {}
# -- Annotations added to every object but the CRD and `extraObjects`.
commonAnnotations: {}
# -- Annotations added to the Deployment.
deploymentAnnotations: {}
# -- Labels added to the operator's pods.
podLabels: {}
# -- Annotations added to the operator's pods.
podAnnotations: {}
# -- Further objects of yours to install with the release; templates in them are rendered.
extraObjects: []
