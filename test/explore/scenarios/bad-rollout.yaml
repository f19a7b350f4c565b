# No member stops for a withdrawn image. A roll whose member crashes continues automatically after the template is corrected.
# Of two jobs at once, rollout status reports the job that did the work.
cluster: {members: 3, with: [on-delete]}
steps:
- {do: roll-pods, event: image-withdrawn, at: before}
- {do: roll-pods, event: crash-pending, at: before, expect: success}
- {do: roll-pods, event: run-twice, at: before, expect: success}
