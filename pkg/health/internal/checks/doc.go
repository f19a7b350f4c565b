// Package checks finds the problems that do not decide a member's vote, such as alarms, full volumes, failing rollouts and late backups.
// Each file has the checks of one subject, and checks.go lists all checks.
//
// A check reads the facts and a read-only view of the state. It adds findings to a list of its own, which the Checker returns as a Result. A check can
// ask whether something has been reported already, but cannot change or remove that finding. Package revise does that.
//
// To add a finding, call ck.found.Add in the check of its subject, add the code to finding/codes.go, and write the code's page in
// docs/findings. Add a row to docs/findings/README.md, in the order of codes.go. List a new check in checks.go, under AfterQuorum if the
// check reads the quorum.
package checks
