# What waits in the template is not rolled out by another task.
cluster: {members: 3, with: [older-etcd, on-delete]}
steps:
- {do: roll-class, event: version-pending, at: before, expect: refusal}
- {do: roll-pods, event: new-cluster-pending, at: before, expect: refusal}
- {do: roll-pods, event: peer-port-pending, at: before, expect: refusal}
- {do: roll-pods, event: low-quota-pending, at: before, expect: refusal}
