{{/* Lets the operator warn when the cluster supports the omitted admission policy but does not have it. */}}
{{- if and .Values.rbac.create (include "nats-token-operator.policyOmitted" .) }}
{{- $policy := include "nats-token-operator.clusterName" . }}
{{- $name := printf "%s-policy-check" $policy }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  {{- include "nats-token-operator.metadata" (dict "root" . "name" $name) | nindent 2 }}
rules:
  - apiGroups: [admissionregistration.k8s.io]
    resources: [validatingadmissionpolicybindings]
    resourceNames: [{{ $policy | quote }}]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  {{- include "nats-token-operator.metadata" (dict "root" . "name" $name) | nindent 2 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ $name | quote }}
subjects:
  {{- include "nats-token-operator.subjects" . | nindent 2 }}
{{- end }}
