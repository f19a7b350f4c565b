# Neither replicas nor claims nor EtcdMembers say that there were three voters.
cluster: {members: 3}
steps:
- {do: restore-at-zero, expect: success}
