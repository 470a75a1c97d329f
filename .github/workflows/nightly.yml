name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  list:
    runs-on: ubuntu-24.04
    outputs:
      stages: ${{ steps.list.outputs.stages }}
    steps:
      - uses: actions/checkout@v5
      - id: list
        run: .ci/full --matrix >> "$GITHUB_OUTPUT"

  stage:
    needs: list
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        stage: ${{ fromJSON(needs.list.outputs.stages) }}
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # the previous release is built from the history
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - name: Use the Maven of the wrapper
        run: ./mvnw --batch-mode --version | sed -n 's|^Maven home. \(.*\)|\1/bin|p' >> "$GITHUB_PATH"
      - uses: mamba-org/setup-micromamba@v2
      # Network namespaces and packet captures need root.
      - run: sudo --preserve-env env "PATH=$PATH" .ci/full ${{ matrix.stage }}
      - if: always()
        uses: actions/upload-artifact@v6
        with:
          name: ${{ matrix.stage }}
          path: .ci/results/${{ matrix.stage }}
          include-hidden-files: true

  coverage:
    needs: stage
    if: ${{ !cancelled() }}
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: Use the Maven of the wrapper
        run: ./mvnw --batch-mode --version | sed -n 's|^Maven home. \(.*\)|\1/bin|p' >> "$GITHUB_PATH"
      - uses: actions/download-artifact@v7
        with:
          path: .ci/results
      - run: .ci/full coverage
      - uses: actions/upload-artifact@v6
        with:
          name: coverage
          path: .ci/results/coverage/html
          include-hidden-files: true
