// Package history compares copies of etcd's data. Contains is the only proof that a restore may leave out a copy. Group sorts the members' data in
// order to name the sides of a split, and proves nothing. The results do not depend on what the user has requested.
//
// A history is a group of members whose logs do not contradict each other. A cluster with more than one history is split. The data of one
// member can be:
//
//   - usable: the data is intact or used by a running etcd, and is not left over from an earlier restore.
//   - readable: the data is usable, or its only fault is the alarm CORRUPT.
//   - recoverable: the data is corrupt, but all or part of the data can be restored without a snapshot.
//   - empty: the member has no log with a write, and would take part in bootstrapping a cluster.
package history
