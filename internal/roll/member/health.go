// Package member answers questions about a single member: its health, its PVCs, its database and its progress in the task. Package state answers the
// questions that involve other members or the procedure.
package member

import (
	"fmt"
	"strings"

	"golang.org/x/mod/semver"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/memberchange"
)

// IsHealthyVoter reports whether the member counts for the quorum (rule 1). A member does not count if its state is unknown, or if its pod or one of
// its PVCs is being deleted.
func IsHealthyVoter(m *view.Member) bool {
	podMayBeGone := !m.Pod.Exists || m.Pod.Unknown || m.Pod.Terminating
	leaving := podMayBeGone || m.ClaimsUnknown || HasTerminatingClaim(m)
	return memberchange.Member{
		Unknown: m.Unknown, Answers: m.Answers, Votes: m.Votes, Serves: m.Serves, ListedAsVoter: m.Listed == view.Voter, Leaving: leaving,
	}.HealthyVoter()
}

// IsHealthyWithoutAlarm reports whether the member is a healthy voter and has no alarm.
func IsHealthyWithoutAlarm(m *view.Member) bool { return IsHealthyVoter(m) && len(m.Alarms) == 0 }

// ReasonUnlisted is the result of ExplainUnhealthy for a member that is missing from the member list.
const ReasonUnlisted = "is not in the member list"

// ExplainUnhealthy says why a member is not healthy. The text is meant to follow the member's name.
func ExplainUnhealthy(m *view.Member) string {
	switch {
	case m.Pod.Unknown:
		return "cannot be checked, because its pod could not be read"
	case !m.Pod.Exists:
		return "has no pod"
	case m.Pod.Terminating:
		return "is terminating"
	case m.ClaimsUnknown:
		return "cannot be checked, because its PVCs could not be read"
	case HasTerminatingClaim(m):
		return "has a PVC that is being deleted"
	case m.Pod.Pending:
		return "has a pod that has not started" + advice.Prefixed(": ", m.Pod.Message)
	case m.Unknown:
		return "could not be queried" + advice.Prefixed(": ", m.Why)
	case !m.Answers:
		return "does not respond" + advice.Prefixed(": ", m.Why)
	case m.Listed == view.NotListed:
		return ReasonUnlisted
	case !m.Votes || m.Listed == view.Learner || m.Listed == view.UnstartedLearner:
		return "is a learner"
	case m.Listed == view.Unstarted:
		return "was added to the cluster and has never started"
	case !m.Serves:
		return "has not responded to a linearizable read" + advice.Prefixed(": ", m.Why)
	case len(m.Alarms) > 0:
		return "has alarm " + strings.Join(m.Alarms, ", ")
	default:
		return "is healthy"
	}
}

// ExplainLostNode says that the member's node is unreachable, and what to do about that.
func ExplainLostNode(m *view.Member) string {
	return fmt.Sprintf("node %s of %s is unreachable. Bring the node back, or power the node off and add the taint "+
		"node.kubernetes.io/out-of-service=nodeshutdown:NoExecute", m.Pod.Node, m.Name)
}

// HasReportedVersion reports whether the member is desired and has just returned its version.
func HasReportedVersion(m *view.Member) bool { return m.Wanted && m.Answers && m.Version != "" }

// NeedsAllVotersToAdd reports whether the member's version refuses to add a member, even a learner, while any voter is down (etcd#21641, fixed in
// 3.5.30 and 3.6.11).
func NeedsAllVotersToAdd(m *view.Member) bool {
	v := "v" + m.Version
	early36 := semver.Compare(v, "v3.6.0") >= 0 && semver.Compare(v, "v3.6.11") < 0
	return semver.IsValid(v) && (semver.Compare(v, "v3.5.30") < 0 || early36)
}
