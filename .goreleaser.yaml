# This file says what 'make release' builds into dist/. Do not run goreleaser directly, because the Makefile sets the build's settings.
# The version and the dates come from the Makefile too. In a checkout without a remote, goreleaser's own values are v0.0.0 and the year 1.
version: 2
project_name: kubectl-etcdmember

builds:
- id: kubectl-etcdmember
  main: ./cmd/kubectl-etcdmember
  binary: kubectl-etcdmember
  goos: [linux, darwin, windows]
  goarch: [amd64, arm64]
  ldflags: &ldflags ["{{ .Env.LDFLAGS }}"]
  mod_timestamp: &timestamp "{{ .Env.SOURCE_DATE_EPOCH }}"
# The other two are for the images.
- id: etcdmember-controller
  main: ./cmd/etcdmember-controller
  binary: etcdmember-controller
  goos: [linux]
  goarch: [amd64, arm64]
  ldflags: *ldflags
  mod_timestamp: *timestamp
- id: etcdmember-agent
  main: ./cmd/etcdmember-agent
  binary: etcdmember-agent
  goos: [linux]
  goarch: [amd64, arm64]
  ldflags: *ldflags
  mod_timestamp: *timestamp

# .krew.yaml has the same names.
archives:
- ids: [kubectl-etcdmember]
  name_template: "kubectl-etcdmember_{{ .Env.VERSION }}_{{ .Os }}_{{ .Arch }}"
  formats: [tar.gz]
  format_overrides:
  - goos: windows
    formats: [zip]
  # The same commit gives the same archives.
  builds_info: {owner: root, group: root, mtime: "{{ .Env.DATE }}"}
  files:
  - src: LICENSE
    info: {owner: root, group: root, mtime: "{{ .Env.DATE }}", mode: 0644}
  # Shell completion, and for kubectl the program kubectl_complete-etcdmember.
  - src: bin/completions/{{ .Os }}
    dst: .
    info: {owner: root, group: root, mtime: "{{ .Env.DATE }}"}

# A CycloneDX document for each binary.
sboms:
- artifacts: binary
  documents: ["{{ .Binary }}_{{ .Env.VERSION }}_{{ .Os }}_{{ .Arch }}.cdx.json"]
  cmd: ../bin/tools/cyclonedx-gomod # goreleaser runs it in dist/
  args: [bin, -json, -std, -noserial, -notimestamp, -version, "{{ .Env.VERSION }}", -output, $document, $artifact]

checksum:
  name_template: "kubectl-etcdmember_{{ .Env.VERSION }}_checksums.txt"
  extra_files:
  - glob: bin/install.yaml

# Publishing is the job of .github/workflows/release.yaml.
snapshot:
  version_template: '{{ trimprefix .Env.VERSION "v" }}'
release:
  disable: true
changelog:
  disable: true
