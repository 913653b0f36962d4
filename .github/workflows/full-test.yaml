# Runs the full test suite every week, and on request.
name: Full test
on:
  schedule:
    - cron: "17 2 * * 1"
  workflow_dispatch:
permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/suite.yaml
    with:
      suite: full
