package revise

import (
	"cmp"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A task stops members on purpose. These revisions name the task as the cause, and recognize advice that would work against the task. A task
// holds a pod with a finalizer, so that no replacement pod starts while the volumes change.

// attributeToHolds replaces the first warning about each member that a task holds down with a finding that names the hold. It also updates
// the member's row.
func (rv *reviser) attributeToHolds() {
	for i := range rv.state.Members {
		m := &rv.state.Members[i]
		if !facts.IsHeldDown(*m.Member) {
			continue
		}
		brief, details := "the pod is held by a task", ": the pod has finalizer "+v1alpha1.FinalizerHold+", and no unfinished task was found"
		if t, ok := rv.FindActiveTask(); ok {
			brief, details = "the pod is held by task/"+t.Name, ": the task is "+t.Phase+advice.Prefixed(": ", cmp.Or(rv.Route.Message(t.Message), t.Step))
		}
		code := finding.PodTerminating
		if lost := rv.DescribeLostNode(*m.Member); lost != "" {
			code, brief = finding.NodeLost, lost+", and "+brief
		} else if facts.HasPodEnded(m.PodState.Value) {
			code = finding.PodNotRunning
		}
		// The task deletes the PVC of a stopped member, and binds a new one.
		rv.findings = slices.DeleteFunc(rv.findings, func(f finding.Finding) bool {
			return f.Subject == m.Name && rv.HasAdvancingTask() && (f.Code == finding.ClaimMissing || f.Code == finding.ClaimPending)
		})
		found := finding.Finding{Code: code, Severity: finding.Warning, Subject: m.Name, Message: brief + details, Brief: brief, Rank: finding.RankStoppedByTask}
		at := slices.IndexFunc(rv.findings, func(f finding.Finding) bool { return f.Subject == m.Name && f.Severity == finding.Warning })
		// If the member still votes, its warning is about something other than being down, and must stay.
		if at < 0 || m.Vote == tally.VoteUp {
			rv.findings = append(rv.findings, found)
		} else {
			rv.findings[at] = found
		}
		if m.Vote != tally.VoteUp {
			m.Message, m.IsExplained = found.Message, true
		}
	}
}

// adviseOnHolds overrides advice that cannot work on a held pod. A deletion would hang, and without the finalizer the member could start on
// an incomplete volume.
func (rv *reviser) adviseOnHolds() {
	for i := range rv.state.Members {
		m := rv.state.Members[i].Member
		if !facts.IsHeld(*m) {
			continue
		}
		for k := range rv.findings {
			f := &rv.findings[k]
			// Holding the only member also causes the finding about the quorum, whose usual advice would treat a planned stop as an outage.
			onlyVoter := rv.Size() == 1 && (f.Code == finding.QuorumLost || f.Code == finding.QuorumUnknown)
			if caused := facts.IsHeldDown(*m) && (f.Subject == m.Name || onlyVoter); caused || f.Steps.ChangePod(m.Pod) {
				f.Steps = rv.adviseWhileHeld(*m)
			}
		}
	}
}

func (rv *reviser) adviseWhileHeld(m model.Member) advice.Steps {
	const leave = "do not delete any pod or PVC. "
	t, found := rv.FindActiveTask()
	switch {
	case !found:
		return advice.Do(leave+"The status of the task that has ended says how to release the member", rv.advisor.Commands.Plugin("rollout status", rv.Cluster.Key.Argument()))
	case rv.DescribeLostNode(m) != "" && !facts.IsNodeCertainlyOff(m):
		// The task cannot continue while etcd may still write to the volume on the unreachable node.
		node := m.PodState.Value.Node
		return advice.Do(leave+"Repair node "+node+". Only if you are certain that the machine is off, mark the node as out of service", advice.TaintOutOfService(node))
	case rv.IsControllerDown(t):
		return advice.Do(leave + "Only the controller releases the member; " + rv.Route.Message(rv.ControllerCure))
	case rv.IsTaskUnwatched(t):
		return advice.Do(leave + "Only the controller releases the member, and no controller is working on the task. " +
			"Check that the controller runs, and reinstall the controller if it was removed")
	}
	return advice.Do(leave+"The task releases the member, even after 'rollout abort'. To follow the task", rv.advisor.Commands.Plugin("rollout status", "task/"+t.Name))
}

// attributeToTask names the running task as the reason for stopped members. A restore stops all members. Another task stops the member that
// the current step names.
func (rv *reviser) attributeToTask() {
	t, found := rv.FindActiveTask()
	if !found {
		return
	}
	for i := range rv.findings {
		f := &rv.findings[i]
		switch gone := f.Code == finding.PodMissing || f.Code == finding.PodTerminating; {
		case f.Code == finding.TaskInProgress && rv.isRestoring():
			// As a warning with this rank, the restore is listed before the warnings about the members that it has stopped.
			f.Severity, f.Rank, f.Brief = finding.Warning, finding.RankStoppedByTask, "task/"+t.Name+" is restoring the cluster"
			return
		case gone && f.Subject != "" && facts.IsTurnOf(t, f.Subject):
			f.Message, f.Brief = f.Message+"; task/"+t.Name+" has stopped the member", "task/"+t.Name+" has stopped the member"
			// Keep the advice if the pod may not return without help: the task cannot continue, or the StatefulSet reports an error.
			if rv.IsTaskAdvancing(t) && rv.Cluster.Set.Value.Trouble.Reason == "" && f.Code == finding.PodMissing {
				f.Steps = nil // The task's own finding has the advice.
			}
		}
	}
}

// isRestoring reports whether a restore explains why the cluster is down. While a quorum serves, failures have other causes.
func (rv *reviser) isRestoring() bool {
	t, _ := rv.FindActiveTask()
	return t.Type == "restore" && !t.Abandoned && rv.state.Quorum.State != tally.QuorumHeld
}

// causedByRestore are the findings that every restore can cause while it stops and starts the members.
var causedByRestore = []finding.Code{
	finding.QuorumLost, finding.QuorumUnknown, finding.PodMissing, finding.MembersMissing, finding.ReplicasDiffer,
	finding.NeverPublished, finding.RolloutPending,
}

// isLeftToRestore reports whether the advice of a finding would work against a running restore, or would investigate why the members have stopped.
func (rv *reviser) isLeftToRestore(f finding.Finding) bool {
	// A lost node can block the restore too, so the user still needs the advice about the node.
	interferes := f.Code != finding.NodeLost && f.Steps.Has(advice.DiscardsData|advice.StartsCluster)
	// The members start at different times, so the first ones cannot reach their peers.
	m := rv.Cluster.Member(f.Subject)
	awaitsPeers := m != nil && f.IsMemberFailure() && rv.diagnoser.Diagnose(*m).Name == diagnosis.PeersUnreachable && rv.hasSilentPeer(*m)
	return slices.Contains(causedByRestore, f.Code) || interferes || awaitsPeers
}

// hasSilentPeer reports whether another member is down for a reason other than its connections, which explains why m cannot reach that member.
func (rv *reviser) hasSilentPeer(m model.Member) bool {
	return rv.HasMember(func(other model.Member) bool {
		return other.Name != m.Name && other.PodState.Value.Ready != "True" && rv.diagnoser.Diagnose(other).Name != diagnosis.PeersUnreachable
	})
}

// adviseOnUpgrade overrides the advice about a member that fails with the new image. The task owns the template, and would bring the new
// image back after an undo.
func (rv *reviser) adviseOnUpgrade() {
	t, _ := rv.FindActiveTask()
	if t.Type != "upgrade" {
		return
	}
	next := advice.Do("abort the upgrade, which returns the members to the old image. Do not change the template or delete any pod", rv.rollout("abort", t))
	if t.Desired == string(v1alpha1.DesiredAborted) {
		next = advice.Do("do not change anything. The task returns the members to the old image. To follow the task", rv.rollout("status", t))
	}
	for i, f := range rv.findings {
		m := rv.Cluster.Member(f.Subject)
		if isOfMember := m != nil && f.IsMemberFailure() && rv.failsWithNewImage(*m); isOfMember || slices.ContainsFunc(f.Steps, rv.undoesRollout) {
			rv.findings[i].Steps = next
			rv.adviseOnTask(t, next)
		}
	}
}

// failsWithNewImage reports whether a member's upgraded container cannot run, and nothing shows a cause that the old image would share.
func (rv *reviser) failsWithNewImage(m model.Member) bool {
	p, d := m.PodState.Value, rv.diagnoser.Diagnose(m)
	isUpgraded := p.RevisionHash != "" && p.RevisionHash == rv.Cluster.Set.Value.UpdateRevision
	fails := !p.Etcd.Ready && (p.Stuck() != "" || (facts.HasExited(p.Etcd) && !rv.diagnoser.MayHang(m)))
	isOfStorage := slices.Contains([]string{diagnosis.VolumeFull, diagnosis.VolumeReadOnly, diagnosis.VolumeFails}, d.Name)
	return isUpgraded && fails && !isOfStorage && !d.Has(diagnosis.Unusable)
}

// isLeftToTask reports whether a finding is about a state that the task will end.
func (rv *reviser) isLeftToTask(f finding.Finding, t model.MemberTask) bool {
	switch {
	case f.Code == finding.ClaimReplaced && (t.Type == "rollVolumes" || t.OnlyMember == f.Subject):
		return true // The published PVC lags behind, even after the member's turn has ended.
	case f.Code == finding.MemberWithoutPod && facts.MayRejoinMembers(t):
		return true // The member's former entry is reported by its ID. For any other entry, the task waits for a repair.
	case f.Subject == "" || !facts.IsTurnOf(t, f.Subject):
		return false
	}
	// A critical finding, such as an alarm, concerns the whole cluster. A notice rarely asks for a repair.
	isRepair := f.Severity == finding.Warning || f.Steps.Has(advice.ChangesPods|advice.DiscardsData|advice.StartsCluster|advice.RemovesMember)
	m := rv.Cluster.Member(f.Subject)
	isAtWork := t.Phase == string(v1alpha1.TaskRunning) || safety.ClassOfWait(t.Reason) == safety.WaitPasses
	return isRepair && (m == nil || isAtWork || !rv.cannotReturn(*m, t))
}

// joinCauses are the causes that a member shows between the loss of its old entry in the member list and its start as a learner.
var joinCauses = []string{
	diagnosis.MemberRemoved, diagnosis.DataLost, diagnosis.NotAdded, diagnosis.MemberIDLost, diagnosis.NothingToJoin, diagnosis.JoinRefused, diagnosis.WaitsToJoin,
}

// cannotReturn reports whether a task that waits for a member waits in vain, because the member has a fault that the task does not remove.
func (rv *reviser) cannotReturn(m model.Member, t model.MemberTask) bool {
	p, d := m.PodState.Value, rv.diagnoser.Diagnose(m)
	isRefused := m.NoPod && rv.Cluster.Set.Value.Trouble.Reason != ""
	isUnplaced := p.Phase == "Pending" && !rv.HasNewPod(m)
	// A member does not respond while the task defragments it.
	hangs := rv.diagnoser.MayHang(m) && t.Reason != v1alpha1.TaskReasonDefragmenting
	if isRefused || isUnplaced || hangs || rv.DescribeLostNode(m) != "" {
		return true
	}
	if facts.MayRejoinMembers(t) && slices.Contains(joinCauses, d.Name) {
		return false
	}
	return d.Weight() >= diagnosis.WeightFatal
}
