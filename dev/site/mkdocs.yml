# The documentation as a site; dev/docs builds it. hooks.py adds the pages that are not below docs/.
site_name: NATS token operator
site_description: A Kubernetes operator that deploys NATS servers with token authentication and rotates the token.
docs_dir: ../../docs
site_dir: ../../target/site
theme:
  name: material
  font: false # nothing is loaded from elsewhere
  features:
    - content.code.copy
    - navigation.indexes
    - navigation.sections
    - navigation.tabs
    - navigation.top
    - search.highlight
    - search.share
    - search.suggest
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      primary: teal
      toggle: {icon: material/weather-night, name: Dark}
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      primary: teal
      toggle: {icon: material/weather-sunny, name: Light}
hooks: [hooks.py]
plugins: [search]
extra_javascript: [mermaid.min.js]
extra_css: [site.css]
markdown_extensions:
  - admonition
  - attr_list
  - pymdownx.superfences:
      custom_fences:
        - name: mermaid
          class: mermaid
          format: !!python/name:pymdownx.superfences.fence_code_format
  - pymdownx.highlight
  - tables
  - toc: {permalink: true}
validation:
  nav: {omitted_files: warn, not_found: warn, absolute_links: warn}
  links: {not_found: warn, anchors: warn, absolute_links: warn, unrecognized_links: warn}
nav:
  - Getting started:
      - index.md
      - getting-started/quickstart.md
      - getting-started/installation.md
      - getting-started/concepts.md
  - Tasks:
      - tasks/configure-servers.md
      - tasks/connect-clients.md
      - tasks/cross-namespace-access.md
      - tasks/rotate-tokens.md
      - tasks/revoke-tokens.md
      - tasks/tls.md
      - tasks/jetstream.md
      - tasks/listeners.md
      - tasks/attach-mode.md
      - tasks/migrate-from-chart.md
      - tasks/gitops.md
      - tasks/integrations.md
      - tasks/service-meshes.md
  - Operations:
      - operations/manage-operator.md
      - operations/upgrades.md
      - operations/backup.md
      - operations/monitoring.md
      - alerts.md
      - troubleshooting.md
  - Reference:
      - reference/fields.md
      - reference/conditions.md
      - reference/rotation-phases.md
      - reference/chart.md
      - reference/kubectl-plugin.md
      - reference/metrics.md
      - reference/rbac.md
      - reference/support.md
      - reference/performance.md
      - reference/faults.md
      - reference/comparison.md
      - reference/chart-comparison.md
      - reference/glossary.md
  - Project:
      - project/security.md
      - project/changelog.md
      - project/contributing.md
      - project/architecture.md
      - project/testing.md
      - Design decisions:
          - project/decisions/README.md
          - project/decisions/0001-one-operator-process.md
          - project/decisions/0002-java-25.md
          - project/decisions/0003-no-dependent-resources.md
          - project/decisions/0004-rotation-state-in-the-secret.md
          - project/decisions/0005-overlap-by-partition.md
          - project/decisions/0006-verify-each-pod.md
          - project/decisions/0007-bcrypt-cost-4.md
          - project/decisions/0008-ported-configuration-parser.md
          - project/decisions/0009-no-admission-webhook.md
          - project/decisions/0010-server-side-apply.md
          - project/decisions/0011-no-finalizer.md
          - project/decisions/0012-local-test-cluster.md
          - project/decisions/0013-josdk-and-fabric8-versions.md
          - project/decisions/0014-untrusted-servers.md
          - project/decisions/0015-fair-scheduling-and-probe-port.md
          - project/decisions/0016-admission-policy.md
          - project/decisions/0017-surge-server.md
          - project/decisions/0018-revoke-by-deleting-pods.md
          - project/decisions/0019-namespace-lease.md
          - project/decisions/0020-cross-namespace-access.md
          - project/decisions/0021-limit-concurrent-rollouts.md
          - project/decisions/0022-write-fencing-and-watch-pings.md
          - project/decisions/0023-memory-and-request-limits.md
          - project/decisions/0024-live-reads-before-writes.md
          - project/decisions/0025-api-server-clock.md
          - project/decisions/0026-bounded-caches.md
