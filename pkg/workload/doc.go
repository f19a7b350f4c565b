// Package workload reads and changes the object that runs a cluster's pods, a StatefulSet with or without an Etcd of etcd-druid, and what belongs to it.
// Each change is idempotent, and is made to the object with the given UID or not at all.
//
// Deprecated: create an EtcdMemberTask with package task, which checks that a change is safe.
// This package is public only for compatibility: each name forwards to a package below internal/kube or internal/restore, which documents the details.
package workload
