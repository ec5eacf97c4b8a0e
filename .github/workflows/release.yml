# A tag such as v0.6.0 creates a draft release. distribution/archive/README.md describes the secrets.
name: Release
on:
  push:
    tags: ['v[0-9]+.[0-9]+.[0-9]+']
permissions:
  contents: read
jobs:
  ci:
    uses: ./.github/workflows/ci.yml
  release:
    needs: ci
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    environment: release
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: 25}
      - uses: actions/setup-go@v6
        with: {go-version: stable, cache: false}
      - uses: actions/setup-node@v5
        with: {node-version: 26}
      - uses: mamba-org/setup-micromamba@v2
        with: {init-shell: none, micromamba-binary-path: "${{ runner.temp }}/bin/micromamba"}
      - run: sudo apt-get update && sudo apt-get install -y mmdebstrap debian-archive-keyring
      - name: Build and sign
        env:
          KEY: ${{ secrets.SIGNING_KEY }}
          MOOR_SIGNING_PASSWORD: ${{ secrets.SIGNING_PASSWORD }}
          MOOR_MAINTAINER: ${{ vars.MAINTAINER }}
        run: |
          trap 'rm -f "$RUNNER_TEMP/key.pem"' EXIT
          (umask 077 && printenv KEY >"$RUNNER_TEMP/key.pem")
          env -u KEY "PATH=$RUNNER_TEMP/bin:$PATH" ./moor dist --all --version "$GITHUB_REF_NAME" --key "$RUNNER_TEMP/key.pem" \
            --url "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/releases/download/v{version}" --output "$RUNNER_TEMP/release"
      - name: Create a draft release
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          gh release create "$GITHUB_REF_NAME" --draft --verify-tag --title "Moorage ${GITHUB_REF_NAME#v}" \
            --notes "See CHANGELOG.md." "$RUNNER_TEMP"/release/*
