// Package task builds, validates and describes EtcdMemberTasks. The package defines the task types, determines which task holds a cluster's
// lock, and summarizes a task's progress. The package does no I/O, and leaves decisions about a cluster to internal/roll.
package task
