# A roll cannot succeed while a member has lost its volume. The roll is refused and names replace, which then works.
cluster: {members: 3}
steps:
- {do: roll-size, event: volume-lost, at: before, expect: refusal}
- {do: roll-class, event: volume-lost, at: before, expect: refusal}
