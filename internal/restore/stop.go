package restore

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

// scheduled says that etcd may run in the pod. One behind the gate has no node.
func (p Pod) scheduled() bool { return p.Exists && p.Node != "" }

// StopLater are the pods that must go on running for now. A member with data refuses the bootstrap of empty ones; without it they would form a cluster
// of their own during their grace period, and acknowledge writes.
func (v *View) StopLater() (pods []string) {
	emptyRuns := false
	for _, m := range v.All() {
		switch d := DataOf(v.Data, m.Name); {
		case !m.Pod.scheduled() || m.Pod.Lost:
		case Empty(d):
			emptyRuns = true
		case !m.Pod.Deleting:
			pods = append(pods, m.podName())
		}
	}
	if !emptyRuns {
		return nil
	}
	return pods
}

// stopping decides the steps that end the members' pods. Nil: all have ended.
func (v *View) stopping() (waits *roll.Decision) {
	later := v.StopLater()
	for _, m := range v.All() {
		switch {
		case !m.Pod.scheduled() || slices.Contains(later, m.podName()):
		case m.Pod.Lost:
			return act(ForgetPod, m.Name, m.Pod.UID, "delete the pod of %s, whose node is out of service", m.Name)
		case !m.Pod.Deleting:
			return act(StopMembers, "", v.Set.UID, "stop %s, which still runs", m.Name)
		case waits == nil:
			waits = wait(0, v1alpha1.TaskReasonStopping, "the pod of %s is stopping", m.Name)
		}
	}
	return waits
}
