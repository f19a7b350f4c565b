package workload

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/precondition"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// This file has the steps that procedures share to restart a member: remove the pod, wait for the replacement pod, and finish the member.

// RemovePod evicts the member's pod, or deletes the pod if it is not ready. An eviction counts against the PodDisruptionBudget, so a drain cannot take
// a second member (rule 5).
func RemovePod(s *state.State, m *view.Member) *decision.Decision {
	if d := precondition.BeforeEviction.Check(s, m); d != nil {
		return d
	}
	if m.Pod.Ready && isEvictionImpossible(s) {
		return decision.Act(step.Step{Name: step.DeleteOnlyPod, Member: m.Name, UID: m.Pod.UID},
			"delete the pod of %s, because its PodDisruptionBudget never allows an eviction", m.Name)
	}
	if m.Pod.Ready {
		return decision.Act(step.Step{Name: step.EvictPod, Member: m.Name, UID: m.Pod.UID}, "evict the pod of %s", m.Name)
	}
	// The PDB does not count an unready pod as available, but could still refuse its eviction and so block the repair.
	return decision.Act(step.Step{Name: step.DeletePod, Member: m.Name, UID: m.Pod.UID}, "delete the pod of %s, which is not ready", m.Name)
}

// isEvictionImpossible reports whether a single member may be stopped, but its PDBs would never allow the eviction (rule 9).
func isEvictionImpossible(s *state.State) bool {
	w := &s.Workload
	// The API server refuses every eviction of a pod that two PDBs select.
	refused := len(w.Budgets) > 1 || (len(w.Budgets) == 1 && w.Spare == 0)
	return s.Wanted == 1 && s.Task.AllowDowntime && refused
}

// AwaitPod waits until the StatefulSet has recreated the member's pod.
func AwaitPod(s *state.State, m *view.Member) *decision.Decision {
	if s.Workload.Set == view.SetAbsent {
		return decision.AwaitMember(m, v1alpha1.TaskReasonNoStatefulSet, "there is no StatefulSet to recreate the pod of %s. Recreate the StatefulSet, and do not delete any PVC", m.Name)
	}
	if denied := s.Workload.Denied; denied != "" {
		return decision.AwaitMember(m, v1alpha1.TaskReasonPodMissing, "the StatefulSet has not recreated the pod of %s yet. The StatefulSet's last warning: %s", m.Name, denied)
	}
	return decision.AwaitMember(m, v1alpha1.TaskReasonPodMissing, "the StatefulSet has not recreated the pod of %s yet", m.Name)
}

// FinishMember records that the member is done, once the preconditions allow the next member to begin.
func FinishMember(s *state.State, m *view.Member) *decision.Decision {
	if d := applyCorrectedTemplate(s, m); d != nil {
		return d
	}
	if d := precondition.BeforeFinishingMember.Check(s, m); d != nil {
		return d
	}
	return decision.Act(step.Step{Name: step.FinishMember, Member: m.Name}, "%s is done", m.Name)
}

// StuckAfter is how long a pod may be pending before it counts as stuck. The StatefulSet's controller normally creates a missing PVC within seconds.
// Otherwise, deleting the pod makes the controller create both again (kubernetes#89910).
const StuckAfter = 30 * time.Second

// applyCorrectedTemplate deletes the new pod of a member that does not come back, if the pod template has changed since the pod was created.
// It returns nil if the pod is to stay.
func applyCorrectedTemplate(s *state.State, m *view.Member) *decision.Decision {
	isNewButOutdated := m.Pod.Exists && m.Pod.UID != m.Record.OldPod && !m.Pod.Current
	// An upgrade handles template changes itself. Below a partition, or before the controller has seen the change, the pod would come back with
	// the same template.
	getsNewestTemplate := s.HasEffect(state.RestartsPods) && !s.HasEffect(state.ChangesImage) && s.Workload.Seen && !s.Workload.Partitioned
	// A terminating PVC would disappear with the pod, and a pod on a lost node would not end.
	canBeDeleted := !m.Pod.Terminating && !member.HasTerminatingClaim(m) && !m.Restart.NodeLost
	if !isNewButOutdated || !getsNewestTemplate || !canBeDeleted || member.IsHealthyVoter(m) {
		return nil
	}
	isStuck := m.Pod.Age > StuckAfter
	runsNoEtcd := m.Pod.Class == view.PodDead || (m.Pod.Pending && isStuck)
	switch {
	case !m.Answers && !m.Pod.Ready && runsNoEtcd:
		// etcd does not run in the pod, so its deletion needs no quorum.
		return decision.Act(step.Step{Name: step.DeletePod, Member: m.Name, UID: m.Pod.UID},
			"delete the pod of %s, which does not start, to apply the changed pod template", m.Name)
	case isStuck && !m.Unknown && (s.HasEffect(state.AppliesTemplate) || !m.Answers):
		// The container of a supervisor keeps running while etcd crashes. A member that responds on a new volume may still be catching up.
		return RemovePod(s, m)
	}
	return nil
}
