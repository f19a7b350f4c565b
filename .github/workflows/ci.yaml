name: ci
on:
  push:
    branches: [main]
  pull_request:
  workflow_call: # by a release

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  # It needs no privileges, and finds most mistakes before the lab is built.
  quick:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
    - uses: actions/checkout@v6.0.2
      with: {fetch-depth: 0, persist-credentials: false}
    - uses: actions/setup-go@v6.4.0
      with: {go-version: "1.27", check-latest: true}
    - run: make test

  check:
    needs: quick
    strategy:
      fail-fast: false
      matrix:
        target: [test-crashes, test-race, verify-darwin]
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
    - uses: actions/checkout@v6.0.2
      with: {fetch-depth: 0, persist-credentials: false}
    - uses: actions/setup-go@v6.4.0
      with: {go-version: "1.27", check-latest: true}
    - run: make ${{ matrix.target }}

  test:
    needs: quick
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    # The lab installs Debian's packages, and makes namespaces, mounts and loop devices of its own. It needs the host's cgroup namespace,
    # because cgroup v2 enables no controllers below a group that has processes, as the root of a container's own namespace does.
    # Without --init, process 1 is tail, and processes that tests kill would remain as zombies.
    container:
      image: debian:12
      options: --init --privileged --cgroupns=host --volume /dev:/dev
    steps:
    - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates curl gcc git libc6-dev make
    - uses: actions/checkout@v6.0.2
      with:
        fetch-depth: 0 # TestSchemaVersion compares the CRDs with those of each release
        persist-credentials: false
    - uses: actions/setup-go@v6.4.0
      with:
        # The newest patch release has the security fixes of the standard library.
        go-version: "1.27"
        check-latest: true
        cache-dependency-path: "**/go.sum"
    - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
    - run: make verify test-e2e
