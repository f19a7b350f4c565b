package engine

import (
	"fmt"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/precondition"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Only one member is in progress at a time, so that the other members keep the quorum. This file chooses that member, and passes it to the
// procedure.

// chooseNextMember skips a member that needs no change, or begins the first member in the queue. It returns nil if no member is left.
func chooseNextMember(s *state.State) *decision.Decision {
	for i := range s.Members {
		m := &s.Members[i]
		if !s.IsAwaitingTurn(m) {
			continue
		}
		if d := precondition.BeforeInspectingMember.Check(s, m); d != nil {
			return d
		}
		// An unhealthy member with the newest template is not skipped, because the template may be the cause.
		if s.NeedsChange(m) || (s.HasEffect(state.AppliesTemplate) && !member.IsHealthyVoter(m)) {
			continue
		}
		return decision.Act(step.Step{Name: step.SkipMember, Member: m.Name}, "%s", s.Procedure.ExplainSkip(m))
	}
	queue := s.Queue()
	// A template that may be faulty must not reach another healthy member. A member that is down already may get the template, because stopping
	// that member takes nothing from the quorum.
	if s.HasEffect(state.AppliesTemplate) && (len(queue) == 0 || s.CanBecomeLeader(queue[0])) {
		if d := precondition.BeforeSpreadingTemplate.Check(s, nil); d != nil {
			return d
		}
	}
	if len(queue) == 0 {
		return nil
	}
	return beginMember(s, queue[0])
}

// beginMember makes m the member in progress, once the preconditions allow disrupting m.
func beginMember(s *state.State, m *view.Member) *decision.Decision {
	if member.IsPending(m) && !m.NotAfter.IsZero() && s.Now.After(m.NotAfter) {
		return decision.GiveUp(view.Obstacle{Reason: v1alpha1.TaskReasonExpired, Message: fmt.Sprintf(
			"the turn of %s has not come by its deadline, %s, so the remaining members were not changed", m.Name, m.NotAfter.UTC().Format(time.RFC3339))})
	}
	begin := decision.Act(step.Step{Name: step.BeginMember, Member: m.Name, UID: m.Pod.UID}, "begin with %s", m.Name)
	// An expansion or a hibernated copy needs no quorum, and a larger volume may be what an unhealthy member needs. A member that is known to be
	// missing from the member list still gets the usual checks.
	if s.CanBeginAnyMember() && (m.Listed != view.NotListed || !s.Membership.Known) {
		return begin
	}
	if d := precondition.BeforeBeginningMember.Check(s, m); d != nil {
		return d
	}
	return begin
}

// advanceMember asks the procedure for the next step of the member in progress.
func advanceMember(s *state.State, m *view.Member) *decision.Decision {
	if d := precondition.BeforeInspectingMember.Check(s, m); d != nil {
		return d
	}
	return s.Procedure.Advance(s, m)
}

// settleMember asks a procedure that holds members for an urgent step. It returns nil if there is no such step, or if m is nil.
func settleMember(s *state.State, m *view.Member) *decision.Decision {
	if holder, ok := s.Procedure.(state.Holder); ok && m != nil {
		return holder.Settle(s, m)
	}
	return nil
}
