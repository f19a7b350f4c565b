# The newest data is on claims above the replicas.
cluster: {members: 3}
steps:
- {do: restore-scaled-down}
