# doctor advises restore first. The restore keeps the members apart, waits for a ready pod, and advises the state existing.
# After the second loss the empty members form a cluster. Nothing may replace the survivor then, or block its restore.
cluster: {members: 3, with: [late-probe, no-spread]}
steps:
- {do: restore-survivor, expect: success}
- {do: restore-survivor}
