# Merge into the argocd-cm ConfigMap to add a health check and a rotation action for NatsTokenAuth.
# Argo CD itself reports a terminating resource as Progressing.
apiVersion: v1
kind: ConfigMap
metadata:
  name: argocd-cm
  namespace: argocd
  labels:
    app.kubernetes.io/name: argocd-cm
    app.kubernetes.io/part-of: argocd
data:
  resource.customizations.health.natstoken.dev_NatsTokenAuth: |
    local status = obj.status or {}
    if status.observedGeneration ~= obj.metadata.generation then
      return {status = "Progressing", message = "Waiting for the operator to see the newest spec"}
    end
    local found = {}
    for _, condition in ipairs(status.conditions or {}) do
      if condition.status == "True" then
        found[condition.type] = condition.message
      elseif condition.type == "Ready" then
        found.NotReady = condition.message
      end
    end
    if found.Paused then
      return {status = "Suspended", message = found.Paused}
    elseif found.Stalled then
      return {status = "Degraded", message = found.Stalled}
    elseif found.Reconciling then
      return {status = "Progressing", message = found.Reconciling}
    elseif found.Ready then
      return {status = "Healthy", message = found.Ready}
    end
    return {status = "Progressing", message = found.NotReady or "Waiting for the operator"}

  resource.customizations.actions.natstoken.dev_NatsTokenAuth: |
    discovery.lua: |
      local token = (obj.spec or {}).token or {}
      -- The operator cannot rotate a user-provided token.
      return {rotate = {
        displayName = "Rotate the token",
        iconClass = "fa fa-fw fa-key",
        disabled = token.existingSecret ~= nil
      }}
    definitions:
      - name: rotate
        action.lua: |
          local os = require("os")
          obj.metadata.annotations = obj.metadata.annotations or {}
          obj.metadata.annotations["natstoken.dev/rotate"] = os.date("!%Y-%m-%dT%XZ")
          return obj
