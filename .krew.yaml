# The template of the krew manifest, in the format of krew-release-bot. 'make release' renders it to dist/etcdmember.yaml.
apiVersion: krew.googlecontainertools.github.com/v1alpha2
kind: Plugin
metadata:
  name: etcdmember
spec:
  version: {{ .TagName }}
  homepage: https://github.com/etcdmember/kubectl-etcdmember
  shortDescription: Show the health of etcd cluster members
  description: |
    Shows the health of every member of the etcd clusters in Kubernetes, run by
    etcd-druid or as plain StatefulSets, and the reason for each verdict:
    leader, replication lag, volumes, backups, and whether quorum holds.

    Nothing needs to be installed in the cluster: the plugin reads what
    etcd-druid writes, queries the members, and reads dumps with -f.
    With the project's controller in the cluster it replaces pods and volumes of
    a live etcd one member at a time, defragments, and moves leadership. It also
    manages the EtcdMember resources with which members publish their status.
  caveats: |
    For shell completion of 'kubectl etcdmember', install the program that
    kubectl calls for it into a directory of your PATH:

      kubectl etcdmember completion kubectl --install ~/.local/bin
  platforms:
  - selector:
      matchLabels:
        os: linux
        arch: amd64
    {{addURIAndSha "https://github.com/etcdmember/kubectl-etcdmember/releases/download/{{ .TagName }}/kubectl-etcdmember_{{ .TagName }}_linux_amd64.tar.gz" .TagName }}
    bin: kubectl-etcdmember
  - selector:
      matchLabels:
        os: linux
        arch: arm64
    {{addURIAndSha "https://github.com/etcdmember/kubectl-etcdmember/releases/download/{{ .TagName }}/kubectl-etcdmember_{{ .TagName }}_linux_arm64.tar.gz" .TagName }}
    bin: kubectl-etcdmember
  - selector:
      matchLabels:
        os: darwin
        arch: amd64
    {{addURIAndSha "https://github.com/etcdmember/kubectl-etcdmember/releases/download/{{ .TagName }}/kubectl-etcdmember_{{ .TagName }}_darwin_amd64.tar.gz" .TagName }}
    bin: kubectl-etcdmember
  - selector:
      matchLabels:
        os: darwin
        arch: arm64
    {{addURIAndSha "https://github.com/etcdmember/kubectl-etcdmember/releases/download/{{ .TagName }}/kubectl-etcdmember_{{ .TagName }}_darwin_arm64.tar.gz" .TagName }}
    bin: kubectl-etcdmember
  - selector:
      matchLabels:
        os: windows
        arch: amd64
    {{addURIAndSha "https://github.com/etcdmember/kubectl-etcdmember/releases/download/{{ .TagName }}/kubectl-etcdmember_{{ .TagName }}_windows_amd64.zip" .TagName }}
    bin: kubectl-etcdmember.exe
  - selector:
      matchLabels:
        os: windows
        arch: arm64
    {{addURIAndSha "https://github.com/etcdmember/kubectl-etcdmember/releases/download/{{ .TagName }}/kubectl-etcdmember_{{ .TagName }}_windows_arm64.zip" .TagName }}
    bin: kubectl-etcdmember.exe
