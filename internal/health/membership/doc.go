// Package membership compares the members with each other, with the workload and with etcd's member list. It decides who belongs to the cluster,
// whether the cluster is split, and who leads. It adds rows for members that are missing, and corrects votes by the member list.
//
// An entry is one member in etcd's member list. A cluster is split if its members belong to more than one etcd cluster, or share a member ID.
// A row is a member in the report. A source cluster is another etcd cluster that this cluster has joined for a migration.
// The overview of package facts defines the other terms. Start reading at comparer.go.
package membership
