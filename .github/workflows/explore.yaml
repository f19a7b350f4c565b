name: explore
on:
  schedule:
  - cron: "17 1 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  explore:
    runs-on: ubuntu-24.04
    timeout-minutes: 330
    strategy:
      fail-fast: false
      matrix:
        kubernetes: [newest, "1.30"]
    # As in ci.yaml.
    container:
      image: debian:12
      options: --init --privileged --cgroupns=host --volume /dev:/dev
    steps:
    - run: apt-get update && apt-get install -y --no-install-recommends bzip2 ca-certificates curl git make
    - uses: actions/checkout@v6.0.2
      with:
        fetch-depth: 0 # the last release is built, too
        persist-credentials: false
    - uses: actions/setup-go@v6.4.0
      with:
        go-version: "1.27"
        check-latest: true
        cache-dependency-path: "**/go.sum"
    - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
    - if: matrix.kubernetes != 'newest'
      uses: mamba-org/setup-micromamba@v2.0.5
      with:
        micromamba-binary-path: /usr/local/bin/micromamba
        init-shell: none
    - if: matrix.kubernetes != 'newest'
      env:
        MINOR: ${{ matrix.kubernetes }}
      run: |
        micromamba create -y -p /opt/kubernetes -c conda-forge "kubernetes-server=$MINOR" "kubernetes-node=$MINOR" "kubernetes-client=$MINOR"
        echo ETCDMEMBER_LAB_KUBERNETES=/opt/kubernetes/bin >>"$GITHUB_ENV"
    - run: make -k soak-scenarios explore DURATION=90m
    - if: failure() || cancelled()
      uses: actions/upload-artifact@v4.6.2
      with:
        name: explore-${{ matrix.kubernetes }}
        path: bin/explore
