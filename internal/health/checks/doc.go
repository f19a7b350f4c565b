// Package checks finds the problems that do not decide a member's vote, such as alarms, full volumes, failing rollouts and late backups.
// Each file has the checks of one subject, and checks.go lists the top-level checks, some of which call further checks.
//
// A check reads the facts and a read-only view of the state. It adds findings to a list of its own, which the Checker returns as a Result. A check can
// ask whether something has been reported already, but cannot change or remove that finding. Package revise does that.
//
// The overview of package facts defines the common terms. A warning makes the cluster Degraded, and a notice does not.
//
// # Adding a finding
//
//  1. Declare the code in internal/health/finding/codes.go, with its name and the urgency of its advice.
//  2. Call ck.found.Add(code, severity, subject, message, advice.Do("...")) in the file that fits. The subject is a member's name, or
//     empty for the cluster. checkInitialClusterState in statefulset.go is an example.
//     Read the facts from ck.Cluster. For example, ck.Cluster.Wanted.Or(0) is the desired size, or 0 if the size is unknown.
//  3. List a new check in checks.go, under AfterQuorum if the check reads the quorum.
//  4. Write the page, the row in the index and a test, as shown below. Then run 'go test ./internal/health'.
//
// The page in docs/findings is named after the code, and gives every possible severity in bold. Each of these sections needs text. Only a section
// "Public issues" may follow.
//
//	# MyCode
//
//	Severity: **Warning** if ..., otherwise **Notice**
//
//	## What it means
//	## How it is detected
//	## What to do
//	## When it can be wrong
//
// The row in docs/findings/README.md has the same position as the code in internal/health/finding/codes.go, and lists the worst severity first:
//
//	| [MyCode](FILE OF THE PAGE) | Warning, Notice | what the finding means |
//
// The test belongs in internal/health, for example beside TestBootstrapsAgain in workload_test.go. cluster(n, changes...) builds n healthy
// members with published statuses, and asked builds members that were queried. findingsOf returns "Severity subject: message | advice".
//
//	func TestMyCode(t *testing.T) {
//		broken := cluster(3, func(c *model.Cluster) { /* Set the facts that cause the finding. */ })
//		if got := findingsOf(broken, MyCode); !strings.HasPrefix(got, "Warning : the message") {
//			t.Errorf("the broken cluster has %q", got)
//		}
//		if got := findingsOf(cluster(3), MyCode); got != "" {
//			t.Errorf("a healthy cluster has %q", got)
//		}
//	}
package checks
