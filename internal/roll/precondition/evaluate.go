package precondition

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/effect"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
)

// This file runs the rows of the table in table.go. Callers name an effect instead of single checks, so a new row protects every procedure
// with that effect.

// Check returns the decision of the first failed row that applies to the effects. It returns nil if all rows pass. m is the member concerned, and may
// be nil for effects on the whole cluster.
func Check(s *state.State, effects effect.Set, m *view.Member) *decision.Decision {
	return findFirstFailure(s, effects, m, nil)
}

func findFirstFailure(s *state.State, effects effect.Set, m *view.Member, chosen *decision.Decision) *decision.Decision {
	for i := range table {
		if r := &table[i]; r.appliesTo.Has(effects) {
			if d := r.check(s, m, chosen); d != nil {
				return d
			}
		}
	}
	return nil
}

// AllowHarmless returns the decision to take a step that disrupts no member, or the failure of a precondition for such steps.
func AllowHarmless(s *state.State, st step.Step, message string) *decision.Decision {
	if d := Check(s, effect.ChangesHarmlessly, s.FindCurrentOrNext()); d != nil {
		return d
	}
	return decision.Act(st, "%s", message)
}

// Failure is a precondition that is not met.
type Failure struct {
	// Name and Rule are those of the row in the table.
	Name string
	Rule int
	// Decision is a refusal, a wait, or a step that must be taken first.
	Decision *decision.Decision
}

// ListFailures is like Check, but returns every failed row, in the order of the table. It skips the trial of images, which needs a chosen step.
func ListFailures(s *state.State, effects effect.Set, m *view.Member) (failures []Failure) {
	for i := range table {
		if r := &table[i]; r.appliesTo.Has(effects) {
			if d := r.check(s, m, nil); d != nil {
				failures = append(failures, Failure{Name: r.name, Rule: r.rule, Decision: d})
			}
		}
	}
	return failures
}

// Preflight checks the effects that the procedure declares. A failed row for effect.SelectsMembers is returned alone. Other refusals are
// reported together, because each fix may restart the pods. A refusal that repeats the first refusal's reason is omitted. Preflight returns
// nil if all rows pass.
func Preflight(s *state.State) *decision.Decision {
	if d := Check(s, effect.SelectsMembers, nil); d != nil {
		return d
	}
	var first *decision.Decision
	for _, failure := range ListFailures(s, s.Procedure.Effects(), nil) {
		switch d := failure.Decision; {
		case first == nil, first.Kind == decision.KindWait && d.Kind == decision.KindRefuse:
			// A refusal takes precedence, so that the user does not wait for a task that is refused afterwards.
			first = d
		case first.Kind == decision.KindRefuse && d.Kind == decision.KindRefuse && d.Reason != first.Reason:
			first.Message += ". In addition, " + d.Message
		}
	}
	return first
}

// memberCheck checks a precondition for one member, or for the cluster if it ignores m.
type memberCheck func(s *state.State, m *view.Member) *decision.Decision

// rowCheck is the check of a row. chosen is nil unless Guard checks effect.AnyStep.
type rowCheck func(s *state.State, m *view.Member, chosen *decision.Decision) *decision.Decision

// once runs a check once, for the member concerned.
func once(c memberCheck) rowCheck {
	return func(s *state.State, m *view.Member, _ *decision.Decision) *decision.Decision { return c(s, m) }
}

// onceOrWait is like once, but a task that has begun waits instead of failing.
func onceOrWait(c memberCheck) rowCheck {
	return func(s *state.State, m *view.Member, _ *decision.Decision) *decision.Decision {
		if s.Task.Begun {
			return decision.AsWait(c(s, m))
		}
		return c(s, m)
	}
}

// forAllMembers runs a check for every member.
func forAllMembers(c memberCheck) rowCheck { return once(checkEach(c, isAnyMember)) }

// forTaskMembers runs a check for each member that the task names.
func forTaskMembers(c memberCheck) rowCheck { return once(checkEach(c, isTaskMember)) }

// forOtherMembers runs a check for each member except the member concerned.
func forOtherMembers(c memberCheck) rowCheck { return once(checkEach(c, isOtherMember)) }

// forStep runs a check for the chosen step.
func forStep(c func(*state.State, *decision.Decision) *decision.Decision) rowCheck {
	return func(s *state.State, _ *view.Member, chosen *decision.Decision) *decision.Decision {
		if chosen == nil {
			return nil
		}
		return c(s, chosen)
	}
}

// checkEach returns a check that reports the first failure among the selected members.
func checkEach(r memberCheck, selected func(o, concerned *view.Member) bool) memberCheck {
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
