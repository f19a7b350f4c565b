# No pod can measure the free space, and the failure must name another way to cure the full database.
cluster: {members: 1, with: [no-second-mount]}
steps:
- {do: cure-full-database}
