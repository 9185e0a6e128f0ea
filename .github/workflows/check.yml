# For every change, on a fresh machine: `make check`, `make test`, the slow tests, and one more part of `make proof` in turn.
name: check
on:
  pull_request:
  push:
    branches: [main]

permissions: {}

concurrency:
  group: check-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-24.04
    # Debian, as root: there `make test` installs the servers that it tests against.
    # Privileged: some tests mount a folder or make a network of their own.
    container: { image: "debian:bookworm", options: --privileged }
    timeout-minutes: 75
    permissions:
      contents: read
    steps:
      - name: What the README asks for
        run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git make maven npm openssl
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
        with:
          persist-credentials: false
          fetch-depth: 0 # tests build the version before this one
      - name: Git trusts the folder of another user
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-java@c5195efecf7bdfc987ee8bae7a71cb8b11521c00 # v4.7.1
        with:
          distribution: temurin
          java-version: "21"
      - run: .ci/run
      - uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
        if: failure()
        with:
          name: test-reports
          path: "*/target/surefire-reports"
