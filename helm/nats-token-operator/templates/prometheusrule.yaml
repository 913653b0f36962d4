{{- with .Values.prometheusRule }}
{{- if .enabled }}
{{- $rule := . }}
{{- $fullname := include "nats-token-operator.fullname" $ }}
{{- $namespace := $.Release.Namespace }}
{{- $operator := printf "%s/%s" $namespace $fullname }}
{{- $each := gt (int $.Values.metrics.resources) 0 }}
{{- $who := ternary "NatsTokenAuth {{ $labels.resource_namespace }}/{{ $labels.resource }}" (printf "A NatsTokenAuth of operator %s ({{ $value }} affected)" $operator) $each }}
{{- $alerts := $.Files.Get "files/alerts.yaml" | replace "$PODS" (printf "namespace=%q,pod=~\"%s-.*\"" $namespace $fullname) | replace "$OPERATOR" $operator | replace "$NAMESPACE" $namespace | replace "$WHO" $who | fromYamlArray }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  {{- include "nats-token-operator.metadata" (dict "root" $ "name" $fullname "namespace" (.namespace | default $namespace) "labels" .labels "annotations" .annotations) | nindent 2 }}
spec:
  groups:
    - name: {{ $namespace }}.{{ $fullname }}
      rules:
        {{- range $alerts }}
        {{- $resource := eq .of "resource" }}
        {{- if or $each (not $resource) .counted }}
        {{- $labels := dict "severity" .severity }}
        {{- if and $resource $each }}
        {{- $labels = merge $labels (dict "namespace" "{{ $labels.resource_namespace }}") }}
        {{- else if ne .of "servers" }}
        {{- $labels = merge $labels (dict "namespace" $namespace) }}
        {{- end }}
        - alert: {{ .alert }}
          expr: {{ ternary .expr .counted (or $each (not $resource)) | quote }}
          for: {{ .for }}
          labels:
            {{- merge $labels $rule.alertLabels | toYaml | nindent 12 }}
          annotations:
            {{- if $rule.runbookUrl }}
            runbook_url: {{ printf "%s#%s" $rule.runbookUrl (lower .alert) | quote }}
            {{- end }}
            summary: {{ .summary | quote }}
            description: {{ .description | quote }}
        {{- end }}
        {{- end }}
    {{- with .extraRules }}
    - name: {{ $namespace }}.{{ $fullname }}.extra
      rules:
        {{- toYaml . | nindent 8 }}
    {{- end }}
{{- end }}
{{- end }}
