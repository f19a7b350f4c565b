package procedure

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/precondition"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// This file moves leadership to another member. Its only step is TransferLeader.

// leaderMove transfers leadership.
type leaderMove struct{ state.Defaults }

// Effects declares that no member is changed.
func (leaderMove) Effects() state.Effects {
	return state.None
}

// NeedsChange is always false.
func (leaderMove) NeedsChange(*state.State, *view.Member) bool { return false }

// Advance transfers leadership, and ends the task once the chosen member leads.
func (leaderMove) Advance(s *state.State, _ *view.Member) *decision.Decision {
	// If the user has named no member, MoveTo is empty until the first transfer is recorded, and then names the target of that transfer.
	to := s.Task.MoveTo
	if to != "" && s.Membership.Known && s.Membership.Leader == to {
		return &decision.Decision{Kind: decision.KindDone, Reason: v1alpha1.TaskReasonSucceeded, Message: to + " is the leader"}
	}
	if s.Wanted == 1 && !s.Task.Begun {
		return decision.Refuse(safety.RuleLeaderLast, v1alpha1.TaskReasonSingleMember, "the only member is always the leader. "+
			"No action is needed")
	}
	if to != "" && s.Member(to) == nil {
		return decision.Refuse(safety.RuleStopIfUnknown, v1alpha1.TaskReasonNotAMember, "%s is not a member of the cluster. Check the name of the new leader", to)
	}
	if d := precondition.BeforeHarmlessChange.Check(s, nil); d != nil {
		return d
	}
	leader := s.Member(s.Membership.Leader)
	if leader == nil {
		return decision.AwaitLeader()
	}
	for i := range s.Members {
		if o := &s.Members[i]; o != leader && s.CanBecomeLeader(o) && (to == "" || o.Name == to) {
			return decision.TransferLeadership(leader, o)
		}
	}
	if to != "" {
		return decision.Wait(safety.RuleLeaderLast, v1alpha1.TaskReasonNoHeir, "%s cannot become the leader, because the member %s", to, member.ExplainUnhealthy(s.Member(to)))
	}
	return decision.Wait(safety.RuleLeaderLast, v1alpha1.TaskReasonNoHeir, "no other voter is healthy and without alarms")
}

// IsPastPointOfNoReturn reports whether the member's pod was replaced. The procedure itself never begins a member.
func (leaderMove) IsPastPointOfNoReturn(_ *state.State, m *view.Member) bool {
	return member.IsPodReplaced(m)
}
