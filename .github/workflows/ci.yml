name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 2 * * *'

permissions:
  contents: read

jobs:
  suite:
    name: ${{ matrix.suite }}
    runs-on: ubuntu-24.04
    container:
      image: node:26-bookworm
      # The tests of the Debian package boot systemd, and a test of e2e makes network namespaces.
      options: ${{ (matrix.suite == 'release' || matrix.suite == 'e2e') && '--init --privileged' || '--init' }}
    strategy:
      fail-fast: false
      matrix:
        suite: [check, unit, e2e, integration, simulation, browser, interop, release]
    steps:
      - uses: actions/checkout@v5
        with:
          # Earlier releases are built from the history.
          fetch-depth: 0
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run ${{ github.event_name == 'schedule' && '--deep' || '' }} ${{ matrix.suite }}
