# A copy goes on after the API server was away while the only member was held down.
cluster: {members: 1}
steps:
- {do: roll-class, event: api-server-away, at: stopped}
