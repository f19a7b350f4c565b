# The only member could not come back.
cluster: {members: 1, with: [on-delete, secret-variables]}
steps:
- {do: roll-class, event: pod-security, at: before, expect: refusal}
- {do: roll-pods, event: secret-deleted, at: before, expect: refusal}
- {do: roll-pods, event: pod-quota, at: before, expect: refusal}
- {do: roll-pods, expect: success}
