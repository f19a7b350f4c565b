# The budget of a chart with one member never allows an eviction.
cluster: {members: 1, with: [budget, on-delete]}
steps:
- {do: roll-pods, expect: success}
