apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "nats-token-operator.metadata" (dict "root" . "name" (include "nats-token-operator.fullname" .) "namespace" .Release.Namespace "annotations" .Values.deploymentAnnotations) | nindent 2 }}
spec:
  replicas: {{ .Values.replicaCount }}
  revisionHistoryLimit: {{ .Values.revisionHistoryLimit }}
  # Explicit, because Helm cannot remove server-defaulted fields when switching to Recreate.
  strategy:
    {{- $rolling := dict "type" "RollingUpdate" "rollingUpdate" (dict "maxSurge" "25%" "maxUnavailable" "25%") }}
    {{- eq (.Values.strategy.type | default "") "Recreate" | ternary .Values.strategy (mergeOverwrite $rolling (deepCopy .Values.strategy)) | toYaml | nindent 4 }}
  selector:
    matchLabels:
      {{- include "nats-token-operator.selectorLabels" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- merge (dict) .Values.podLabels (include "nats-token-operator.labels" . | fromYaml) | toYaml | nindent 8 }}
      {{- with merge (dict) .Values.podAnnotations .Values.commonAnnotations }}
      annotations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      serviceAccountName: {{ include "nats-token-operator.serviceAccountName" . | quote }}
      automountServiceAccountToken: true
      enableServiceLinks: false
      terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds }}
      {{- with .Values.podSecurityContext }}
      securityContext:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- include "nats-token-operator.imagePullSecrets" . | indent 6 }}
      {{- if not (kindIs "invalid" .Values.hostUsers) }}
      hostUsers: {{ .Values.hostUsers }}
      {{- end }}
      {{- with .Values.runtimeClassName }}
      runtimeClassName: {{ . | quote }}
      {{- end }}
      {{- with .Values.dnsConfig }}
      dnsConfig:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ . | quote }}
      {{- end }}
      {{- with .Values.nodeSelector }}
      nodeSelector:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.affinity }}
      affinity:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.topologySpreadConstraints }}
      topologySpreadConstraints:
        {{- range . }}
        {{- $own := dict "labelSelector" (dict "matchLabels" (include "nats-token-operator.selectorLabels" $ | fromYaml)) }}
        - {{- (hasKey . "labelSelector") | ternary . (merge (dict) . $own) | toYaml | nindent 10 }}
        {{- end }}
      {{- end }}
      {{- with .Values.extraVolumes }}
      volumes:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
        - name: operator
          image: {{ include "nats-token-operator.image" . | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          {{- with .Values.jvmOptions }}
          # These follow the image's JVM options, so they take precedence.
          args:
            {{- toYaml . | nindent 12 }}
            - -jar
            - /operator/nats-token-operator.jar
          {{- end }}
          env:
            - name: OPERATOR_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: OPERATOR_POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            {{- with include "nats-token-operator.watchNamespaces" . }}
            - name: OPERATOR_WATCH_NAMESPACES
              value: {{ . | quote }}
            {{- end }}
            # Required even with one replica: two pods run during a rolling update.
            - name: OPERATOR_LEADER_ELECTION
              value: "true"
            - name: OPERATOR_LEASE_NAME
              value: {{ include "nats-token-operator.fullname" . | quote }}
            - name: OPERATOR_RESYNC
              value: {{ .Values.resync | quote }}
            - name: OPERATOR_STALLED_AFTER
              value: {{ .Values.stalledAfter | quote }}
            - name: OPERATOR_ROLLS_AT_ONCE
              value: {{ .Values.rollsAtOnce | int | quote }}
            {{- with .Values.troubleshootingUrl }}
            - name: OPERATOR_TROUBLESHOOTING_URL
              value: {{ . | quote }}
            {{- end }}
            {{- if include "nats-token-operator.policyOmitted" . }}
            - name: OPERATOR_ADMISSION_POLICY
              value: {{ include "nats-token-operator.clusterName" . | quote }}
            {{- end }}
            - name: OPERATOR_PROBE_PORT
              value: {{ .Values.probePort | quote }}
            - name: OPERATOR_LOG_LEVEL
              value: {{ .Values.logLevel | quote }}
            - name: OPERATOR_POD_LABELS
              value: {{ printf "app.kubernetes.io/name=%s,app.kubernetes.io/instance=%s" (include "nats-token-operator.name" .) .Release.Name | quote }}
            - name: OPERATOR_SERVER_IMAGE
              value: {{ include "nats-token-operator.defaultImage" (dict "root" . "repository" .Values.serverImage) | quote }}
            - name: OPERATOR_EXPORTER_IMAGE
              value: {{ include "nats-token-operator.defaultImage" (dict "root" . "repository" .Values.exporterImage) | quote }}
            - name: OPERATOR_WATCH_SECRETS
              value: {{ .Values.rbac.watchSecrets | quote }}
            - name: OPERATOR_RESOURCE_METRICS
              value: {{ .Values.metrics.resources | int | quote }}
            {{- with .Values.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          {{- with .Values.extraEnvFrom }}
          envFrom:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          ports:
            - name: http
              containerPort: 8080
              protocol: TCP
            - name: probes
              containerPort: {{ .Values.probePort }}
              protocol: TCP
          startupProbe:
            httpGet:
              path: /livez
              port: probes
            periodSeconds: 1
            timeoutSeconds: 5
            failureThreshold: 180
          livenessProbe:
            httpGet:
              path: /livez
              port: probes
            periodSeconds: 20
            timeoutSeconds: 5
          readinessProbe:
            httpGet:
              path: /readyz
              port: probes
            periodSeconds: 5
            timeoutSeconds: 5
          {{- with .Values.resources }}
          resources:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          {{- with .Values.securityContext }}
          securityContext:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          {{- with .Values.extraVolumeMounts }}
          volumeMounts:
            {{- toYaml . | nindent 12 }}
          {{- end }}
