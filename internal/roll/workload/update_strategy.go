package workload

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/precondition"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
)

// Under RollingUpdate, a change of the pod template makes the StatefulSet's controller stop pods, even while the task has another member down.
// That could cost the quorum, so the task sets OnDelete temporarily.

// NeedsOnDelete reports whether the StatefulSet's controller could replace outdated pods while a member has no data. That controller only checks the
// readiness of the pods that it has replaced itself.
func NeedsOnDelete(s *state.State) bool {
	if s.HasEffect(state.CreatesEmptyClaims) && s.Workload.Owner.Name != "" {
		return false // The owner would revert OnDelete. The admission policy etcdmember-rollouts, which the task has confirmed, blocks rollouts instead.
	}
	return s.HasEffect(state.ReplacesData) && s.Workload.Set == view.SetPresent && s.Workload.RollingUpdate
}

// SetOnDelete returns the step that stops the StatefulSet's controller from replacing pods until the last member is done.
func SetOnDelete(s *state.State) *decision.Decision {
	return decision.Act(step.Step{Name: step.HoldStrategy, UID: s.Workload.SetUID},
		"set the StatefulSet's updateStrategy to OnDelete, so that only the task replaces pods")
}

// RestoreStrategy restores the original update strategy. If the pod template was changed during the task, the StatefulSet's controller then replaces
// the pods.
func RestoreStrategy(s *state.State) *decision.Decision {
	if d := AwaitAdoption(s); d != nil {
		return d
	}
	if d := precondition.BeforeRestoringStrategy.Check(s, nil); d != nil {
		return d
	}
	st := step.Step{Name: step.RestoreStrategy, UID: s.Workload.SetUID}
	if !s.HasOutdatedPod() {
		return decision.Act(st, "restore the StatefulSet's update strategy")
	}
	return decision.Act(st, "restore the StatefulSet's update strategy, which then replaces pods because the template was changed")
}
