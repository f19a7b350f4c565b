// Package observe concludes from outside what has happened to a member without an agent: its transitions, restorations and defragmentations, and
// whether its data is corrupt. It does no I/O.
//
// Update takes the published status and one Sample. All that it must remember is in the status, so a write that fails and a restart of the
// controller lose nothing, and repeat nothing. The sources, from most to least exact, are the tasks (tasks.go), the log of etcd-druid's backup sidecar (log.go), the
// counters of sidecar and etcd (sidecar.go), and the difference between two answers of the member. Each stands in for those that can't be read.
package observe
