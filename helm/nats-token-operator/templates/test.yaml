{{- $test := printf "%s-test" (include "nats-token-operator.fullname" .) }}
{{- $labels := merge (dict "app.kubernetes.io/name" $test "app.kubernetes.io/component" "test") (include "nats-token-operator.labels" . | fromYaml) }}
{{- $selector := include "nats-token-operator.selectorLabels" . }}
{{- $gone := "before-hook-creation,hook-succeeded" }}
# helm test checks that the operator is ready and that the API server serves the custom resources.
# Helm deletes these objects when the test succeeds.
apiVersion: v1
kind: Service
metadata:
  name: {{ $test | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- toYaml $labels | nindent 4 }}
  annotations:
    {{- merge (dict "helm.sh/hook" "test" "helm.sh/hook-weight" "-1" "helm.sh/hook-delete-policy" $gone) .Values.commonAnnotations | toYaml | nindent 4 }}
spec:
  selector:
    {{- $selector | nindent 4 }}
  ports:
    - name: probes
      port: {{ .Values.probePort }}
      targetPort: probes
      protocol: TCP
{{- /* On its own, this policy would isolate the operator and block scrapes. */}}
{{- if .Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $test | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- toYaml $labels | nindent 4 }}
  annotations:
    {{- merge (dict "helm.sh/hook" "test" "helm.sh/hook-weight" "-1" "helm.sh/hook-delete-policy" $gone) .Values.commonAnnotations | toYaml | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- $selector | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports:
        - port: probes
          protocol: TCP
      from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: {{ $test | quote }}
              app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}
---
apiVersion: v1
kind: Pod
metadata:
  name: {{ $test | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- merge (dict) .Values.podLabels $labels | toYaml | nindent 4 }}
  annotations:
    {{- merge (dict "helm.sh/hook" "test" "helm.sh/hook-delete-policy" $gone) .Values.podAnnotations .Values.commonAnnotations | toYaml | nindent 4 }}
spec:
  # API discovery needs a service account token, but no permissions.
  automountServiceAccountToken: true
  enableServiceLinks: false
  restartPolicy: Never
  activeDeadlineSeconds: 120
  {{- with .Values.podSecurityContext }}
  securityContext:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- include "nats-token-operator.imagePullSecrets" . | indent 2 }}
  {{- if not (kindIs "invalid" .Values.hostUsers) }}
  hostUsers: {{ .Values.hostUsers }}
  {{- end }}
  {{- with .Values.runtimeClassName }}
  runtimeClassName: {{ . | quote }}
  {{- end }}
  {{- with .Values.dnsConfig }}
  dnsConfig:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- with .Values.nodeSelector }}
  nodeSelector:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- with .Values.tolerations }}
  tolerations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  containers:
    - name: test
      image: {{ include "nats-token-operator.image" . | quote }}
      imagePullPolicy: {{ .Values.image.pullPolicy }}
      command:
        - /java/bin/java
        - -cp
        - /operator/nats-token-operator.jar
        - dev.natstoken.operator.InstallationCheck
        # The short Service name would resolve to this pod, which has the same name.
        - {{ printf "http://%s.%s.svc:%v/readyz" $test .Release.Namespace .Values.probePort | quote }}
      {{- with .Values.resources }}
      resources:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.securityContext }}
      securityContext:
        {{- toYaml . | nindent 8 }}
      {{- end }}
