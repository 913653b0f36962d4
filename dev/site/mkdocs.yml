# The documentation as a site; dev/docs builds it. hooks.py adds the pages that are not below docs/.
site_name: NATS token operator
site_description: Runs NATS servers that let in the holders of one token and nobody else.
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
  - Start:
      - index.md
      - getting-started/quickstart.md
      - getting-started/installation.md
  - How to:
      - Clients:
          - tasks/connect-clients.md
          - tasks/tls.md
          - tasks/listeners.md
          - tasks/integrations.md
      - The token:
          - tasks/revoke-tokens.md
          - tasks/rotate-tokens.md
          - tasks/cross-namespace-access.md
      - Servers:
          - tasks/jetstream.md
          - tasks/service-meshes.md
          - tasks/gitops.md
          - operations/backup.md
          - tasks/attach-mode.md
          - tasks/migrate-from-chart.md
      - The operator:
          - operations/manage-operator.md
          - operations/monitoring.md
          - reference/kubectl-plugin.md
          - reference/performance.md
          - operations/upgrades.md
  - At night:
      - troubleshooting.md
      - alerts.md
  - Concepts:
      - getting-started/concepts.md
      - reference/comparison.md
      - reference/glossary.md
      - project/security.md
  - Reference:
      - reference/fields.md
      - reference/conditions.md
      - reference/chart.md
      - reference/metrics.md
      - reference/support.md
      - reference/faults.md
      - reference/rbac.md
      - reference/chart-comparison.md
  - Project:
      - project/changelog.md
      - project/contributing.md
      - project/architecture.md
      - project/testing.md
      - Decisions:
          - project/decisions/README.md
          - project/decisions/0001-one-operator-process.md
          - project/decisions/0002-one-java-25.md
          - project/decisions/0003-no-dependents-and-workflow.md
          - project/decisions/0004-state-of-a-rotation-in-the-secret.md
          - project/decisions/0005-two-halves-by-the-partition.md
          - project/decisions/0006-proof-at-each-pod.md
          - project/decisions/0007-bcrypt-cost-4.md
          - project/decisions/0008-port-of-the-configuration-lexer.md
          - project/decisions/0009-no-admission-webhook.md
          - project/decisions/0010-server-side-apply-and-zero-writes.md
          - project/decisions/0011-no-finalizer.md
          - project/decisions/0012-a-kubernetes-built-from-modules.md
          - project/decisions/0013-josdk-and-fabric8-versions.md
          - project/decisions/0014-the-token-goes-to-a-proved-place.md
          - project/decisions/0015-turns-by-namespace-and-a-port-of-its-own.md
          - project/decisions/0016-an-admission-policy-beside-the-schema.md
          - project/decisions/0017-a-second-server-for-a-single-one.md
          - project/decisions/0018-the-operator-deletes-pods.md
          - project/decisions/0019-one-operator-for-a-namespace.md
          - project/decisions/0020-access-by-a-second-kind.md
          - project/decisions/0021-restarts-in-turns.md
          - project/decisions/0022-a-fresh-lease-and-pings.md
          - project/decisions/0023-room-for-many.md
          - project/decisions/0024-ask-before-writing-over.md
          - project/decisions/0025-time-is-the-api-servers.md
          - project/decisions/0026-little-in-memory-of-what-others-make.md
          - project/decisions/0027-small-and-quick.md
