name: CI
on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
permissions:
  contents: read
concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: 25}
      - uses: actions/setup-node@v5
        with: {node-version: 26}
      - uses: mamba-org/setup-micromamba@v2
        with: {init-shell: none, micromamba-binary-path: "${{ runner.temp }}/bin/micromamba"}
      # The script installs the tools of its tests only as root.
      - name: Run .ci/run
        run: |
          sudo git config --system --add safe.directory '*'
          sudo env "PATH=$RUNNER_TEMP/bin:$PATH" "JAVA_HOME=$JAVA_HOME" .ci/run
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: logs
          include-hidden-files: true
          path: |
            .build/*.log
            */*/target/surefire-reports
