# A member that has lost its volume keeps the alarm that it last published. doctor must not report that alarm after it was disarmed.
cluster: {members: 3, with: [on-delete]}
steps:
- {do: raise-quota}
- {do: restore-survivor}
