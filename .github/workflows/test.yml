name: Test

on:
  pull_request:
  workflow_dispatch:
  workflow_call:
    inputs:
      linux-only:
        description: Leave out Windows and macOS.
        type: boolean
        default: false
      skip-landing:
        description: Leave out `npm run test:landing`.
        type: boolean
        default: false

permissions:
  contents: read

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: ${{ fromJSON(inputs.linux-only && '["ubuntu-latest"]' || '["ubuntu-latest", "windows-latest", "macos-latest"]') }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - if: runner.os == 'Linux'
        run: sudo apt-get update && sudo apt-get install -y fonts-noto-cjk
      - run: npm test

  landing:
    if: ${{ !inputs.skip-landing }}
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      # The tests compare kubectl's exact output, so they must not follow the runner's version.
      - id: kubectl
        uses: azure/setup-kubectl@v5
        with:
          version: v1.34.3
      - run: npm ci
      - run: sudo apt-get update && sudo apt-get install -y fonts-noto-cjk
      - run: npm run test:landing
        env:
          KUBECTL_PATH: ${{ steps.kubectl.outputs.kubectl-path }}
