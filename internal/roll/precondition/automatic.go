package precondition

import (
	"cmp"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Nobody has confirmed an automatic replacement, so the task does not wait or make do where a person's task would (rule 8). These checks
// apply to every decision until the member's point of no return.

// checkProofStillHolds ends an automatic replacement unchanged if the cluster is no longer as the controller has found it.
func checkProofStillHolds(s *state.State, m *view.Member) *decision.Decision {
	if s.Task.Automatic == nil || m.Record.Phase == v1alpha1.TaskMemberDone {
		return nil
	}
	why := explainWithdrawal(s, m)
	if why == "" {
		return nil
	}
	o := view.Obstacle{
		Reason:  v1alpha1.TaskReasonWithdrawn,
		Message: m.Name + " was not replaced, and keeps its volumes and its entry in the member list, because " + why,
	}
	if s.Task.Begun { // The record makes the procedure release the member, even if the cause has gone by then.
		return decision.GiveUp(o)
	}
	return decision.Refuse(safety.RuleNoAutomaticRepair, o.Reason, "%s", o.Message)
}

// explainWithdrawal returns an empty string if an automatic replacement may continue.
func explainWithdrawal(s *state.State, m *view.Member) string {
	isOther := func(o *view.Member) bool { return o != m && (o.Wanted || o.Listed != view.NotListed) }
	// Without quorum, no member is healthy, and the one that does not respond is the cause.
	unhealthy := cmp.Or(
		s.Find(func(o *view.Member) bool { return isOther(o) && !o.Answers }),
		s.Find(func(o *view.Member) bool { return isOther(o) && !member.IsHealthyWithoutAlarm(o) }),
	)
	hashes := m.Record.Comparison
	switch {
	case m.Serves:
		return "the member serves again"
	case m.Answers && !m.Votes:
		return "the member has begun to rejoin"
	case s.Membership.Alone == m.Name:
		return "the member has started a cluster of its own"
	case !hasClaimOfProof(s, m):
		return "the member's PVC has changed since the task was created"
	case unhealthy != nil:
		return unhealthy.Name + " " + member.ExplainUnhealthy(unhealthy)
	case hashes == nil: // The comparison precedes the member's turn.
	case len(hashes.Differing) > 0:
		return "the data of " + plural.Enumerate(hashes.Differing) + " differs"
	case s.Find(func(o *view.Member) bool { return isOther(o) && !slices.Contains(hashes.Majority, o.Name) }) != nil:
		return "the data of the other members could not be compared"
	}
	return ""
}

// hasClaimOfProof reports whether the member has the PVC to which the proof applies, or still lacks its PVC.
func hasClaimOfProof(s *state.State, m *view.Member) bool {
	uid := string(s.Task.Automatic.ClaimUID)
	if uid == "" {
		return len(m.Missing) > 0
	}
	return slices.ContainsFunc(m.Claims, func(c view.Claim) bool { return c.UID == uid })
}
