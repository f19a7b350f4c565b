// Package health evaluates a cluster from its facts. It makes findings, and derives one verdict from them. It does no I/O and reads no clock,
// so the same facts at the same time always get the same verdict.
//
// The evaluation follows three rules:
//   - What is unknown is not healthy. A published status without a current heartbeat is unknown.
//   - Only voters count for the quorum. A learner is not a voter, and a member that has never started may not be one.
//   - A verdict claims only what the facts prove. Quorum is Held or Lost only if no unknown fact could change that.
//
// This package has the public types, and judge.go calls the stages. The work is done by internal packages, each of which imports only packages
// above it in this list:
//
//	phrase      formats durations, sizes and names
//	state       holds the conclusions: health, votes and quorum
//	facts       answers questions about what was observed, and defines the common terms
//	diagnosis   finds out why a member fails
//	remedy      writes advice
//	finding     defines findings and their codes
//	members     stage 1: decides the health and the vote of each member
//	membership  stage 2: decides who belongs to the cluster, and who leads
//	checks      stage 3: finds all other problems, by subject
//	quorum      stage 4: counts the votes
//	revise      stage 5: removes superseded findings, sorts the rest, and overrides harmful advice
//	verdict     stage 6: derives the verdict and its explanation
//	drain       decides from finished reports whether a node may be drained
package health
