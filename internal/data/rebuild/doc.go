// Package rebuild turns the data of one stopped member into the data of a new cluster, without losing a write that the member's log holds. It runs in
// pods that mount the volumes, beside the etcd and the etcdutl of the member's own minor version. The original files are only read.
//
// A member's database lacks what etcd has not applied yet. So Replay has etcd apply the rest of the log to a copy, by package rescue, which also gets
// what corrupt data still has. Restore creates the first member's data from that database, and Replicate the others'.
//
// Locate and PrepareJoin serve the replacement of one member: they make an empty volume join a cluster that runs.
package rebuild
