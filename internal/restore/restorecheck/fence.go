package restorecheck

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/statement"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// The old cluster must not run beside the restored cluster, because clients would use two different sets of data. Kubernetes cannot stop etcd
// on an unreachable node, so a person must power that node off. That is called fencing.

// checkFenced requires that no member may still be running on an unreachable node. A task that has already stopped the members waits for the fence.
func checkFenced(v *restore.View) *decision.Decision {
	for _, m := range v.All() {
		// A pod that was deleted by force can still be running. The node of its local volume is then the only trace.
		node := m.UnfencedDisk
		if m.Pod.Exists && m.Pod.Lost && !m.Pod.Fenced {
			node = m.Pod.Node
		}
		if node != "" && !slices.Contains(v.Request.Fenced, m.Name) {
			stop, next := restore.Refuse, " or pass --fenced "+m.Name+", and run the command again"
			if v.HasStoppedMembers() {
				stop, next = restore.Wait, ". The task then continues automatically"
			}
			return stop(safety.RuleNoAutomaticRepair, v1alpha1.TaskReasonNotFenced,
				"node %s is unreachable, so %s might still be running there. Power off the node. Then taint the node with %s%s",
				node, m.Name, "node.kubernetes.io/out-of-service=nodeshutdown:NoExecute", next)
		}
	}
	return nil
}

// checkFencedMembersSilent requires that no fenced member responds, because the clients of such a member would keep using the old data. After the
// point of no return, the task waits instead of failing.
func checkFencedMembersSilent(v *restore.View) *decision.Decision {
	for _, m := range v.All() {
		fenced := m.Pod.Fenced || slices.Contains(v.Request.Fenced, m.Name)
		// A denied request also proves that etcd is running.
		if l := v.Live[m.Name]; (fenced && (l.Answers || l.Denied)) || slices.Contains(v.Unfenced, m.Name) {
			stop := restore.Refuse
			if v.VolumesRecorded {
				stop = restore.Wait
			}
			return stop(safety.RuleNoAutomaticRepair, v1alpha1.TaskReasonNotFenced, "%s was declared fenced, but the member still responds. Power off the member's node", m.Name)
		}
	}
	return nil
}

// checkNoWritesSinceSurvey refuses to continue if the members may have accepted writes while the scheduling gate was missing.
func checkNoWritesSinceSurvey(v *restore.View) *decision.Decision {
	// The members of a return, and one side of a split, are expected to serve until the task stops them.
	isServing := !v.StopsQuorum() && !history.IsSplit(v.Data) && slices.ContainsFunc(v.All(), func(m restore.Member) bool { return v.Live[m.Name].Serves })
	// The survey after the stop is not repeated, so any write since that survey would be lost unnoticed.
	isSurveyFinal := slices.ContainsFunc(v.Data, func(d v1alpha1.RestoreData) bool { return restore.IsTrue(d.Stopped) })
	if isServing || isSurveyFinal {
		return restore.Refuse(safety.RuleNoAutomaticRepair, v1alpha1.TaskReasonNewerData,
			"the StatefulSet does not have the task's scheduling gate, so the members may have accepted writes since their data was read. First %s. "+
				"Then restore again if the cluster has no quorum", statement.AdvisePausingOwner(v))
	}
	return nil
}
