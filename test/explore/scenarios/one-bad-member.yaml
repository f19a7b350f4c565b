# On an old patch release too, replace repairs a member with different data, and a member that has started an empty cluster of its own.
cluster: {members: 3, with: [config-file, old-patch]}
steps:
- {do: replace-diverged, expect: success}
- {do: replace-founder, expect: success}
