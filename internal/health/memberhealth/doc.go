// Package memberhealth decides the health and the vote of each member, and returns the findings that say why a member does not serve.
//
// The best available source decides: the member's own response (live.go), else its published status (published.go), else its pod, Lease and node
// (pods.go, leases.go, nodes.go). A bare log is the last resort (log_file.go). What is unknown is never healthy.
//
// A vote is what a member counts for in the quorum: up, down, unknown, or none for a member that is not a voter. VoteDown needs proof,
// because a wrong "quorum is lost" can lead to a needless restore. The overview of package facts defines the other terms.
//
// A failure finding says that a member is down. The functions named explain* add the cause to that finding, from the diagnosis (failure_cause.go)
// or from what keeps a pod pending (pending_pod.go). Start reading at Evaluate.
package memberhealth
