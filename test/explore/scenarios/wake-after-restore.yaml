# A restore loses writes, and a member is replaced. After a hibernation, the new EtcdMembers must tell both, and no event that did not happen.
cluster: {members: 3}
steps:
- {do: restore-lagging}
- {do: replace}
- {do: hibernate}
