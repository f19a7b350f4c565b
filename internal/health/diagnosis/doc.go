// Package diagnosis finds out why a member fails. It makes no findings, and package remedy has the fix for each cause.
//
// A clue is a message from a log, an event or a container's state. A cause is a known reason for a failure, and causes.go has the pattern of each.
// A symptom is a cause that members also log when something else is wrong. A Diagnosis is the cause that explains a member best, with the clue that shows it.
//
// Diagnose collects the clues (clues.go), drops those that no longer apply (outdated_clues.go), matches the rest against the causes (diagnose.go),
// and corrects the result by what PVCs and pods show (objects.go). probes.go and scripts.go tell a failure of etcd from a failure of the
// programs around etcd. data_loss.go, peers.go and other_logs.go combine the evidence of several members.
package diagnosis
