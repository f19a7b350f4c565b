// Package campaign runs one type of task on many clusters, a few at a time.
//
// A plan lists the clusters. All other state is stored in the tasks, so any command that has the plan can continue the campaign. plan.go
// and progress.go decide without I/O. run.go, lock.go and desired.go act through one Site for each kubeconfig context.
package campaign
