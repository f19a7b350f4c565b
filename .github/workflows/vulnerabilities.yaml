name: vulnerabilities
on:
  schedule:
  - cron: "17 5 * * 1"
  pull_request:
    paths: [go.mod]

permissions:
  contents: read

jobs:
  govulncheck:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
    - uses: actions/checkout@v6.0.2
      with: {fetch-depth: 0, persist-credentials: false}
    - uses: actions/setup-go@v6.4.0
      with: {go-version: "1.27", check-latest: true}
    - run: make verify-vulnerabilities
