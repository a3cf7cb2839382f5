name: Release suite

on:
  schedule:
    - cron: '17 2 * * 1'
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  release-suite:
    runs-on: ubuntu-latest
    # The tests install Debian's browsers.
    container: node:26-bookworm
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v7
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: mamba-org/setup-micromamba@v2
      # The tests compare kubectl's exact output, so they need this version.
      - id: kubectl
        uses: azure/setup-kubectl@v5
        with:
          version: v1.34.3
      - run: apt-get update && apt-get install -y chromium chromium-headless-shell fonts-liberation fonts-noto-cjk
      - run: npm ci
      - run: npm run test:release
        env:
          KUBECTL_PATH: ${{ steps.kubectl.outputs.kubectl-path }}
