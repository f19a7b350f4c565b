# A canary that has lost its data is not done, even if a retry finds nothing to do.
cluster: {members: 1, with: [on-delete, one-pod-claims]} # so that no pod can look first
steps:
- {do: campaign, event: data-erased, at: before}
