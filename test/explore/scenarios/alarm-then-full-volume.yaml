# The member crashes before the controller has seen the end of its alarm. doctor must name the volume first.
cluster: {members: 1, with: [no-second-mount]}
steps:
- {do: cure-full-database}
- {do: roll-full-volume}
