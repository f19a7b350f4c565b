// Package data groups the packages that, together with internal/data/datadir, work on a member's files.
//
// Package volumecopy copies the files, rebuild creates the files of a new cluster, and rescue recovers data from damaged files. Package
// raftlog reads the WAL, boltfile reads the database's pages, and backend reads its buckets. Package transfer sends files between pods,
// snapshots saves and checks snapshots, and snapfile unpacks them. Package archives deletes retained volumes, and disk writes files
// durably.
//
// These packages may import the model, the API types, internal/etcd, internal/data/datadir, internal/kube and the packages without I/O.
package data
