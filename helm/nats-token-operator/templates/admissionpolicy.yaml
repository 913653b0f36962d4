{{/*
Who writes a NatsTokenAuth must not learn through it what they may not read, nor have Pods replaced that
they may not touch. Only what is newly named is asked about: what was there before stays as it is, so
that a resource can be labelled, scaled and applied again by anybody who may write it.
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
      message: spec.{{ $field }} names a Secret that whoever writes this must be allowed to get
      messageExpression: >-
        "spec.{{ $field }} names the Secret " + variables.{{ $variable }} + ": " + request.userInfo.username +
        " needs the right to get it in " + request.namespace + ", since what is in it is used in their name"
    {{- end }}
    - expression: >-
        variables.pullSecrets.all(s, s.name in variables.pullSecretsBefore ||
        variables.secrets.name(s.name).check("get").allowed())
      reason: Forbidden
      message: spec.image.pullSecrets names a Secret that whoever writes this must be allowed to get
      messageExpression: >-
        "spec.image.pullSecrets names the Secrets " +
        variables.pullSecrets.filter(s, !(s.name in variables.pullSecretsBefore)).map(s, s.name).join(", ") +
        ": for each, " + request.userInfo.username + " needs the right to get it in " + request.namespace +
        ", since what is in it is used in their name"
    - expression: >-
        variables.set == "" || variables.set == variables.setBefore ||
        authorizer.group("apps").resource("statefulsets").namespace(request.namespace).name(variables.set).check("patch").allowed()
      reason: Forbidden
      message: spec.serverRef.name names a StatefulSet that whoever writes this must be allowed to patch
      messageExpression: >-
        "spec.serverRef.name names the StatefulSet " + variables.set + ": " + request.userInfo.username +
        " needs the right to patch it in " + request.namespace + ", since a new token replaces its Pods"
    - expression: >-
        (variables.allowed.all(n, n in variables.allowedBefore) &&
        (variables.selector.size() == 0 || variables.selector == variables.selectorBefore)) ||
        variables.secrets.name(object.metadata.name + "-nats-token").check("get").allowed()
      reason: Forbidden
      message: spec.allowedNamespaces gives away a token that whoever writes this must be allowed to get
      messageExpression: >-
        "spec.allowedNamespaces gives away what is in the Secret " + object.metadata.name + "-nats-token: " +
        request.userInfo.username + " needs the right to get it in " + request.namespace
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
