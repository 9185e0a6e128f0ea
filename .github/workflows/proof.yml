# Every test there is, each part on a machine of its own.
name: proof
on:
  workflow_call:

permissions: {}

jobs:
  part:
    strategy:
      fail-fast: false
      matrix:
        part: [quick, slow, decisions, random, mutants, services, packages, steering, networks, operators, drills, leaders, restarts, kubernetes, console]
    runs-on: ubuntu-24.04
    # Debian, as root: there the servers that the tests need are installed.
    # Privileged: some tests mount a folder or make a network of their own. Kubernetes needs the cgroups of the machine, and a /tmp
    # that is no overlay.
    container: { image: "debian:bookworm", options: --privileged --cgroupns host --volume /tmp }
    timeout-minutes: 75
    permissions:
      contents: read
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git make maven npm openssl
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
        with:
          persist-credentials: false
          fetch-depth: 0 # tests build the version before this one
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-java@c5195efecf7bdfc987ee8bae7a71cb8b11521c00 # v4.7.1
        with:
          distribution: temurin
          java-version: "25"
      - if: matrix.part == 'kubernetes'
        uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
      - run: make proof PART=${{ matrix.part }}
      - uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
        if: failure()
        with:
          name: test-reports-${{ matrix.part }}
          path: "*/target/surefire-reports"
