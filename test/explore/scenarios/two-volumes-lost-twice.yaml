# doctor advises restore first. The restore keeps the members apart, and waits for a ready pod.
# After the second loss, etcd still refuses to bootstrap the empty members, and nothing may block the second restore.
cluster: {members: 3, with: [late-probe, no-spread]}
steps:
- {do: restore-survivor, expect: success}
- {do: restore-survivor, expect: success}
