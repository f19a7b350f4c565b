// Package workload has the steps that procedures share to change the workload, which is the StatefulSet and, with etcd-druid, the Etcd resource.
package workload

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/precondition"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Prepare returns the next step that makes the workload ready for new volumes. It suspends etcd-druid, tests the storage, and recreates the
// StatefulSet, as far as the task needs that. It returns nil if the workload is ready.
func Prepare(s *state.State) *decision.Decision {
	w := &s.Workload
	if d := precondition.BeforeNewClaimTemplates.Check(s, nil); d != nil {
		return d
	}
	takeFromDruid := suspendDruid
	if s.Storage.KeepTemplate && w.Right && !s.HasEffect(state.ReplacesData) { // The StatefulSet does not change.
		// etcd-druid then has nothing to undo, and only its webhook would deny the changes to the PVCs.
		takeFromDruid = UnprotectDruid
	}
	if d := takeFromDruid(s); d != nil {
		return d
	}
	// A rejoining member gives up its old volume before the new one exists. Copies and expansions need no test, because the member keeps its
	// volume if they fail.
	if s.HasEffect(state.ReplacesData) && !s.Task.Proved {
		return testStorage(s)
	}
	return prepareSet(s)
}

// ChangeTemplatesLast is Prepare for a task that has created the new PVCs itself.
func ChangeTemplatesLast(s *state.State) *decision.Decision {
	switch {
	case !s.Workload.Right:
		return Prepare(s)
	case s.Workload.Orphaned:
		return AwaitAdoption(s)
	}
	return nil
}

// testStorage creates and mounts test volumes before any member depends on a new volume.
func testStorage(s *state.State) *decision.Decision {
	if c := s.Storage.Canary; s.Storage.CanaryLate && (c == view.CanaryWaiting || c == view.CanaryIncomplete) {
		return decision.GiveUp(view.Obstacle{Reason: v1alpha1.TaskReasonProvingStorage,
			Message: "the test volumes were not mounted in time: " + s.Storage.CanaryMessage})
	}
	switch s.Storage.Canary {
	case view.CanaryNone, view.CanaryIncomplete:
		return precondition.AllowHarmless(s, step.Step{Name: step.ProveStorage}, "create and mount a test volume in each zone")
	case view.CanaryWaiting:
		return decision.Wait(safety.RuleNone, v1alpha1.TaskReasonProvingStorage, "%s", s.Storage.CanaryMessage)
	case view.CanaryLeaving:
		return decision.Wait(safety.RuleNone, v1alpha1.TaskReasonRemovingProof, "the test volumes are being deleted: %s", s.Storage.CanaryMessage)
	default:
		return decision.Act(step.Step{Name: step.RemoveProof}, "delete the test volumes and their pods")
	}
}

// prepareSet changes the claim templates. The templates are immutable, so the StatefulSet is recreated while its pods keep running.
func prepareSet(s *state.State) *decision.Decision {
	switch w := &s.Workload; {
	case w.Set == view.SetUnknown:
		return decision.Wait(safety.RuleStopIfUnknown, v1alpha1.TaskReasonWorkloadNotRead, "the StatefulSet could not be read")
	case w.Set == view.SetDeleting:
		return decision.Wait(safety.RuleNone, v1alpha1.TaskReasonSetDeleting, "the StatefulSet is being deleted")
	case w.Set == view.SetAbsent:
		// The engine recreates the StatefulSet earlier if the manifest is intact, so this case means that the manifest is not.
		return decision.Wait(safety.RuleNoAutomaticRepair, v1alpha1.TaskReasonManifestLost,
			"this task deleted the StatefulSet, and the saved manifest is missing or was changed. Restore the StatefulSet or the saved manifest")
	case !w.Right:
		return orphanSet(s)
	}
	if d := AwaitAdoption(s); d != nil || !NeedsOnDelete(s) {
		return d
	}
	// Let the StatefulSet's controller finish a rollout that has begun.
	if d := precondition.BeforeHarmlessChange.Check(s, s.FindCurrentOrNext()); d != nil {
		return d
	}
	return SetOnDelete(s)
}

// orphanSet deletes the StatefulSet without its pods, after each pod exists and is adopted, and the manifest is saved.
func orphanSet(s *state.State) *decision.Decision {
	if d := precondition.BeforeOrphaningPods.Check(s, s.FindCurrentOrNext()); d != nil {
		return d
	}
	w := &s.Workload
	switch {
	case w.StrategyHeld && s.ExplainKeepingOnDelete() == "":
		return RestoreStrategy(s) // The saved manifest must have the original strategy.
	case w.Druid && !w.CapacitySet && w.SizePinned && !s.HasEffect(state.ReplacesData):
		// The Etcd would not keep the new size. A copy or an expansion can change the PVCs alone, but a rejoin depends on the templates.
		return yieldTemplate("an admission webhook overwrites spec.storageCapacity of the Etcd")
	case w.Druid && !w.CapacitySet:
		// The Etcd needs the size of the new template, or etcd-druid would fail to reconcile after the task.
		return decision.Act(step.Step{Name: step.SetCapacity}, "set spec.storageCapacity of the Etcd")
	case !w.Kept || w.OldSetUID == "":
		return decision.Act(step.Step{Name: step.KeepManifest, UID: w.SetUID}, "save the StatefulSet's manifest")
	}
	return decision.Act(step.Step{Name: step.OrphanSet, UID: w.SetUID},
		"delete the StatefulSet but not its pods, to recreate it with new claim templates (%s)", w.Wrong)
}

// AwaitAdoption waits until the StatefulSet's controller has observed the new StatefulSet and adopted the pods.
func AwaitAdoption(s *state.State) *decision.Decision {
	for _, m := range s.Members {
		if m.Wanted && m.Pod.Exists && !m.Pod.Owned {
			return decision.Wait(safety.RuleNone, v1alpha1.TaskReasonAdopting, "the StatefulSet has not yet adopted the pod of %s", m.Name)
		}
	}
	if s.Workload.Orphaned && !s.Workload.Seen {
		return decision.Wait(safety.RuleNone, v1alpha1.TaskReasonAdopting, "the StatefulSet's controller has not observed the new StatefulSet yet")
	}
	return nil
}

// RecordIntent notes on the workload how the PVCs differ from their templates. It returns nil if the note is up to date.
func RecordIntent(s *state.State) *decision.Decision {
	if s.Task.IntentNoted && s.Workload.Owner.Name != "" {
		return nil // Write the note only once, because an owner may remove the note each time.
	}
	switch i := s.Storage.Intent; i {
	case s.Storage.RecordedIntent:
		return nil
	case model.ClaimIntent{}:
		return decision.Act(step.Step{Name: step.RecordIntent}, "remove the note that the PVCs differ from their templates")
	default:
		return decision.Act(step.Step{Name: step.RecordIntent}, "record on the workload that the PVCs intentionally differ from their templates: %s", i)
	}
}
