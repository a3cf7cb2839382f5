name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  # This includes the extended tests, which have most of the saved work and many of the recordings.
  test:
    uses: ./.github/workflows/test.yml
    with:
      linux-only: true

  release:
    needs: test
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npm run release -- --tag "$GITHUB_REF_NAME"
      - run: gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes .cache/release/*.zip .cache/release/*.tgz
        env:
          GH_TOKEN: ${{ github.token }}
