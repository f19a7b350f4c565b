# A database that fills must not leave the replaced member a learner.
cluster: {members: 3}
steps:
- {do: replace, event: database-full, at: restarted, expect: success}
