# A majority that started empty is no evidence against the only member with the original data.
cluster: {members: 3}
steps:
- {do: restore-outvoted, expect: success}
