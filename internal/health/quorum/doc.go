// Package quorum counts the members' votes, and decides whether quorum is held, lost or unknown. Quorum is held or lost only if no unknown fact could change that.
//
// Only voters count. A learner is not a voter, and a member that has never started may not be one. Without etcd's member list, only a lower and an upper
// bound for the number of voters are known.
//
// count.go counts the votes. Three situations then need another explanation than an outage: a cluster that has never formed (never_formed.go), a cluster
// that is starting or was not observed (unknown.go), and a StatefulSet that was scaled down too far (scaled_down.go). explain.go makes the finding.
package quorum
