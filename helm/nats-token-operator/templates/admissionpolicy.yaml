{{/*
Stops users from borrowing the operator's permissions to read a Secret or restart a StatefulSet.
Only new references are checked, so labeling, scaling and reapplying need no extra permission.
*/}}
{{- if and .Values.admissionPolicy.enabled (not (include "nats-token-operator.policyOmitted" .)) }}
{{- $name := include "nats-token-operator.clusterName" . }}
{{- $secrets := dict "token.existingSecret.name" "token" "tls.secretName" "certificate" "tls.routes.secretName" "routes" "serverRef.caSecretName" "authority" }}
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  {{- include "nats-token-operator.metadata" (dict "root" . "name" $name) | nindent 2 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    resourceRules:
      - apiGroups: [natstoken.dev]
        apiVersions: ["*"]
        resources: [natstokenauths]
        operations: [CREATE, UPDATE]
        scope: Namespaced
  variables:
    - name: secretsBefore
      expression: >-
        oldObject == null ? [] : [
        {{- range $i, $field := keys $secrets | sortAlpha }}
        {{- if $i }},{{ end }}
        oldObject.?spec.?{{ $field | replace "." ".?" }}.orValue("")
        {{- end }}]
    - name: pullSecrets
      expression: object.?spec.?image.?pullSecrets.orValue([])
    - name: pullSecretsBefore
      expression: 'oldObject == null ? [] : oldObject.?spec.?image.?pullSecrets.orValue([]).map(s, s.name)'
    - name: setBefore
      expression: 'oldObject == null ? "" : oldObject.?spec.?serverRef.?name.orValue("")'
    - name: secrets
      expression: authorizer.group("").resource("secrets").namespace(request.namespace)
    {{- range $field, $variable := $secrets }}
    - name: {{ $variable }}
      expression: object.?spec.?{{ $field | replace "." ".?" }}.orValue("")
    {{- end }}
    - name: allowed
      expression: object.?spec.?allowedNamespaces.?names.orValue([])
    - name: allowedBefore
      expression: 'oldObject == null ? [] : oldObject.?spec.?allowedNamespaces.?names.orValue([])'
    - name: selector
      expression: object.?spec.?allowedNamespaces.?selector.?matchLabels.orValue({})
    - name: selectorBefore
      expression: 'oldObject == null ? {} : oldObject.?spec.?allowedNamespaces.?selector.?matchLabels.orValue({})'
    - name: set
      expression: object.?spec.?serverRef.?name.orValue("")
  validations:
    {{- range $field, $variable := $secrets }}
    - expression: >-
        variables.{{ $variable }} == "" || variables.{{ $variable }} in variables.secretsBefore ||
        variables.secrets.name(variables.{{ $variable }}).check("get").allowed()
      reason: Forbidden
      message: spec.{{ $field }} references a Secret that you do not have permission to get
      messageExpression: >-
        "spec.{{ $field }} references Secret " + variables.{{ $variable }} + ": " + request.userInfo.username +
        " needs permission to get it in namespace " + request.namespace
    {{- end }}
    {{- /*
    One validation per list index, up to the CRD's maxItems. An authorization check costs 350,000;
    the CEL limit is 1,000,000 per expression and 10,000,000 per policy.
    */}}
    {{- range $i := until 8 }}
    - expression: >-
        variables.pullSecrets.size() <= {{ $i }} || variables.pullSecrets[{{ $i }}].name in variables.pullSecretsBefore ||
        variables.secrets.name(variables.pullSecrets[{{ $i }}].name).check("get").allowed()
      reason: Forbidden
      message: spec.image.pullSecrets references a Secret that you do not have permission to get
      messageExpression: >-
        "spec.image.pullSecrets references Secret " + variables.pullSecrets[{{ $i }}].name + ": " +
        request.userInfo.username + " needs permission to get it in namespace " + request.namespace
    {{- end }}
    - expression: >-
        variables.set == "" || variables.set == variables.setBefore ||
        authorizer.group("apps").resource("statefulsets").namespace(request.namespace).name(variables.set).check("patch").allowed()
      reason: Forbidden
      message: spec.serverRef.name references a StatefulSet that you do not have permission to patch
      messageExpression: >-
        "spec.serverRef.name references StatefulSet " + variables.set + ": " + request.userInfo.username +
        " needs permission to patch it in namespace " + request.namespace + ", because token changes restart its pods"
    - expression: >-
        (variables.allowed.all(n, n in variables.allowedBefore) &&
        (variables.selector.size() == 0 || variables.selector == variables.selectorBefore)) ||
        variables.secrets.name(object.metadata.name + "-nats-token").check("get").allowed()
      reason: Forbidden
      message: spec.allowedNamespaces shares a token Secret that you do not have permission to get
      messageExpression: >-
        "spec.allowedNamespaces shares Secret " + object.metadata.name + "-nats-token: " +
        request.userInfo.username + " needs permission to get it in namespace " + request.namespace
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  {{- include "nats-token-operator.metadata" (dict "root" . "name" $name) | nindent 2 }}
spec:
  policyName: {{ $name | quote }}
  validationActions: [Deny]
  {{- with include "nats-token-operator.watchNamespaces" . }}
  matchResources:
    namespaceSelector:
      matchExpressions:
        - key: kubernetes.io/metadata.name
          operator: In
          values:
            {{- splitList "," . | toYaml | nindent 12 }}
  {{- end }}
{{- end }}
