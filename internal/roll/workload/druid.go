package workload

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/precondition"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A task is not the only writer of an Etcd resource. On a Gardener seed, other components replace its annotations, scale it to zero, and reset its
// storage size.

// suspendDruid returns the step that lets the task change the StatefulSet. It returns nil if etcd-druid is suspended already, or does not manage the
// cluster.
func suspendDruid(s *state.State) *decision.Decision {
	if w := &s.Workload; !w.Druid || w.Suspended {
		return nil
	}
	return precondition.AllowHarmless(s, step.Step{Name: step.SuspendDruid},
		"suspend etcd-druid's reconciliation of the cluster, and turn off its protection of the cluster's objects")
}

// UnprotectDruid returns the step that lets the task replace PVCs. etcd-druid keeps reconciling, because it has nothing to undo, so the shoot's
// reconciliation does not have to wait. It returns nil if the step is not needed.
func UnprotectDruid(s *state.State) *decision.Decision {
	if w := &s.Workload; !w.Druid || w.Suspended || w.Unprotected {
		return nil
	}
	return precondition.AllowHarmless(s, step.Step{Name: step.UnprotectDruid},
		"turn off etcd-druid's protection of the cluster's objects, without suspending reconciliation")
}

// RestoreDruidAnnotations sets annotations again that someone has removed. It checks no precondition, because without the annotations etcd-druid would
// deny the steps that bring a member back.
func RestoreDruidAnnotations(s *state.State) *decision.Decision {
	switch w := &s.Workload; {
	case !w.Druid || w.Suspended:
		// Suspended means that both annotations are in place, so neither has to be restored.
	case w.HadSuspended || w.StrategyHeld:
		// While the task has set OnDelete (StrategyHeld), etcd-druid must be suspended, or etcd-druid would revert the strategy.
		return SuspendAgain()
	case w.HadUnprotected && !w.Unprotected:
		return decision.Act(step.Step{Name: step.UnprotectDruid}, "turn off etcd-druid's protection again, because the annotation was removed from the Etcd")
	}
	return nil
}

// SuspendAgain returns the step for a task whose annotations were removed from the Etcd.
func SuspendAgain() *decision.Decision {
	return decision.Act(step.Step{Name: step.SuspendDruid}, "suspend etcd-druid again, because the annotations were removed from the Etcd")
}

// ReleaseDruid returns the step that returns the cluster to etcd-druid. It returns nil if the task has neither suspended etcd-druid nor turned off its
// protection.
func ReleaseDruid(s *state.State) *decision.Decision {
	switch w := &s.Workload; {
	case !w.SuspendedByUs:
		return nil
	case w.Unprotected && !w.Suspended:
		return decision.Act(step.Step{Name: step.ReleaseDruid}, "turn on etcd-druid's protection of the cluster's objects again")
	}
	return decision.Act(step.Step{Name: step.ReleaseDruid}, "resume etcd-druid's reconciliation of the cluster")
}

// MayResumeDruidEarly reports whether the task may resume etcd-druid before the last comparison, which only reads and can take minutes. etcd-druid must
// have no pod to replace, because the members would then restart before their data was compared (rule 22).
func MayResumeDruidEarly(s *state.State) bool {
	w := &s.Workload
	isSetFinal := w.Right && !w.SizeDiffers && w.Seen
	return w.Suspended && w.DruidIdle && isSetFinal && !s.HasOutdatedPod()
}

// recreateAfter is how old a StatefulSet must be before the task deletes the StatefulSet again. If two deletions follow within seconds, the garbage
// collector deletes the pods (kubernetes#131284).
const recreateAfter = 30 * time.Second

// FollowEtcdSize returns the next step that gives the claim template the size to which someone has reset the Etcd. etcd-druid cannot change the
// template, and would fail forever. The task does not change the Etcd again, because the other writer would reset it again. It returns nil if no step
// is needed.
func FollowEtcdSize(s *state.State) *decision.Decision {
	w, aborted := &s.Workload, s.Task.Desired == v1alpha1.DesiredAborted
	switch {
	case !w.SizeDiffers || w.Set != view.SetPresent:
	case !w.YieldedAt.IsZero() && (aborted || s.Task.Refusal.Reason != ""): // Otherwise the procedure prepares the StatefulSet.
		// The task must be able to end, so it waits only for a limited time and ignores a refusal.
		if d := Prepare(s); d != nil && (d.Kind == decision.KindAct || (d.Kind == decision.KindWait && s.Now.Sub(w.YieldedAt) < state.ReturnTimeout)) {
			return d
		}
	case s.Storage.KeepTemplate || !w.Right:
		// The task has not given the template its own size, so there is nothing to undo.
	case aborted && s.WasSetRecreated(), !aborted && s.AreMembersFinished() && s.Task.Unequal == "":
		// The template is only changed when no further member will get a PVC from it.
		if s.Now.Sub(w.RecreatedAt) < recreateAfter {
			return decision.Wait(safety.RuleRecordSteps, v1alpha1.TaskReasonAdopting,
				"the Etcd's size was reverted, and the StatefulSet is too new to be recreated with that size")
		}
		return yieldTemplate("spec.storageCapacity of the Etcd was changed by somebody else")
	}
	return nil
}

func yieldTemplate(why string) *decision.Decision {
	return decision.Act(step.Step{Name: step.YieldTemplate}, "leave the claim template to etcd-druid, because %s. The PVCs keep the requested size", why)
}
