{{/* Checks combinations of values. Renders no object. */}}
{{- with .Values }}
{{- if and .watchAnyNamespace .watchNamespaces }}
{{- fail "watchAnyNamespace and watchNamespaces are mutually exclusive: set only one" }}
{{- end }}
{{- if and .serviceMonitor.enabled .podMonitor.enabled }}
{{- fail "serviceMonitor and podMonitor would both scrape every pod: enable only one" }}
{{- end }}
{{- if and (not (kindIs "invalid" .podDisruptionBudget.minAvailable)) (not (kindIs "invalid" .podDisruptionBudget.maxUnavailable)) }}
{{- fail "podDisruptionBudget.minAvailable and podDisruptionBudget.maxUnavailable are mutually exclusive: set only one" }}
{{- end }}
{{- if and (not .serviceAccount.create) (not .serviceAccount.name) }}
{{- fail "serviceAccount.name is required when serviceAccount.create is false: set it to a dedicated service account" }}
{{- end }}
{{- if eq .serviceAccount.name "default" }}
{{- fail "serviceAccount.name must not be default: other pods in the namespace would get the operator's permissions. Use a dedicated service account" }}
{{- end }}
{{- $own := list "app.kubernetes.io/name" "app.kubernetes.io/instance" "app.kubernetes.io/version" "app.kubernetes.io/component" "app.kubernetes.io/part-of" "app.kubernetes.io/managed-by" "helm.sh/chart" }}
{{- range $where, $labels := dict "commonLabels" .commonLabels "podLabels" .podLabels "metrics.service.labels" .metrics.service.labels }}
{{- range $key, $ := $labels }}
{{- if has $key $own }}
{{- fail (printf "%s must not contain %s: the chart sets it, and selectors rely on it" $where $key) }}
{{- end }}
{{- end }}
{{- end }}
{{- $taken := list }}
{{- range .extraEnv }}
{{- if has .name (list "JDK_JAVA_OPTIONS" "JAVA_TOOL_OPTIONS") }}
{{- fail (printf "extraEnv must not contain %s: the image's JVM options would override it. Use jvmOptions instead" .name) }}
{{- end }}
{{- if hasPrefix "OPERATOR_" .name }}
{{- fail (printf "extraEnv must not contain %s: the OPERATOR_ prefix is reserved. Use the corresponding chart value" .name) }}
{{- end }}
{{- if has .name $taken }}
{{- fail (printf "extraEnv contains %s more than once: remove the duplicate" .name) }}
{{- end }}
{{- $taken = append $taken .name }}
{{- end }}
{{- end }}
{{- $fullname := include "nats-token-operator.fullname" . }}
{{- if not (regexMatch "^[a-z]([-a-z0-9]*[a-z0-9])?$" $fullname) }}
{{- fail (printf "%s is not a valid Service name prefix: set fullnameOverride to a name that starts with a letter and contains only lowercase letters, digits and hyphens" $fullname) }}
{{- end }}
