# The job that the Test and Full test workflows share.
name: Suite
on:
  workflow_call:
    inputs:
      suite:
        description: The argument of dev/test; empty for the default suite.
        type: string
        default: ""
permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
        with:
          fetch-depth: 0 # the upgrade tests build earlier releases
          persist-credentials: false
      - uses: actions/setup-java@c5195efecf7bdfc987ee8bae7a71cb8b11521c00 # v4.7.1
        with:
          distribution: temurin
          java-version: "25"
      - name: Prepare the runner
        run: |
          # Docker's default policy drops the traffic between pods.
          sudo iptables --policy FORWARD ACCEPT
          # Compiling several Kubernetes versions needs the disk space.
          sudo rm -rf /usr/local/lib/android /usr/share/dotnet
      - name: Test
        env:
          SUITE: ${{ inputs.suite }}
        run: sudo --preserve-env env "PATH=$PATH" dev/test ${SUITE:+"$SUITE"}
