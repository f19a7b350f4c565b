// Package members decides the health and the vote of each member, and returns the findings that say why a member does not serve.
//
// The best available source decides: the member's own response (live.go), else its published status (published.go), else its pod, Lease and node
// (pods.go, leases.go, nodes.go). A bare log is the last resort (log_file.go). What is unknown is never healthy.
//
// A failure finding says that a member is down. The functions named explain* add the cause to that finding, from the diagnosis (failure_cause.go)
// or from what keeps a pod pending (pending_pod.go). Start reading at Evaluate.
package members
