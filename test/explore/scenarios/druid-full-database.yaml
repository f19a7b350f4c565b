# One command cures a full Etcd, whose pods have no agent.
cluster: {members: 3, with: [druid]}
steps:
- {do: cure-full-database, expect: success}
