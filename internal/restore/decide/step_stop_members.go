package decide

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A running member can still change its data, and blocks the deletion of its PVCs. A restore therefore continues only after every scheduled pod is
// gone.

// stopPods ends the pods of all members, beginning with the members that have no data.
func stopPods(v *restore.View) (waits *decision.Decision) {
	later := PodsToStopLater(v)
	for _, m := range v.All() {
		switch {
		case !m.Pod.IsScheduled() || slices.Contains(later, m.NameOfPod()):
		case m.Pod.Lost:
			// No kubelet will confirm the deletion, so the pod is deleted by force. The preconditions of the phase have established that the member
			// is fenced.
			return restore.Act(restore.ForgetPod, m.Name, m.Pod.UID, "delete the pod of %s, whose node is out of service", m.Name)
		case !m.Pod.Deleting:
			return restore.Act(restore.StopMembers, "", v.Set.UID, "stop %s, which still runs", m.Name)
		case waits == nil:
			waits = restore.Wait(safety.RuleNone, v1alpha1.TaskReasonStopping, "the pod of %s is stopping. The task continues when the pod is gone", m.Name)
		}
	}
	return waits
}

// PodsToStopLater returns the pods that must keep running until the empty members have stopped. A member with data rejects the bootstrap of empty
// members. Without that member, the empty members would form their own cluster during their grace period, and would acknowledge writes.
func PodsToStopLater(v *restore.View) (pods []string) {
	emptyRuns := false
	for _, m := range v.All() {
		switch d := restore.DataOf(v.Data, m.Name); {
		case !m.Pod.IsScheduled() || m.Pod.Lost:
		case history.IsEmpty(d):
			emptyRuns = true
		case !m.Pod.Deleting:
			pods = append(pods, m.NameOfPod())
		}
	}
	if !emptyRuns {
		return nil
	}
	return pods
}

// PodsToGuard returns the pods that the StatefulSet controller must not delete. The task stops the pods of a serving cluster itself, because a
// kubelet does not shorten the grace period of an earlier deletion.
func PodsToGuard(v *restore.View) (pods []string) {
	if later := PodsToStopLater(v); later != nil || !v.StopsQuorum() {
		return later
	}
	for _, m := range v.All() {
		if m.Pod.IsScheduled() && !m.Pod.Deleting && !m.Pod.Lost {
			pods = append(pods, m.NameOfPod())
		}
	}
	return pods
}

// stopAgain returns the step for a StatefulSet that lacks the scheduling gate. Either the StatefulSet was replaced, or the controller crashed before
// it added the gate.
func stopAgain(setUID string) *decision.Decision {
	return restore.Act(restore.StopMembers, "", setUID, "stop the members again, because the StatefulSet was replaced")
}
