# No pod can see that the files are gone while the member runs. The task must then fail, and not start it on an empty copy.
cluster: {members: 1, with: [one-pod-claims]}
steps:
- {do: roll-size}
- {do: restore-archive} # so that an empty member gets another cluster ID
- {do: roll-class, event: data-erased, at: before}
