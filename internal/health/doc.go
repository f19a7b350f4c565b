// Package health evaluates a cluster from its facts. It makes findings, and derives one verdict from them. It does no I/O and reads no clock,
// so the same facts at the same time always get the same verdict.
//
// The evaluation follows three rules:
//   - What is unknown is not healthy. A published status without a current heartbeat is unknown.
//   - Only voters count for the quorum. A learner is not a voter, and a member that has never started may not be one.
//   - A verdict claims only what the facts prove. Quorum is Held or Lost only if no unknown fact could change that.
//
// This package has the report, and judge.go calls the stages. The work is done by the packages below it, each of which imports only packages
// above it in this list:
//
//	manual        has the manual steps for distributions
//	phrase        formats durations, sizes and names
//	tally         holds the conclusions: health, votes and quorum
//	facts         answers questions about what was observed, and defines the common terms
//	diagnosis     finds out why a member fails
//	remedy        writes advice
//	finding       defines findings and their codes
//	memberhealth  decides the health and the vote of each member
//	membership    decides who belongs to the cluster, and who leads
//	checks        finds all other problems, by subject
//	quorum        counts the votes
//	revise        removes superseded findings, sorts the rest, withholds harmful advice, and chooses the next step
//	verdict       derives the verdict and its explanation
//	automatic     decides from the final findings whether a standing order replaces a member
//	drain         decides from finished reports whether a node may be drained
//
// The packages from memberhealth to verdict are the stages. The first stages take turns, because each needs results of the others:
//  1. membership ends the evaluation early if the input only points to an etcd elsewhere.
//  2. For each member, memberhealth decides the health and the vote, and checks.OfMember run.
//  3. membership adds the missing members. Then memberhealth explains pending pods, and records backup times and lag.
//  4. membership looks for a split and finds the leader. Then checks.OfCluster run.
//  5. membership infers what logs and flags say about the member list.
//  6. quorum counts the votes. Then checks.AfterQuorum run.
//  7. revise adds the finding about the quorum and revises all findings. Then verdict summarizes them.
//  8. automatic adds a notice about the standing order, which changes neither the verdict nor the next step.
package health
