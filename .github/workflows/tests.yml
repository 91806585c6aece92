name: Tests

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
  schedule:
    - cron: '17 2 * * 1'

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  # As a contributor runs it: an ordinary user, with the Chrome that the machine has.
  short:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, macos-15, windows-2022]
        node: ['26']
        include:
          - os: ubuntu-24.04
            node: current
    runs-on: ${{ matrix.os }}
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: ${{ matrix.node }}
      - run: npm test
      - name: npm start serves the demo
        shell: bash
        run: |
          npm start -- --port 8080 &
          curl --fail --silent --show-error --retry 60 --retry-delay 3 --retry-connrefused http://localhost:8080/
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: short-results-${{ matrix.os }}-${{ matrix.node }}
          path: test-results
          retention-days: 7

  # A push or a pull request gets the tier "ci". The weekly run and a manual one get all tiers.
  long:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    # On the runner itself the tests are not root, and would skip networks, power cuts, proxies, Firefox and WebKit.
    # They install these programs by Debian's package names, and Ubuntu has no firefox-esr.
    container:
      image: node:26-bookworm
      # --privileged: network namespaces and disk images. --init: ends orphans. --shm-size: Chromium needs more than 64 MB.
      options: --privileged --init --shm-size 2g
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      # With it, the tests install actionlint.
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      # Git refuses a repository of another user.
      - run: chown -R root:root .
      # Firefox refuses to run as root with a home folder of another user.
      - run: HOME=/root npm run test:long -- --install
        if: github.event_name == 'push' || github.event_name == 'pull_request'
      - run: HOME=/root npm run test:all -- --install
        if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
        env:
          SEEDS_FROM: ${{ github.run_number }}000
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: long-results
          path: test-results
          retention-days: 7
