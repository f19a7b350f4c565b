package replacement

import (
	"cmp"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/precondition"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/procedure/rejoin"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/repair"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/storage"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/workload"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/memberchange"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// This file replaces a member if no keeper would add the member again, or if the claim templates would give the wrong PVCs. The member is held
// until its new volumes are ready, because etcd could otherwise start without data and bootstrap its own cluster. procedure.go lists the
// steps.

// whileHeld replaces a member whose new PVCs are created by the task. It holds, switches and releases the member with the steps of a copy. The pod
// that prepares the volumes takes the place of the copying pod.
type whileHeld struct {
	fromTemplates
	// hasKeeper is true if a keeper adds the member to the cluster again, so that the task does not edit the member list.
	hasKeeper bool
}

var _ state.Holder = whileHeld{}

func (p whileHeld) Effects() state.Effects {
	if p.hasKeeper {
		return state.RepairsMember | state.RestartsPods | state.ReplacesData | state.CreatesEmptyClaims
	}
	return state.RepairsMember | state.RestartsPods | state.ReplacesData | state.CreatesEmptyClaims | state.JoinsMember
}

// Advance returns the member's next step. Each phase returns nil once it is complete. All phases are checked again for every decision, because someone
// else may undo one.
func (whileHeld) Advance(s *state.State, m *view.Member) *decision.Decision {
	if m.Record.Released {
		return AwaitVoter(s, m)
	}
	for _, phase := range []func(*state.State, *view.Member) *decision.Decision{
		locateAndProvision,
		testNewVolumes,
		retainVolumes,
		stopAndHold,
		becomeLearner,
		writeLearnerID,
	} {
		if d := phase(s, m); d != nil {
			return d
		}
	}
	if !member.IsOnNewVolumes(m) {
		return decision.Act(step.Step{Name: step.SwitchVolumes, Member: m.Name, UID: m.Copy.Pod.UID},
			"bind the PVCs of %s to the new volumes, and retain the old volumes", m.Name)
	}
	return startOnNewVolumes(m)
}

// testNewVolumes returns the next step until a helper pod has written to the new volumes (rule 13).
func testNewVolumes(s *state.State, m *view.Member) *decision.Decision {
	c, unbound := &m.Copy, isTemporaryClaimMissing(m)
	missing := slices.ContainsFunc(c.Claims, func(c model.CopiedClaim) bool { return c.StandIn.UID == "" })
	// A task that has changed the member list has passed the test earlier. The helper pod's result then concerns the learner's ID instead.
	tested := (s.HasEffect(state.JoinsMember) && m.Join.Committed) || c.Copier.Completed != ""
	needsPod := c.Copier.UID == "" || c.Copier.Stale || c.Copier.NeedsLayout
	switch {
	case isSwitchUnderway(m), !unbound && tested:
		// The switch deletes the temporary PVCs (StandIn), which must not be created again.
		return nil
	case !needsPod && c.Copier.Start.Stage == model.StartStageNode:
		// With immediate binding, the temporary PVCs are created only when the pod has shown which node fits.
	case missing || needsPod || (c.Copier.Completed != "" && unbound):
		start := decision.Act(step.Step{Name: step.PrepareVolumes, Member: m.Name}, "create new volumes for %s where its pod can run, and test them", m.Name)
		return storage.StartHelper(m, start, storage.LossOfCopier(m), decision.AbandonReplacement)
	}
	return awaitPreparation(m)
}

func awaitPreparation(m *view.Member) *decision.Decision {
	c := &m.Copy.Copier
	return decision.Wait(safety.RuleNone, v1alpha1.TaskReasonPreparingJoin,
		"a pod is preparing the new volumes of %s%s", m.Name, advice.Prefixed(": ", cmp.Or(c.Pending, c.Failure)))
}

// retainVolumes makes the old and the new volumes outlive their PVCs (rule 4), and records the new volumes.
func retainVolumes(_ *state.State, m *view.Member) *decision.Decision {
	if slices.ContainsFunc(m.Copy.Claims, func(c model.CopiedClaim) bool {
		stand := c.StandIn
		return !isSwitchUnderway(m) && (stand.ReclaimPolicy != view.PolicyRetain || stand.Volume != m.Record.Volumes[c.Claim.Name].New)
	}) {
		return decision.Act(step.Step{Name: step.RetainCopy, Member: m.Name}, "set the new volumes of %s to Retain until they are bound to the member's PVCs", m.Name)
	}
	if c := view.FindFirst(m.Claims, func(c *view.Claim) bool { return c.Volume != "" && !c.Retained }); c != nil {
		return storage.Retain(m, *c)
	}
	return nil
}

// stopAndHold returns the next step until the member is stopped and held (rule 11). If the member kept running after its removal, its start script
// could erase the old volume and add a second entry to the member list.
func stopAndHold(s *state.State, m *view.Member) *decision.Decision {
	c := &m.Copy
	switch {
	case workload.NeedsOnDelete(s):
		// A rolling update must not stop a second member while this member is down.
		return workload.SetOnDelete(s)
	case needsEvictionGuard(s) && !m.Join.EvictionsDenied:
		return decision.Act(step.Step{Name: step.DenyEvictions, Member: m.Name},
			"deny evictions of the other members until %s votes, because a learner would count as ready", m.Name)
	case member.IsHeldAndStopped(m) && c.GuardConfirmed:
		// GuardConfirmed means that an admission policy keeps the StatefulSet from creating an empty PVC during the switch.
		return nil
	case m.Pod.Lost && !c.Pod.Held:
		return precondition.ForceDeleteIfFenced(s, m)
	case m.Pod.Lost && c.Pod.Deleting && !c.Pod.Ended:
		// etcd may still run on the node, so the member's volumes and ID must not be replaced yet.
		return decision.Wait(safety.RuleDeleteOnlyIntended, v1alpha1.TaskReasonPodTerminating,
			"node %s was lost while the pod of %s was stopping. Power the node off, and add the taint node.kubernetes.io/out-of-service", m.Pod.Node, m.Name)
	case c.Pod.Deleting && !member.IsHeldAndStopped(m):
		return decision.AwaitTermination(m)
	case !c.Pod.Held || !c.GuardConfirmed:
		// The preconditions of the eviction are checked first, so that a member which cannot be stopped is not held.
		return cmp.Or(precondition.BeforeEviction.Check(s, m), decision.Act(step.Step{Name: step.HoldMember, Member: m.Name, UID: c.Pod.UID},
			"make sure that %s stays down after its pod has stopped", m.Name))
	}
	return workload.RemovePod(s, m)
}

// needsEvictionGuard reports whether a PodDisruptionBudget would count a learner, and so let a drain evict one of the voters (rule 5).
func needsEvictionGuard(s *state.State) bool {
	return s.HasEffect(state.JoinsMember) && (!s.Workload.ReadinessProbe || s.Workload.LearnersReady)
}

// becomeLearner returns the next step until the member's entry is a learner that has never run. An earlier learner does not count even if it has no
// name, because the leader may remember log entries that this learner has acknowledged. With a keeper, only the preconditions are checked.
func becomeLearner(s *state.State, m *view.Member) *decision.Decision {
	switch {
	case !s.HasEffect(state.JoinsMember) && m.Join.Committed:
		// The switch of the volumes is recorded, so a failed precondition would only keep the member down.
		return nil
	case !s.HasEffect(state.JoinsMember):
		return precondition.BeforeEmptyVolumes.Check(s, m)
	case m.Listed == view.UnstartedLearner && m.Join.Added:
		return nil
	}
	if d := precondition.BeforeEditingMemberList.Check(s, m); d != nil {
		return d
	}
	if m.Listed != view.NotListed {
		return decision.Act(step.Step{Name: step.RemoveMember, Member: m.Name, UID: m.ID},
			"remove %s from the member list, after which the member cannot return to its old volumes", m.Name)
	}
	return decision.Act(step.Step{Name: step.AddLearner, Member: m.Name}, "add %s again as a learner, at %s", m.Name, m.Join.PeerURLs)
}

// writeLearnerID returns the next step until the new volumes have a WAL with the learner's ID (rule 11). A switch that has begun is completed first,
// because a pod can only mount a volume that has a PVC. A keeper does not need this phase.
func writeLearnerID(s *state.State, m *view.Member) *decision.Decision {
	switch c := &m.Copy.Copier; {
	case !s.HasEffect(state.JoinsMember), c.Completed == m.ID, isSwitchUnderway(m) && !member.IsOnNewVolumes(m):
		return nil
	case c.UID == "" || c.Stale || c.Requested != m.ID:
		start := decision.Act(step.Step{Name: step.PrepareVolumes, Member: m.Name, UID: m.ID},
			"write the learner's ID to the new volumes of %s, so that the member joins with its own flags", m.Name)
		return storage.StartHelper(m, start, storage.LossOfCopier(m), decision.AbandonReplacement)
	}
	return awaitPreparation(m)
}

// isSwitchUnderway reports whether a prepared volume has left its temporary PVC for the member's own PVC.
func isSwitchUnderway(m *view.Member) bool {
	return m.Join.Switching && isTemporaryClaimMissing(m) && (m.Copy.Copier.Completed != "" || member.IsOnNewVolumes(m))
}

func isTemporaryClaimMissing(m *view.Member) bool {
	return slices.ContainsFunc(m.Copy.Claims, func(c model.CopiedClaim) bool { return !c.StandIn.Bound || c.StandIn.Deleting })
}

// startOnNewVolumes releases the member. It returns nil if the member has been released.
func startOnNewVolumes(m *view.Member) *decision.Decision {
	if c := &m.Copy; !m.Record.Released || c.Pod.Held || c.Guarded {
		return decision.Act(step.Step{Name: step.StartOnCopy, Member: m.Name, UID: c.Pod.UID},
			"let %s start on its new volumes, and get its data from the leader", m.Name)
	}
	return nil
}

// AwaitVoter returns the next step of a member that has been released onto its new volumes.
func AwaitVoter(s *state.State, m *view.Member) *decision.Decision {
	if d := rejoin.RemoveUnstarted(s, m); d != nil {
		return d
	}
	// Join.Learner is empty if a keeper adds the member. The member list must be known, because every member appears as NotListed otherwise.
	switch awaitsLearner := m.Join.Learner != "" && s.Membership.Known && !member.IsHealthyVoter(m); {
	case awaitsLearner && (m.Listed == view.NotListed || m.ID != m.Join.Learner):
		return refuseLearnerRemoved(s, m)
	case !m.Pod.Exists:
		return workload.AwaitPod(s, m)
	case m.Pod.Terminating:
		return decision.AwaitTermination(m)
	case isPromotable(s, m):
		return cmp.Or(precondition.BeforeHarmlessChange.Check(s, m), decision.Act(step.Step{Name: step.PromoteLearner, Member: m.Name, UID: m.ID},
			"promote %s when it has caught up with the leader", m.Name))
	}
	return workload.FinishMember(s, m)
}

// isPromotable reports whether the task may ask the leader to promote the member.
func isPromotable(s *state.State, m *view.Member) bool {
	// A start script may keep etcd on loopback until a request succeeds that only voters accept. The leader alone then checks that the learner has
	// caught up. That check is weaker than ours, so the other voters must be a quorum even with one more voter in the list (rule 1).
	mayBeOnLoopback := m.ProvisionalFor > 0 && m.Pod.Class == view.PodAlive && !m.Unknown
	isExpendable := memberchange.QuorumWithout(s.CountHealthyVoters(), s.Membership.Voters+1)
	isOurLearner := s.HasEffect(state.JoinsMember) && m.Listed == view.Learner
	return isOurLearner && (m.Answers || (mayBeOnLoopback && isExpendable))
}

// refuseLearnerRemoved ends a task whose member can never join, because etcd does not accept a removed ID again.
func refuseLearnerRemoved(s *state.State, m *view.Member) *decision.Decision {
	next := "run " + repair.ReplaceCommand(s, m).Quoted() + " again"
	if m.Listed != view.NotListed {
		next = "check whether the pod adds the member automatically, for example in an init container. If so, delete the member's new PVCs and then its pod. Otherwise, " + next
	}
	return decision.Refuse(safety.RuleOneHistory, v1alpha1.TaskReasonLearnerRemoved,
		"something has removed learner %s, whose ID is on the new volumes of %s. To recover, %s", m.Join.Learner, m.Name, next)
}

// IsPastPointOfNoReturn reports whether the member list or the PVCs may have changed. An aborted task stops waiting for a member that does not come
// back (rule 14).
func (whileHeld) IsPastPointOfNoReturn(s *state.State, m *view.Member) bool {
	return m.Join.Committed && !shouldGiveUp(s, m)
}
