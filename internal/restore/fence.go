package restore

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

// unfenced says which member may still run on an unreachable node.
func (v *View) unfenced() *roll.Decision {
	for _, m := range v.All() {
		node := m.UnfencedDisk
		if m.Pod.Exists && m.Pod.Lost && !m.Pod.Fenced {
			node = m.Pod.Node
		}
		if node != "" && !slices.Contains(v.Request.Fenced, m.Name) {
			return wait(8, v1alpha1.TaskReasonNotFenced, "node %s can't be reached, so that %s may still run there: switch the node off, then taint it with %s or give --fenced %s",
				node, m.Name, "node.kubernetes.io/out-of-service=nodeshutdown:NoExecute", m.Name)
		}
	}
	return nil
}

// requireFence refuses to stop the members while one of them may still run on an unreachable node.
func (v *View) requireFence() *roll.Decision {
	if d := v.unfenced(); d != nil {
		return refuse(8, d.Reason, "%s", d.Message)
	}
	return nil
}

// brokenFence says which member answers although it was declared fenced. Its clients would stay with the old data. A task that can't go back
// any more waits.
func (v *View) brokenFence() *roll.Decision {
	for _, m := range v.All() {
		fenced := m.Pod.Fenced || slices.Contains(v.Request.Fenced, m.Name)
		if l := v.Live[m.Name]; (fenced && (l.Answers || l.Denied)) || slices.Contains(v.Unfenced, m.Name) {
			stop := refuse
			if v.Recorded {
				stop = wait
			}
			return stop(8, v1alpha1.TaskReasonNotFenced, "%s is said to be fenced, but its etcd answers: switch its node off", m.Name)
		}
	}
	return nil
}

// ungated decides when the StatefulSet should have its scheduling gate, and does not: it was replaced, or the controller has crashed before it was set.
func (v *View) ungated() *roll.Decision {
	// One side of a split serves until it is stopped.
	serves := !v.split() && slices.ContainsFunc(v.All(), func(m Member) bool { return v.Live[m.Name].Serves })
	read := slices.ContainsFunc(v.Data, func(d v1alpha1.RestoreData) bool { return isTrue(d.Stopped) })
	if !v.Recorded && (serves || read) {
		return refuse(8, v1alpha1.TaskReasonNewerData, "the StatefulSet does not have the task's scheduling gate, so the members may have accepted writes since their data was read: "+
			"%s, and restore again if the cluster has no quorum", v.pauseOwner())
	}
	return stopAgain(v.Set.UID)
}

func stopAgain(setUID string) *roll.Decision {
	return act(StopMembers, "", setUID, "stop the members again, because the StatefulSet was replaced")
}
