// Package rebuild turns the data of one stopped member into the data of a new cluster, without losing any write in the member's WAL. The
// code runs in pods that mount the volumes, and that have etcd and etcdutl of the member's minor version. The original files are only read.
//
// A member's database lacks the entries that etcd has not applied yet. So Replay lets etcd apply the rest of the WAL to a copy. Replay uses
// package rescue, which also recovers corrupt data. Restore creates the first member's data from the resulting database, and Replicate
// creates the data of the other members.
//
// Locate and PrepareJoin are used to replace one member. They prepare an empty volume so that the member joins a running cluster.
package rebuild
