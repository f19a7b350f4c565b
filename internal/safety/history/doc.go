// Package history compares copies of etcd's data. Compare is the relation between any two copies. Group sorts the members' own data, which
// counts as one history unless the logs contradict each other. The results do not depend on what the user has requested.
//
// A history is a group of members whose logs continue each other. A cluster with more than one history is split. The data of one member can be:
//
//   - usable: the data is intact or used by a running etcd, and is not left over from an earlier restore.
//   - readable: the data is usable, or its only fault is the alarm CORRUPT.
//   - recoverable: the data is corrupt, but all or part of the data can be restored without a snapshot.
//   - empty: the member has no log with a write, and would take part in bootstrapping a cluster.
package history
