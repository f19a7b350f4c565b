# The API server is away while the only member is held down. The copy goes on, or is undone and succeeds when tried again.
cluster: {members: 1}
steps:
- {do: roll-class, event: api-server-away, at: stopped}
