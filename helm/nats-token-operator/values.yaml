# The README of this chart is generated from the comments that begin with two dashes.

# -- Condition that a parent chart can use to disable this dependency. This chart ignores it.
enabled: true
global:
  # -- Registry for all images, such as a mirror. Replaces the registry in each repository or is prepended, so
  # `nats` becomes `REGISTRY/nats`.
  imageRegistry: ""
  # -- Pull Secrets to add to `imagePullSecrets`. Each item is a name or `name: NAME`.
  imagePullSecrets: []

# @section -- Watched namespaces

# -- Namespaces to watch, which must exist. Defaults to the release namespace. The chart creates a Role in
# each, plus a leader election Role in the release namespace.
watchNamespaces: []
# -- Watch all namespaces, using a ClusterRole. `watchNamespaces` must be empty.
watchAnyNamespace: false

# @section -- CRDs

crds:
  # -- Install and upgrade both CRDs. Set to `false` if another release or tool manages them.
  enabled: true
  # -- Keep the CRDs when you uninstall the release or disable `crds.enabled`. Deleting the CRDs deletes every
  # NatsTokenAuth and its servers.
  keep: true
  # -- Additional CRD annotations, such as Argo CD sync options.
  annotations: {}

# @section -- Operator

image:
  # -- Overrides the registry in `image.repository`. `global.imageRegistry` takes precedence.
  registry: ""
  # -- Operator image repository, including the registry.
  repository: ghcr.io/natstoken/nats-token-operator
  # -- Operator image tag. Defaults to the chart's `appVersion`.
  tag: ""
  # -- Operator image digest, starting with `sha256:`. Takes precedence over the tag.
  digest: ""
  # -- Image pull policy: `Always`, `IfNotPresent` or `Never`.
  pullPolicy: IfNotPresent
# -- Pull Secrets for the operator image, each as `name: NAME`. For server images, use
# `spec.image.pullSecrets` in the NatsTokenAuth.
imagePullSecrets: []
# -- Default nats-server image repository. The optional digest pins the image for resources that set neither a
# repository nor `spec.version`.
serverImage: nats@sha256:b6c40dcfe5ae9174dcafa9c43f800afb93b8b0ffcde02ac00efc6b66031d9a50 # 2.15.2
# -- Default Prometheus exporter image repository. The optional digest pins the image for resources that use
# the default exporter repository and version.
exporterImage: natsio/prometheus-nats-exporter@sha256:4fbf6dacb84780a45a1c3af9b1080c69451a288d20902deae671b80717bb8f61 # 0.20.1
# -- Interval at which every resource is reconciled, even without changes.
resync: 5m
# -- How long a missing Secret, certificate, StatefulSet or permission is reported as `Reconciling` before it
# becomes `Stalled`. GitOps tools treat `Stalled` as a failure, so allow enough time to issue certificates.
stalledAfter: 1m
# -- Maximum number of concurrent automatic rollouts, such as after an operator upgrade or certificate
# renewal. `0` means no limit. Does not delay spec changes, rotations or revocations.
rollsAtOnce: 5
# -- URL where you publish `docs/troubleshooting.md`, such as `https://docs.example.com/troubleshooting/`. If
# set, `Stalled` Events link to the section for their reason.
troubleshootingUrl: ""
# -- Log level: `ERROR`, `WARN`, `INFO` or `DEBUG`.
logLevel: INFO
# -- Port for `/livez` and `/readyz`. Metrics use a separate port, 8080, so that scrapes cannot delay probes.
probePort: 8081
# -- JVM options, one per item, such as `-Xmx200m`. They override the options in the image.
jvmOptions: []
# -- Additional environment variables. `OPERATOR_*`, `JDK_JAVA_OPTIONS` and `JAVA_TOOL_OPTIONS` are not
# allowed.
extraEnv: []
# -- Additional `envFrom` sources for the operator container.
extraEnvFrom: []
# -- Additional volumes for the operator pod.
extraVolumes: []
# -- Additional volume mounts for the operator container.
extraVolumeMounts: []

# @section -- Pods

# -- Number of operator pods. The elected leader is active, and the others are on standby.
replicaCount: 1
# -- Deployment update strategy. Defaults to a rolling update. `type: Recreate` stops the old pod first, which
# interrupts reconciliation for longer.
strategy: {}
# -- Number of old ReplicaSets to keep for `kubectl rollout undo`.
revisionHistoryLimit: 3
# -- Seconds that an operator pod has to finish reconciling and release its Lease.
terminationGracePeriodSeconds: 30
podDisruptionBudget:
  # -- Create a PodDisruptionBudget for the operator. Useful with 2 or more replicas.
  enabled: false
  # -- Number or percentage of pods that must stay available. Cannot be combined with `maxUnavailable`.
  minAvailable: null
  # -- Number or percentage of pods that may be unavailable. Defaults to 1 if `minAvailable` is also unset.
  maxUnavailable: null
  # -- When unready pods can be evicted: `AlwaysAllow`, or `IfHealthyBudget` to require that the budget is
  # met.
  unhealthyPodEvictionPolicy: AlwaysAllow
# -- Operator resource requests and limits. The memory limit determines the Java heap size. For sizing, see
# `docs/reference/performance.md`.
# @default -- 50m CPU and 192Mi requested, memory limited to 320Mi
resources:
  requests:
    cpu: 50m
    memory: 192Mi
  limits:
    memory: 320Mi
# -- Pod security context. The default meets the restricted Pod Security Standard.
# @default -- user and group 65532, non-root, seccomp profile RuntimeDefault
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 65532
  runAsGroup: 65532
  seccompProfile:
    type: RuntimeDefault
# -- Container security context. The default meets the restricted Pod Security Standard.
# @default -- no privilege escalation, read-only root file system, no capabilities
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]
# -- Set to `false` to run the pod in a user namespace, if the cluster supports it.
hostUsers: null
# -- RuntimeClass for the operator pods.
runtimeClassName: ""
# -- PriorityClass for the operator pods.
priorityClassName: ""
# -- Node selector for the operator pods.
nodeSelector: {}
# -- Tolerations for the operator pods.
tolerations: []
# -- Affinity rules for the operator pods.
affinity: {}
# -- Topology spread constraints. `labelSelector` defaults to the operator's pod labels.
topologySpreadConstraints: []
# -- DNS configuration for the operator pods.
dnsConfig: {}

# @section -- RBAC

rbac:
  # -- Create the operator's roles and bindings. If `false`, grant the permissions in `docs/reference/rbac.md`
  # yourself.
  create: true
  # -- Allow the operator to list and watch Secrets. If `false` (strict mode), it reads Secrets only by name.
  # Changes to Secrets, including a revocation, can then go unnoticed until the next `resync`.
  watchSecrets: true
  # -- Create two ClusterRoles that add both custom resources to the built-in `view`, `edit` and `admin`
  # roles.
  aggregateRoles: true
  # -- Create a ClusterRole that allows Service Binding controllers to read both custom resources.
  serviceBindings: true
admissionPolicy:
  # -- Create a ValidatingAdmissionPolicy for the watched namespaces. Users then need `get` permission on
  # Secrets, and `patch` permission on StatefulSets, that they reference in a NatsTokenAuth. Omitted on
  # Kubernetes 1.29. See `docs/reference/rbac.md`.
  enabled: true
serviceAccount:
  # -- Create the operator's service account.
  create: true
  # -- Service account name. Defaults to the Deployment name. Required if `create` is `false`. `default` is
  # not allowed, because other pods would get the operator's permissions.
  name: ""
  # -- Service account annotations.
  annotations: {}
  # -- Service account labels.
  labels: {}

# @section -- Network

networkPolicy:
  # -- Create a NetworkPolicy that limits ingress to metrics scrapers. Kubelet probes are unaffected. Requires
  # a network plugin that enforces policies.
  enabled: true
  # -- NetworkPolicy peers that may scrape `/metrics`. Defaults to all pods if `serviceMonitor`, `podMonitor`
  # or `metrics.service` is enabled, and to none otherwise.
  metricsFrom: []
  # -- Additional ingress rules.
  extraIngress: []
  # -- Limit egress to the API server ports, NATS (4222 and 8222) and DNS (53, and 5353 for OpenShift).
  limitEgress: false
  # -- API server ports that `limitEgress` allows. They are open to any address, because a NetworkPolicy
  # cannot select the API server. Some clusters use 8443 or 16443.
  apiServerPorts: [443, 6443]
  # -- Additional egress rules for `limitEgress`, such as for a proxy or for attached servers on nonstandard
  # ports.
  extraEgress: []

# @section -- Monitoring

metrics:
  # -- Maximum number of NatsTokenAuth resources with per-resource metrics, at up to 17 series each. `0`
  # exports only totals. See `docs/reference/metrics.md`.
  resources: 500
  service:
    # -- Create a Service for the metrics port. Implied by `serviceMonitor.enabled`.
    enabled: false
    # -- Metrics Service port.
    port: 8080
    # -- Metrics Service annotations.
    annotations: {}
    # -- Metrics Service labels.
    labels: {}
serviceMonitor:
  # -- Create a ServiceMonitor for the operator. Requires the Prometheus Operator CRDs.
  enabled: false
  # -- ServiceMonitor namespace. Defaults to the release namespace.
  namespace: ""
  # -- ServiceMonitor labels that your Prometheus selects.
  labels: {}
  # -- ServiceMonitor annotations.
  annotations: {}
  # -- Scrape interval, such as `30s`. Defaults to the Prometheus setting.
  interval: ""
  # -- Scrape timeout. Defaults to the Prometheus setting.
  scrapeTimeout: ""
  # -- Relabeling rules for targets.
  relabelings: []
  # -- Relabeling rules for samples.
  metricRelabelings: []
podMonitor:
  # -- Create a PodMonitor instead of a ServiceMonitor. Requires the Prometheus Operator CRDs.
  enabled: false
  # -- PodMonitor namespace. Defaults to the release namespace.
  namespace: ""
  # -- PodMonitor labels that your Prometheus selects.
  labels: {}
  # -- PodMonitor annotations.
  annotations: {}
  # -- Scrape interval, such as `30s`. Defaults to the Prometheus setting.
  interval: ""
  # -- Scrape timeout. Defaults to the Prometheus setting.
  scrapeTimeout: ""
  # -- Relabeling rules for targets.
  relabelings: []
  # -- Relabeling rules for samples.
  metricRelabelings: []
prometheusRule:
  # -- Create a PrometheusRule with the alerts in `docs/alerts.md`. Requires the Prometheus Operator CRDs.
  # Also enable `serviceMonitor` or `podMonitor`.
  enabled: false
  # -- PrometheusRule namespace. Defaults to the release namespace.
  namespace: ""
  # -- PrometheusRule labels that your Prometheus selects.
  labels: {}
  # -- PrometheusRule annotations.
  annotations: {}
  # -- Labels added to each alert.
  alertLabels: {}
  # -- URL where you publish `docs/alerts.md`, such as `https://docs.example.com/alerts/`. If set, each alert
  # has a `runbook_url` that links to its section.
  runbookUrl: ""
  # -- Additional rules, placed in a separate group.
  extraRules: []
grafanaDashboard:
  # -- Create a ConfigMap with operator and server dashboards for the Grafana sidecar.
  enabled: false
  # -- ConfigMap namespace. Defaults to the release namespace.
  namespace: ""
  # -- ConfigMap labels that the Grafana sidecar selects.
  labels:
    grafana_dashboard: "1"
  # -- ConfigMap annotations, such as the dashboard folder.
  annotations: {}

# @section -- Names and labels

# -- Overrides the chart name in object names and labels. Do not change it after installation: the Deployment
# selector is immutable.
nameOverride: ""
# -- Overrides the base name of the release's objects.
fullnameOverride: ""
# -- Labels added to all objects except CRDs and `extraObjects`. Not used in selectors.
commonLabels: {}
# -- Annotations added to all objects except CRDs and `extraObjects`.
commonAnnotations: {}
# -- Annotations added to the Deployment.
deploymentAnnotations: {}
# -- Labels added to the operator pods.
podLabels: {}
# -- Annotations added to the operator pods.
podAnnotations: {}
# -- Additional objects to install with the release. They are rendered as Helm templates.
extraObjects: []
