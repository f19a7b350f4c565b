// Package observe infers what has happened to a member that has no agent. That covers transitions, restorations, defragmentations and data
// corruption. The package does no I/O.
//
// Update takes the published status and one Sample. All state is stored in the status, so nothing is lost or repeated after a failed write
// or a restart of the controller.
//
// The sources, from most to least exact, are the tasks (tasks.go), the log of etcd-druid's backup sidecar (log.go), the counters of the
// sidecar and etcd (sidecar.go), and the difference between two responses of the member. If a source cannot be read, the remaining sources
// are used.
package observe
