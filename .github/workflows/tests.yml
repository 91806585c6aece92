name: Tests

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  # As a contributor runs it: an ordinary user, with the Chrome that the machine has.
  short:
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 20
      - run: npm test
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: short-results
          path: test-results
          retention-days: 7

  long:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    # On the runner itself the tests are not root, and would skip networks, power cuts, proxies, Firefox and WebKit.
    # They install these programs by Debian's package names, and Ubuntu has no firefox-esr.
    container:
      image: node:20-bookworm
      # --privileged: network namespaces and disk images. --init: ends orphans. --shm-size: Chromium needs more than 64 MB.
      options: --privileged --init --shm-size 2g
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      # With it, the tests install a Node.js that has SQLite, and actionlint.
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      # Git refuses a repository of another user.
      - run: chown -R root:root .
      # Firefox refuses to run as root with a home folder of another user.
      - run: HOME=/root npm run test:long -- --install
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: long-results
          path: test-results
          retention-days: 7
