{{- with .Values.networkPolicy }}
{{- if .enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "nats-token-operator.metadata" (dict "root" $ "name" (include "nats-token-operator.fullname" $) "namespace" $.Release.Namespace) | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "nats-token-operator.selectorLabels" $ | nindent 6 }}
  policyTypes: [Ingress{{ if .limitEgress }}, Egress{{ end }}]
  {{- $scraped := or $.Values.serviceMonitor.enabled $.Values.podMonitor.enabled $.Values.metrics.service.enabled }}
  {{- $scrapers := .metricsFrom | default ($scraped | ternary (list (dict "namespaceSelector" dict)) list) }}
  {{- if or $scrapers .extraIngress }}
  # Probes need no rule: Kubernetes always allows traffic from the pod's node.
  ingress:
    {{- with $scrapers }}
    - ports:
        - port: http
          protocol: TCP
      from:
        {{- toYaml . | nindent 8 }}
    {{- end }}
    {{- with .extraIngress }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- end }}
  {{- if .limitEgress }}
  egress:
    # The API server.
    - ports:
        {{- range .apiServerPorts }}
        - port: {{ . }}
          protocol: TCP
        {{- end }}
    # NATS client and monitoring ports. There is no pod selector, because attached servers can have any labels.
    - to:
        - namespaceSelector:
            {{- if $.Values.watchAnyNamespace }} {}
            {{- else }}
            matchExpressions:
              - key: kubernetes.io/metadata.name
                operator: In
                values:
                  {{- splitList "," (include "nats-token-operator.watchNamespaces" $) | toYaml | nindent 18 }}
            {{- end }}
      ports:
        - port: 4222
          protocol: TCP
        - port: 8222
          protocol: TCP
    # DNS. Policies match the pod's port, which is 5353 on OpenShift.
    - ports:
        {{- range list 53 5353 }}
        - port: {{ . }}
          protocol: UDP
        - port: {{ . }}
          protocol: TCP
        {{- end }}
    {{- with .extraEgress }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}
