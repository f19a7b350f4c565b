# A single member is restarted while it has its files, and not after they were deleted.
cluster: {members: 1, with: [on-delete]}
steps:
- {do: roll-pods, expect: success}
- {do: roll-pods, event: data-erased, at: before}
