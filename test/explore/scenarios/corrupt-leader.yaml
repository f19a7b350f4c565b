# Members that rejoin would copy the leader's wrong value. Once it is mended, they may.
cluster: {members: 3, with: [agents]}
steps:
- {do: roll-class, args: [--method=rejoin], event: value-corrupt, at: before}
- {do: replace, expect: success}
