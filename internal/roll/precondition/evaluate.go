package precondition

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
)

// check evaluates a precondition for one member, or for the cluster if it ignores m. It returns nil if the precondition is met.
type check func(s *state.State, m *view.Member) *decision.Decision

// List is an ordered list of preconditions.
type List []check

// Check returns the first failure, which is a refusal, a wait, or a step that must be taken first. It returns nil if all checks pass. m is the
// member concerned, and may be nil for a change to the whole cluster.
func (l List) Check(s *state.State, m *view.Member) *decision.Decision {
	for _, c := range l {
		if d := c(s, m); d != nil {
			return d
		}
	}
	return nil
}

// Failures is like Check, but returns every failure.
func (l List) Failures(s *state.State, m *view.Member) (failures []*decision.Decision) {
	for _, c := range l {
		if d := c(s, m); d != nil {
			failures = append(failures, d)
		}
	}
	return failures
}

// AllowHarmless returns the decision to take a step that disrupts no member, or the failure of a precondition for such steps.
func AllowHarmless(s *state.State, st step.Step, message string) *decision.Decision {
	if d := BeforeHarmlessChange.Check(s, s.FindCurrentOrNext()); d != nil {
		return d
	}
	return decision.Act(st, "%s", message)
}

// waitOnceBegun makes a task that has begun wait instead of failing.
func waitOnceBegun(c check) check {
	return func(s *state.State, m *view.Member) *decision.Decision {
		if s.Task.Begun {
			return decision.AsWait(c(s, m))
		}
		return c(s, m)
	}
}

// forAllMembers runs a check for every member.
func forAllMembers(c check) check { return checkEach(c, isAnyMember) }

// forTaskMembers runs a check for each member that the task names.
func forTaskMembers(c check) check { return checkEach(c, isTaskMember) }

// forOtherMembers runs a check for each member except the member concerned.
func forOtherMembers(c check) check { return checkEach(c, isOtherMember) }

// checkEach returns a check that reports the first failure among the selected members.
func checkEach(r check, selected func(o, concerned *view.Member) bool) check {
	return func(s *state.State, m *view.Member) *decision.Decision {
		for i := range s.Members {
			if o := &s.Members[i]; selected(o, m) {
				if d := r(s, o); d != nil {
					return d
				}
			}
		}
		return nil
	}
}

func isAnyMember(_, _ *view.Member) bool { return true }

func isTaskMember(o, _ *view.Member) bool { return o.Task }

func isOtherMember(o, m *view.Member) bool { return m == nil || o.Name != m.Name }

// toRefusal converts the result of a check in internal/safety. It returns nil if o is nil.
func toRefusal(o *safety.Objection) *decision.Decision {
	if o == nil {
		return nil
	}
	return decision.Refuse(o.Rule, o.Reason, "%s", o.Message)
}
