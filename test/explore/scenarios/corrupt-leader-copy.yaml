# A member that keeps its volume can get the leader's wrong value too, by a snapshot.
cluster: {members: 3, with: [on-delete]}
steps:
- {do: roll-class, args: [--method=copy], event: value-corrupt, at: before, expect: refusal}
