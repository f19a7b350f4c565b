package decide

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restart"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
)

// Starting the members takes two changes to the StatefulSet: the scheduling gate is removed, and the replicas are set. This file repairs the
// two cases that would leave members down. The controller may crash between the changes, or someone may have scaled up while the template had
// the gate.

// ReplicasToStart returns the number of replicas that step StartMembers sets.
func ReplicasToStart(v *restore.View) int {
	switch {
	// Do not wake a hibernated cluster. Without restored data, also keep the user's own scale-in, and do not let empty members form a cluster.
	case v.Hibernated, v.ScaledToZero && !v.VolumesRecorded, restart.ExplainStayingStopped(v) != "":
		return 0
	case !v.HasStoppedMembers():
		// In phase Restarting, the task has not stopped the members, so no replicas are recorded.
		return len(v.Members)
	}
	return v.StoppedReplicas
}

// completeStart repeats an interrupted step StartMembers, and deletes the pods that still have the scheduling gate.
func completeStart(v *restore.View) *decision.Decision {
	if isStartInterrupted(v) {
		return restore.Act(restore.StartMembers, "", v.Set.UID, "start the members")
	}
	if v.HasStoppedMembers() && !v.Set.Gated {
		// The highest ordinal is deleted first, so that the replacement pod does not get the gate again. If the strategy RollingUpdate has no
		// rollingUpdate block, the StatefulSet controller creates the ordinals below status.currentReplicas from the previous revision, which has the
		// gate. That count falls with each deleted pod, so only the highest of those ordinals comes back with the new template.
		for _, m := range slices.Backward(v.Members) {
			// A held pod belongs to a member without its new volumes, which must stay stopped.
			if m.Pod.Gated && !m.Pod.Held {
				return deleteGatedPod(&m)
			}
		}
	}
	return nil
}

// isStartInterrupted reports whether step StartMembers has removed the gate, but has not set the replicas.
func isStartInterrupted(v *restore.View) bool {
	ungatedAndEmpty := v.Set.Exists && !v.Set.Gated && v.Set.Replicas == 0
	// Phase Restarting repeats the step itself, after its own checks.
	return v.Starting && v.HasStoppedMembers() && ungatedAndEmpty && ReplicasToStart(v) > 0
}

// deleteGatedPod returns the step that deletes a pod which can never start because of the scheduling gate.
func deleteGatedPod(m *restore.Member) *decision.Decision {
	return restore.Act(restore.ForgetPod, m.Name, m.Pod.UID, "delete the pod of %s, which cannot start because the StatefulSet was scaled up while the "+
		"members were stopped", m.Name)
}
