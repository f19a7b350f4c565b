// Package health evaluates a cluster from its facts, as 'kubectl etcdmember status' does. The package does no I/O and reads no clock.
package health

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

type (
	// Options are the inputs of Judge besides the facts. Set at least Now.
	Options = health.Options
	// Report is the result of evaluating a cluster.
	Report = health.Report
	// Finding is one observation that a user should know. Its Code has a page in docs/findings.
	Finding = health.Finding
	// Verdict summarizes the health of a cluster.
	Verdict = verdict.Verdict
)

// docs/reference/status.md defines the verdicts.
const (
	Healthy    = verdict.Healthy
	Degraded   = verdict.Degraded
	Unhealthy  = verdict.Unhealthy
	Unknown    = verdict.Unknown
	Hibernated = verdict.Hibernated
)

// Judge evaluates a cluster, and returns its members, quorum, findings and verdict.
func Judge(c model.Cluster, o Options) Report { return health.Judge(c, o) }

// ClusterConditions returns the conditions ClusterReady and ClusterAllMembersReady. Their LastTransitionTime is now, so set them with
// meta.SetStatusCondition.
func ClusterConditions(c model.Cluster, now time.Time) []metav1.Condition {
	return health.ClusterConditions(c, now)
}
