# Checks that take too long for every change.
name: weekly
on:
  schedule:
  - cron: "17 3 * * 6"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  check:
    strategy:
      fail-fast: false
      matrix:
        target:
        - mutants
        - runbooks
        - soak-kills
        - soak-matrix
        - soak-seeds
        - soak-rolls
        - soak-shapes
        - soak-scenarios
        - soak-alone
        - soak-rest
        - soak-lint
    runs-on: ubuntu-24.04
    timeout-minutes: 330
    # As in ci.yaml.
    container:
      image: debian:12
      options: --init --privileged --cgroupns=host --volume /dev:/dev
    steps:
    - run: apt-get update && apt-get install -y --no-install-recommends bzip2 ca-certificates curl git make
    - uses: actions/checkout@v6.0.2
      with: {fetch-depth: 0, persist-credentials: false}
    - uses: actions/setup-go@v6.4.0
      with: {go-version: "1.27", check-latest: true, cache-dependency-path: "**/go.sum"}
    - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
    - uses: mamba-org/setup-micromamba@v2.0.5 # for SeaweedFS
      with: {micromamba-binary-path: /usr/local/bin/micromamba, init-shell: none}
    - run: make local-ready ${{ matrix.target }}

  tutorial-on-kind:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
    - uses: actions/checkout@v6.0.2
      with: {fetch-depth: 0, persist-credentials: false}
    - uses: actions/setup-go@v6.4.0
      with: {go-version: "1.27", check-latest: true, cache-dependency-path: "**/go.sum"}
    - run: go install sigs.k8s.io/kind@v0.30.0
    - run: kind create cluster --wait 5m
    - run: make test-tutorial
      env:
        ETCDMEMBER_TEST_CONTEXT: kind-kind

  # minikube's default StorageClass binds immediately, and its provisioner may not read nodes.
  tutorial-on-minikube:
    runs-on: ubuntu-24.04 # This image includes minikube.
    timeout-minutes: 60
    steps:
    - uses: actions/checkout@v6.0.2
      with: {fetch-depth: 0, persist-credentials: false}
    - uses: actions/setup-go@v6.4.0
      with: {go-version: "1.27", check-latest: true, cache-dependency-path: "**/go.sum"}
    - run: minikube start --driver=docker --wait=all
    - run: make test-tutorial
      env:
        ETCDMEMBER_TEST_CONTEXT: minikube
