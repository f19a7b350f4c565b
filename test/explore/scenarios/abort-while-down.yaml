# The member that is down for its copy comes back, and the copy goes.
cluster: {members: 3}
steps:
- {do: roll-class, event: abort, at: stopped, expect: rollback}
