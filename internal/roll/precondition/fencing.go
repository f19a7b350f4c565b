package precondition

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// checkNodeIsFenced prevents a second etcd process from starting while the first may still run on an unreachable node.
func checkNodeIsFenced(s *state.State, m *view.Member) *decision.Decision {
	switch {
	case m.Pod.Lost && m.Answers:
		// A response proves that etcd still runs, whatever the taint or --fenced says.
		return decision.Refuse(safety.RuleDeleteOnlyIntended, v1alpha1.TaskReasonNotFenced,
			"the kubelet of node %s is unreachable, but %s still responds. Power the node off first. "+
				"Then add the taint node.kubernetes.io/out-of-service=nodeshutdown:NoExecute to the node", m.Pod.Node, m.Name)
	case m.Pod.Lost && !m.Pod.Fenced && !s.Task.Fenced:
		flag := ""
		if s.Task.Type == view.Replace {
			flag = " or pass --fenced"
		}
		return decision.Refuse(safety.RuleDeleteOnlyIntended, v1alpha1.TaskReasonNotFenced,
			"node %s is unreachable, so %s may still be running there. Power the node off. "+
				"Then add the taint node.kubernetes.io/out-of-service=nodeshutdown:NoExecute%s",
			m.Pod.Node, m.Name, flag)
	}
	return nil
}

// ForceDeleteIfFenced returns the step that deletes a pod on a lost node, once the preconditions allow that step. Only the kubelet could end the pod
// otherwise, and the StatefulSet creates no replacement until then.
func ForceDeleteIfFenced(s *state.State, m *view.Member) *decision.Decision {
	if d := BeforeForcedDeletion.Check(s, m); d != nil {
		// The same check refuses a new task. Here the task is under way, and a refusal could leave the member half replaced.
		// The task waits instead, and continues when the node is fenced or comes back.
		return decision.AsWait(d)
	}
	return decision.Act(step.Step{Name: step.ForceDeletePod, Member: m.Name, UID: m.Pod.UID},
		"delete the pod of %s without its kubelet, because node %s is out of service", m.Name, m.Pod.Node)
}
