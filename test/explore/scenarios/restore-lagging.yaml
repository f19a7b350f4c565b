# The only claim that is left lacks writes, so the loss is not "none".
cluster: {members: 3}
steps:
- {do: restore-lagging}
