# A roll that has begun names replace and gives way to it. The same roll then succeeds.
cluster: {members: 3, with: [ordered-with-probe]}
steps:
- {do: roll-class, event: volume-lost, at: restarted}
