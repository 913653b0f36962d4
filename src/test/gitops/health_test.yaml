# The form of Argo CD's own resource_customizations/*/health_test.yaml; the inputs are in
# ../resources/golden/status.
tests:
  - inputPath: changed.yaml
    healthStatus:
      status: Progressing
      message: Waiting for the operator to see the newest spec
  - inputPath: claims-growing.yaml
    healthStatus:
      status: Progressing
      message: Claim data-orders-nats-0 grows to 2Gi
  - inputPath: created.yaml
    healthStatus:
      status: Progressing
      message: Waiting for the operator to see the newest spec
  - inputPath: done.yaml
    healthStatus:
      status: Healthy
      message: All 3 servers are ready
  - inputPath: existing-secret-missing.yaml
    healthStatus:
      status: Degraded
      message: Secret mine does not exist in this namespace
  - inputPath: failing.yaml
    healthStatus:
      status: Degraded
      message: Pod a does not start
  - inputPath: joining.yaml
    healthStatus:
      status: Progressing
      message: 'Pod orders-nats-1: has routes to 1 of 2 other servers. If this persists, check its log, DNS and the NetworkPolicies for port 6222'
  - inputPath: mismatched.yaml
    healthStatus:
      status: Progressing
      message: '3 of 3 servers are ready with the latest configuration; a server failed verification: see the Verified condition'
  - inputPath: open.yaml
    healthStatus:
      status: Degraded
      message: 'Pod a: accepts clients without a token. Delete the pod to restore the generated configuration, then investigate what changed it'
  - inputPath: paused-from-the-start.yaml
    healthStatus:
      status: Suspended
      message: 'spec.paused is true: reconciliation is suspended'
  - inputPath: paused.yaml
    healthStatus:
      status: Suspended
      message: 'spec.paused is true: reconciliation is suspended'
  - inputPath: proving.yaml
    healthStatus:
      status: Progressing
      message: '3 of 3 servers are ready with the latest configuration'
  - inputPath: retrying-from-the-start.yaml
    healthStatus:
      status: Progressing
      message: no answer
  - inputPath: retrying.yaml
    healthStatus:
      status: Progressing
      message: the API server is away
  - inputPath: rotating-finish.yaml
    healthStatus:
      status: Progressing
      message: 'Rotating the token from generation 1 to 2: the remaining servers are switching to the new token'
  - inputPath: rotating-overlap.yaml
    healthStatus:
      status: Healthy
      message: 'Rotating the token from generation 1 to 2: both tokens work until 2026-01-02T04:04:05Z, or until no client uses the previous token'
  - inputPath: rotating-prepare.yaml
    healthStatus:
      status: Progressing
      message: 'Rotating the token from generation 1 to 2: no server has the new token yet'
  - inputPath: rotating-split.yaml
    healthStatus:
      status: Progressing
      message: 'Rotating the token from generation 1 to 2: some servers are switching to the new token while at least half keep the previous token'
  - inputPath: unreachable.yaml
    healthStatus:
      status: Healthy
      message: All 3 servers are ready
  - inputPath: working.yaml
    healthStatus:
      status: Progressing
      message: '1 of 3 servers are ready with the latest configuration'
