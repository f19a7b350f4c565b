// Package workload reads and changes a cluster's StatefulSet, the Etcd resource if there is one, and related objects. Each change is
// idempotent, and is applied only to the object with the given UID.
//
// Deprecated: create an EtcdMemberTask with package task, because a task checks that each change is safe. This package is public only for
// compatibility. Each name forwards to an internal package, which documents the details.
package workload
