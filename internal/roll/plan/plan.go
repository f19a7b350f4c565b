// Package plan predicts the steps of a task. It calls the same engine as the controller does, and simulates each step and each wait on a copy of the
// View. It also estimates times, and writes the notes that accompany a plan.
package plan

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/engine"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/procedure"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/repair"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// maxDecisions limits the number of steps and waits in a plan. A roll of fifteen members with two PVCs each has fewer than 200.
const maxDecisions = 1000

// Simulate runs a task to its end, assuming that each step works, that members come back, and that nobody else changes the cluster. It returns the
// steps in order, and the last decision. That decision is the end of the task, a refusal, or a wait whose end cannot be predicted. A task that has not
// begun is refused if it would wait for a repair after some steps (rule 26).
func Simulate(v view.View) (steps []step.Step, end decision.Decision) {
	// The caller's members stay as they are.
	v.Members = slices.Clone(v.Members)
	for i := range v.Members {
		v.Members[i].Claims = slices.Clone(v.Members[i].Claims)
		v.Members[i].Record.OldClaims = maps.Clone(v.Members[i].Record.OldClaims)
		v.Members[i].Record.Volumes = maps.Clone(v.Members[i].Record.Volumes)
		v.Members[i].Copy.Claims = slices.Clone(v.Members[i].Copy.Claims)
	}
	// The loop sets Task.Begun after the first simulated step, so isNew keeps the state of the real task.
	isNew := !v.Task.Begun
	s := procedure.NewState(&v)
	mayCure := s.Procedure != nil && mayReviveMembers(s)
	// settling is the time that the next step waits for start scripts.
	var settling time.Duration
	for range maxDecisions {
		d, now := engine.DecideForPlan(v, isNew), v.Now
		v.Task.Refusal = cmp.Or(v.Task.Refusal, d.Refusal)
		switch {
		case d.Kind == decision.KindAct, d.Kind == decision.KindWait && d.Step.Name == step.AwaitFinish:
			// An upgrade's wait for the user's confirmation is shown as a step, so that the plan also shows what follows.
			d.Step.Takes, d.Step.TakesCold = estimateStep(s, d.Step, warmCache)+settling, estimateStep(s, d.Step, coldCache)+settling
			settling = 0
			steps = append(steps, d.Step)
			simulations[d.Step.Name](state.New(&v, s.Procedure), s.Member(d.Step.Member), d.Step)
			v.Task.Begun = v.Task.Begun || d.Kind == decision.KindAct
		case d.Kind == decision.KindWait && simulateWait(s, d):
			// The awaited event was simulated, so decide again.
			if d.Reason == v1alpha1.TaskReasonSettling {
				settling += v.Now.Sub(now)
			}
		case d.Kind == decision.KindWait && d.NeedsPerson && isNew && !mayCure:
			// The real task would take the steps so far, and then wait for a repair while it has the cluster's lock. The steps are dropped, because a
			// refused task takes none. If the task itself may be the repair (mayCure), the plan shows the steps and the wait instead.
			return nil, *repair.RefuseHopeless(&d)
		default:
			return steps, d
		}
	}
	return steps, *decision.Wait(safety.RuleNone, v1alpha1.TaskReasonPlanTooLong, "the plan has no end after %d steps, which is a bug", len(steps))
}

// mayReviveMembers reports whether the task may bring back members that are down. A plan cannot foresee which members return.
func mayReviveMembers(s *state.State) bool {
	// CanBeginAnyMember is true for an expansion and for a hibernated copy, which both work on members that are down. OutOfRoom marks a crashing member
	// that is copied to a larger volume. Each of these tasks can give a member the free space that the member needs to start.
	return s.CanBeginAnyMember() || s.Find(func(m *view.Member) bool { return m.OutOfRoom }) != nil
}
