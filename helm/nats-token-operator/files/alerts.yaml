# Input for templates/prometheusrule.yaml, which substitutes the operator's pod labels (PODS), its namespace and
# name (OPERATOR), its namespace (NAMESPACE) and the affected resource (WHO).
# With metrics.resources set to 0, `counted` replaces `expr`; resource alerts without `counted` are omitted.
# Each alert needs a runbook in docs/alerts.md.
- alert: NatsTokenOperatorDown
  expr: absent(natstoken_operator_leader{$PODS} == 1)
  for: 10m
  severity: critical
  of: operator
  summary: 'Prometheus sees no active pod of operator $OPERATOR.'
  description: >-
    NATS servers keep running, but changes, rotations and revocations are not processed. Check the pods: kubectl
    -n $NAMESPACE get pods
- alert: NatsTokenOperatorBlind
  expr: max by (pod) (natstoken_operator_watch_gap_seconds{$PODS}) > 300
  for: 5m
  severity: warning
  of: operator
  summary: 'Operator $OPERATOR has had a disconnected watch for {{ $value | humanizeDuration }}.'
  description: >-
    The operator may miss changes until the API server watch reconnects. Find the cause in the log: kubectl -n
    $NAMESPACE logs {{ $labels.pod }}
- alert: NatsTokenReconcileErrors
  expr: >-
    sum(increase(operator_sdk_reconciliations_failed_total{$PODS}[15m]))
    / sum(increase(operator_sdk_reconciliations_started_total{$PODS}[15m])) > 0.1
  for: 30m
  severity: warning
  of: operator
  summary: 'More than 10% of reconciliations are failing in operator $OPERATOR.'
  description: >-
    The operator keeps retrying. Check its log in namespace $NAMESPACE for API server errors or missing
    permissions.
- alert: NatsTokenReconcileQueueStuck
  expr: max by (pod) (min_over_time(natstoken_operator_queue_length{$PODS}[15m])) > 0
  for: 15m
  severity: warning
  of: operator
  summary: 'The reconciliation queue of operator $OPERATOR has not emptied for 30 minutes.'
  description: >-
    Slow reconciliations are delaying other resources, usually in the same namespace. Check the latency of the
    API server and admission webhooks.
- alert: NatsTokenOperatorFull
  expr: max by (pod) (natstoken_operator_heap_used_ratio{$PODS}) >= 0.9
  for: 5m
  severity: warning
  of: operator
  summary: 'Operator $OPERATOR is low on memory: {{ $value | humanizePercentage }} of its heap is in use.'
  description: >-
    Existing servers are still managed, but new resources are not provisioned. Increase the Helm value
    resources.limits.memory.
- alert: NatsTokenResourcesUnnamed
  expr: max(natstoken_operator_resources_unnamed{$PODS}) > 0
  for: 30m
  severity: info
  of: resource
  summary: 'Operator $OPERATOR exports no per-resource metrics for {{ $value }} NatsTokenAuth resources.'
  description: >-
    Per-resource alerts do not cover these resources. Increase the Helm value metrics.resources.
- alert: NatsTokenStalled
  expr: max by (resource_namespace, resource) (natstoken_condition{type="Stalled",status="True",$PODS}) > 0
  counted: max(natstoken_operator_conditions{type="Stalled",$PODS}) > 0
  for: 10m
  severity: warning
  of: resource
  summary: '$WHO is stalled and needs manual intervention.'
  description: >-
    Existing servers keep running, but the operator cannot reach the desired state. Read the Stalled condition
    for the cause and the fix.
- alert: NatsTokenFormerTokenAccepted
  expr: >-
    max by (resource_namespace, resource)
    (natstoken_condition{type="FormerTokenAccepted",status="True",$PODS}) > 0
  counted: max(natstoken_operator_conditions{type="FormerTokenAccepted",$PODS}) > 0
  for: 2m
  severity: critical
  of: resource
  summary: '$WHO still accepts a revoked or expired token.'
  description: >-
    Clients can still authenticate with the previous token. Read the FormerTokenAccepted condition for the
    affected servers and the fix.
- alert: NatsTokenRotationStuck
  expr: max by (resource_namespace, resource, phase) (natstoken_rotation_phase{phase!="Overlap",$PODS}) > 0
  counted: max by (phase) (natstoken_operator_rotations{phase!="Overlap",$PODS}) > 0
  for: 30m
  severity: warning
  of: resource
  summary: '$WHO has been in rotation phase {{ $labels.phase }} for 30 minutes.'
  description: >-
    Both tokens may still be valid. Read the Ready condition to find the server that blocks the rotation.
- alert: NatsTokenClientsLeft
  expr: >-
    max by (resource_namespace, resource) (natstoken_former_token_connections{$PODS}) > 0
    and on (resource_namespace, resource)
    max by (resource_namespace, resource) (natstoken_overlap_end_timestamp_seconds{$PODS}) - time() < 300
  for: 1m
  severity: warning
  of: resource
  summary: '$WHO has {{ $value }} clients on the previous token, which expires within 5 minutes.'
  description: >-
    These clients will be disconnected when the overlap ends. Restart them with the new token.
    status.rotation.stragglers lists up to 20.
- alert: NatsTokenOverlapOverdue
  expr: >-
    time() - max by (resource_namespace, resource) (natstoken_overlap_end_timestamp_seconds{$PODS}) > 900
  for: 1m
  severity: critical
  of: resource
  summary: '$WHO should have ended its token overlap {{ $value | humanizeDuration }} ago.'
  description: >-
    Some servers may still accept the previous token. Read the Ready condition to find the server that blocks
    the rotation.
- alert: NatsTokenNotReady
  expr: max by (resource_namespace, resource) (natstoken_condition{type="Ready",status!="True",$PODS}) > 0
  counted: max(natstoken_operator_resources{$PODS}) - max(natstoken_operator_conditions{type="Ready",$PODS}) > 0
  for: 30m
  severity: warning
  of: resource
  summary: '$WHO has not been Ready for 30 minutes.'
  description: >-
    Servers are failing to start, or a rollout is slow. Read the Ready condition for the cause.
- alert: NatsTokenNotVerified
  expr: max by (resource_namespace, resource) (natstoken_condition{type="Verified",status!="True",$PODS}) > 0
  counted: max(natstoken_operator_resources{$PODS}) - max(natstoken_operator_conditions{type="Verified",$PODS}) > 0
  for: 1h
  severity: warning
  of: resource
  summary: '$WHO has not been verified for 1 hour.'
  description: >-
    The operator cannot confirm that the servers accept the token and reject other tokens. Read the Verified
    condition for the cause.
- alert: NatsTokenCertificateExpires
  expr: >-
    max by (resource_namespace, resource) (natstoken_certificate_expiry_timestamp_seconds{$PODS}) - time()
    < 7 * 86400
  for: 1h
  severity: warning
  of: resource
  summary: '$WHO has a TLS certificate that expires in {{ $value | humanizeDuration }}.'
  description: >-
    New TLS connections will fail after it expires. Renew the certificate. If you use cert-manager, check its
    status: kubectl get certificates -A
- alert: NatsTokenRoutesMissing
  expr: max by (resource_namespace, resource) (natstoken_condition{type="Ready",reason="Joining",$PODS}) > 0
  for: 10m
  severity: warning
  of: resource
  summary: '$WHO has had missing routes between servers for 10 minutes.'
  description: >-
    Messages may not reach clients on other servers. Check connectivity between the pods on port 6222, and the
    route certificate.
- alert: NatsTokenStoreFilling
  expr: >-
    max by (namespace, pod) (nats_server_total_message_bytes)
    / max by (namespace, pod) (nats_server_max_storage > 0) > 0.85
  for: 15m
  severity: warning
  of: servers
  summary: 'JetStream storage on {{ $labels.namespace }}/{{ $labels.pod }} is {{ $value | humanizePercentage }} full.'
  description: >-
    Publishing to streams fails when storage is full. Set stream limits, or increase the size in
    spec.jetstream.fileStore.
- alert: NatsTokenSlowConsumers
  expr: sum by (namespace, pod) (increase(nats_varz_slow_consumers[15m])) > 0
  for: 5m
  severity: warning
  of: servers
  summary: 'Server {{ $labels.namespace }}/{{ $labels.pod }} has disconnected slow consumers.'
  description: >-
    Their pending messages are lost unless JetStream stores them. To identify the clients, search the server log
    for "Slow Consumer Detected".
