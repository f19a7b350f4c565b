//go:build !linux

package raftlog

// Locked returns nil, because etcd locks its log in other ways here. The database's lock is checked on all systems.
func Locked(uintptr) error { return nil }
