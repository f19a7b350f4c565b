// Package newcluster determines the shape of the restored cluster: its members, their peer URLs, and their data directories.
//
// The same cluster must come back (safety.RuleSameCluster). If the cluster is scaled to zero, etcd's own member list therefore determines the size.
// The members in the task's spec are derived from leftover objects, and are only a hint.
package newcluster
