// Package data groups the work on a member's files, beside pkg/datadir: volumecopy copies them, rebuild makes a new cluster's, rescue gets the data out
// of damaged ones, raftlog reads the WAL, boltfile the database's pages and backend its buckets, transfer sends files between pods, snapshots saves
// and checks snapshots, snapfile unpacks them, archives deletes kept volumes, and disk writes durably.
//
// Its packages may import the model, the API types, pkg/etcd, pkg/datadir, internal/kube and the packages without I/O.
package data
