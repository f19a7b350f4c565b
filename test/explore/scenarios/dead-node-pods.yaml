# The task names the dead node on which a pod stays Terminating.
cluster: {members: 1, with: [on-delete]}
steps:
- {do: roll-pods, event: node-dies, at: stopped}
