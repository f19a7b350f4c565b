// Package copying gives each member new volumes with a copy of its old volumes. The member keeps its ID.
//
// Prepare turns off etcd-druid's protection, and saves the StatefulSet's manifest. Then each member goes through these steps:
//
//  1. StartCopy creates the new volumes under temporary PVCs, and a pod that copies while the member runs. For the first member,
//     PrepareCopies then does the same for the other members (early.go). The copying pods take turns to read (turns.go).
//  2. RetainCopy sets the old and the new volumes to Retain.
//  3. HoldMember puts a finalizer on the member's pod, so that no replacement pod can start.
//  4. EvictPod stops the member. A pod that is not ready is deleted instead.
//  5. CompleteCopy runs the last pass, which copies the remaining changes and checks the copy.
//  6. SwitchVolumes binds the member's PVCs to the new volumes.
//  7. StartOnCopy releases the member. This is the point of no return.
//  8. ResetReclaimPolicy restores the reclaim policy of the new volumes.
//  9. FinishMember follows when the member votes again and has soaked.
//
// The engine and the preconditions add shared steps, such as CreateBudget, CompareHashes, BeginMember, TransferLeader and BeginSoak.
//
// Advance chooses the steps while the member is free to run (1 to 4, and 9). Settle chooses the steps from the stop to the release (5 to 8). If the
// copy fails or is aborted before step 7, the member returns to its old volumes (failure.go).
//
// Conclude changes the claim templates last, so that nothing has changed if the first copy fails.
package copying

import (
	"cmp"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/precondition"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/storage"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/workload"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Procedure copies the volumes of one member at a time.
type Procedure struct {
	state.Defaults
	// IsHibernated is true if the members have no pods. The task then starts no member. A placeholder pod holds the member in case the cluster wakes up.
	IsHibernated bool
}

var _ state.Holder = Procedure{}

// Effects declares that volumes are copied, and that members are stopped unless the cluster is hibernated.
func (p Procedure) Effects() state.Effects {
	if p.IsHibernated {
		return state.CopiesVolumes
	}
	return state.InterruptsMembers | state.RestartsPods | state.CopiesVolumes
}

// NeedsChange reports whether a PVC differs from the request, or the user has asked to renew all volumes.
func (Procedure) NeedsChange(s *state.State, m *view.Member) bool {
	return (len(m.Claims) > 0 && s.Storage.Renew) || member.FindWrongClaim(m) != nil
}

// Prepare turns off etcd-druid's protection and saves the manifest. Saving also tries the new claim templates in a dry run (rule 13).
func (Procedure) Prepare(s *state.State) *decision.Decision {
	if !s.HasWorkLeft() {
		return nil
	}
	// Skip this after the last member. Otherwise a failing task would turn off the protection that its cleanup has just turned on.
	if d := workload.UnprotectDruid(s); d != nil && !s.AreMembersFinished() {
		return d
	}
	// Right is true if the claim templates already match the request. OldSetUID is set once the manifest is saved.
	if w := &s.Workload; !w.Right && w.OldSetUID == "" {
		return precondition.AllowHarmless(s, step.Step{Name: step.KeepManifest, UID: w.SetUID},
			"save the StatefulSet's manifest, and test the new claim templates with a dry run")
	}
	return nil
}

// Advance copies while the member runs, and then holds and stops the member. After the release, it waits for the member to return.
func (Procedure) Advance(s *state.State, m *view.Member) *decision.Decision {
	if m.Record.Released {
		return awaitReleased(s, m)
	}
	if d := copyWhileRunning(s, m); d != nil {
		return d
	}
	if d := precondition.BeforeLastPass.Check(s, m); d != nil {
		return d
	}
	switch c := &m.Copy; {
	case s.IsHibernatedCopy():
		return decision.Act(step.Step{Name: step.HoldMember, Member: m.Name},
			"create a placeholder for the pod of %s, so that the member stays down if the cluster wakes up", m.Name)
	case !c.Pod.Held || !c.GuardConfirmed || c.Pod.UID != m.Pod.UID:
		// The guard is an admission policy that keeps the StatefulSet from creating an empty PVC while the PVCs are switched.
		// This guard is unrelated to precondition.Guard.
		return decision.Act(step.Step{Name: step.HoldMember, Member: m.Name, UID: m.Pod.UID},
			"make sure that %s stays down after its pod has stopped%s", m.Name, mentionDowntime(s.EstimateDowntime(m)))
	}
	return workload.RemovePod(s, m)
}

// copyWhileRunning returns the next step until the new volumes have nearly all data and are retained. It then returns nil.
func copyWhileRunning(s *state.State, m *view.Member) *decision.Decision {
	var needed *decision.Decision
	if member.IsHealthyVoter(m) {
		needed = precondition.WhileCopying.Check(s, m)
	}
	early := startEarlyCopies(s)
	switch c := &m.Copy; {
	case m.Restart.NodeLost:
		return decision.Wait(safety.RuleMemberComesBack, v1alpha1.TaskReasonNotFenced, "%s", member.ExplainLostNode(m))
	case !s.IsHibernatedCopy() && !m.Pod.Exists:
		return workload.AwaitPod(s, m)
	case m.Pod.Terminating:
		return decision.AwaitTermination(m)
	case m.Pod.Pending && m.Pod.Node == "":
		// A copying pod would tie the volumes to a node, on which the member's pod may not run.
		return cmp.Or(precondition.BeforeLastPass.Check(s, m), workload.AwaitPod(s, m))
	case needed != nil:
		return needed
	case c.Copier.UID == "" || c.Copier.Stale:
		// A stale copying pod must be recreated, for example because it was evicted or is not on the member's node.
		start := decision.Act(step.Step{Name: step.StartCopy, Member: m.Name}, "create new volumes for %s, and copy its data to them%s", m.Name, mentionRunning(s))
		return storage.StartHelper(m, start, storage.LossOfCopier(m), decision.AbandonCopy)
	case early != nil:
		return early
	case !c.Copier.InSync || slices.ContainsFunc(c.Claims, func(c model.CopiedClaim) bool { return !c.StandIn.Bound }):
		// Stopping the member before the copy has caught up would lengthen the downtime. StandIn is the temporary PVC of a new volume.
		return awaitCopy(m)
	}
	return cmp.Or(awaitEarlyCopies(s, m), retainCopy(m))
}

// retainCopy makes the old and the new volumes outlive their PVCs (rule 4), and records the new volumes. It returns nil if that is done.
func retainCopy(m *view.Member) *decision.Decision {
	for _, c := range m.Copy.Claims {
		if c.Claim.ReclaimPolicy != view.PolicyRetain || c.StandIn.ReclaimPolicy != view.PolicyRetain || c.StandIn.Volume != m.Record.Volumes[c.Claim.Name].New {
			return decision.Act(step.Step{Name: step.RetainCopy, Member: m.Name}, "set the old and the new volumes of %s to Retain", m.Name)
		}
	}
	return nil
}

// Settle returns the next step of a member that the task has stopped, or whose copy has failed. It returns nil if the member is free to run.
//
// A member never starts on an empty or incomplete volume, and never on its old volume once it may have run on the copy (rule 11). A copy is therefore
// only valid while the task still holds the pod that had stopped before the last pass.
func (Procedure) Settle(s *state.State, m *view.Member) *decision.Decision {
	c, r := &m.Copy, &m.Record
	switch {
	case len(c.Claims) == 0:
		return decision.Wait(safety.RuleStopIfUnknown, v1alpha1.TaskReasonClaimsNotRead, "the state of the copy of %s could not be read", m.Name)
	case r.Released, !c.Pod.Held && member.IsOnNewVolumes(m): // Without the hold, the member may have started already.
		return StartOnCopy(m)
	case r.Failure != "", s.Task.Desired == v1alpha1.DesiredAborted:
		return returnToOldVolumes(s, m)
	case !member.IsOnOldVolumes(m) && !member.HasCurrentCopy(m):
		// The task only moves PVCs off their old volumes while the copy is current, so something else has interfered.
		return decision.AbandonCopy(m, "something else changed the member's PVCs, or the pod was released before the PVCs were bound")
	case c.Copier.UID == "" && c.Copier.Completed != "" && !member.HasCurrentCopy(m):
		return decision.AbandonCopy(m, "something else released the member's pod, so etcd may have written to the old volumes after the last pass")
	}
	if d := giveWay(s, m); d != nil {
		return d
	}
	if why := explainFailure(s, m); why != "" {
		return decision.AbandonCopy(m, why)
	}
	switch {
	case member.IsHeldAndStopped(m):
		// A stopped member is finished even during a pause, because pausing would keep the member down.
		return switchVolumes(m)
	case c.Pod.Held && c.Pod.Deleting:
		return decision.AwaitTermination(m)
	case (c.Pod.Held || c.Guarded) && s.Task.Desired == v1alpha1.DesiredPaused:
		// The member has not been stopped. With the hold in place, a drain during the pause would keep the member down.
		return storage.ReleaseOntoOld(m)
	}
	return nil
}

// switchVolumes completes the copy of a stopped member, and binds the member's PVCs to the new volumes.
func switchVolumes(m *view.Member) *decision.Decision {
	c := &m.Copy
	st := step.Step{Member: m.Name, UID: c.Pod.UID}
	switch {
	case member.HasCurrentCopy(m) && member.IsOnNewVolumes(m):
		return StartOnCopy(m)
	case !c.GuardConfirmed:
		return decision.AbandonCopy(m, "the admission policy that denies an empty PVC is no longer in force. "+
			"If the API server has just started, try again in 30 seconds. Otherwise, run "+advice.Plugin("install").Quoted())
	case member.HasCurrentCopy(m):
		st.Name = step.SwitchVolumes
		return decision.Act(st, "bind the PVCs of %s to the new volumes, and retain the old volumes", m.Name)
	case slices.ContainsFunc(c.Claims, func(c model.CopiedClaim) bool { return !c.StandIn.Bound || c.StandIn.Deleting }):
		return decision.AbandonCopy(m, "something else deleted the PVC of a new volume")
	}
	if d := retainCopy(m); d != nil {
		return d
	}
	// A last pass is requested for the UID of the stopped pod, so that a pass for an earlier pod never counts.
	if c.Copier.Stale || c.Copier.Requested != c.Pod.UID {
		st.Name = step.CompleteCopy
		start := decision.Act(st, "copy what %s has written since the previous pass, and check the copy", m.Name)
		return storage.StartHelper(m, start, storage.LossOfCopier(m), decision.AbandonCopy)
	}
	return awaitCopy(m)
}

// StartOnCopy releases the member onto its new volumes, and then restores their reclaim policy. It returns nil if both are done.
func StartOnCopy(m *view.Member) *decision.Decision {
	if c := &m.Copy; !m.Record.Released || c.Pod.Held || c.Guarded {
		return decision.Act(step.Step{Name: step.StartOnCopy, Member: m.Name, UID: c.Pod.UID},
			"let %s start on its new volumes, after which the old volumes are only archives", m.Name)
	}
	return storage.ResetReclaimPolicy(m)
}

// awaitReleased returns the next step of a member that has been released onto its copy.
func awaitReleased(s *state.State, m *view.Member) *decision.Decision {
	switch {
	case s.IsHibernatedCopy():
		return decision.Act(step.Step{Name: step.FinishMember, Member: m.Name}, "%s has its new volumes", m.Name)
	case !m.Pod.Exists:
		return workload.AwaitPod(s, m)
	case m.Pod.Terminating:
		return decision.AwaitTermination(m)
	case isWaitingForFullPeer(s, m):
		return decision.Act(step.Step{Name: step.FinishMember, Member: m.Name}, "%s runs on its new volumes, and waits for a quorum", m.Name)
	}
	return workload.FinishMember(s, m)
}

// isWaitingForFullPeer reports whether a member runs on its copy, but cannot serve until another member has free space too. All members are verified
// at the end of the task.
func isWaitingForFullPeer(s *state.State, m *view.Member) bool {
	return !s.Membership.Known && m.Pod.Class == view.PodAlive && s.Find(func(o *view.Member) bool { return member.IsPending(o) && o.OutOfRoom }) != nil
}

// IsPastPointOfNoReturn reports whether the release onto the copy is recorded (rule 11). An aborted task stops waiting for a member that does not come
// back.
func (Procedure) IsPastPointOfNoReturn(s *state.State, m *view.Member) bool {
	return m.Record.Released && (s.Task.Desired != v1alpha1.DesiredAborted || member.IsHealthyVoter(m) || s.IsAwaitingReturn(m))
}

// Conclude recreates the StatefulSet with the new claim templates. It returns nil if the StatefulSet has them, or is meant to keep its templates.
func (Procedure) Conclude(s *state.State) *decision.Decision { return workload.ChangeTemplatesLast(s) }
