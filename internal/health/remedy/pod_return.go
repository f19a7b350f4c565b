package remedy

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A deleted pod comes back only if something recreates it. This file has the advice for the pods where that is untrue or
// unknown.

// ForbidDeletion returns the advice that replaces the deletion of a member's pod. It returns nil if the pod is recreated.
func (pd *Pods) ForbidDeletion(m model.Member) advice.Steps {
	switch outcome := safety.PredictPodReturn(&pd.Cluster, m.PodState.Value); {
	case outcome == safety.PodReturns:
		return nil
	case pd.Cluster.NoSet:
		return advice.Do("do not delete any pod. Without the StatefulSet, a deleted pod is not recreated")
	case outcome == safety.PodMayReturn:
		return advice.Do("do not delete the pod unless you know that its owner recreates it, and that the other members have quorum")
	case pd.Cluster.HasEtcdOperator():
		return advice.Do(`do not simply delete the pod, because etcd-operator does not recreate it. Follow "Bring a pod back"`,
			advice.ExplainOperator())
	}
	return advice.Do("do not delete any pod. Only the tool that created the pod can recreate it")
}

// NoteReturn returns the step that follows advice after which a member's pod is gone. It returns nil if the pod is
// recreated.
func (pd *Pods) NoteReturn(m model.Member) advice.Steps {
	switch outcome := safety.PredictPodReturn(&pd.Cluster, m.PodState.Value); {
	case outcome == safety.PodReturns:
		return nil
	case outcome == safety.PodMayReturn:
		return advice.Do("The member comes back only if the pod's owner recreates the pod")
	}
	return advice.Do("A deleted pod is not recreated automatically, so run doctor again when the pod is gone")
}

// BringPodBack returns the advice for a member of an operator that has no pod.
func (pd *Pods) BringPodBack() advice.Steps {
	const keep = "do not delete any PVC or EtcdMember, and do not restart any other member. "
	if !pd.Cluster.HasEtcdOperator() {
		return advice.Do(keep + "The operator recreates the pod. If that does not happen, read the operator's log")
	}
	why := "etcd-operator does not recreate a deleted pod"
	if pd.Cluster.Operator.Paused {
		why = "The EtcdCluster is paused, and " + why
	}
	return advice.Do(keep+why+`. Follow "Bring a pod back"`, advice.ExplainOperator())
}

// AwaitOperator returns the advice for members that etcd-operator has not created yet.
func (pd *Pods) AwaitOperator() advice.Steps {
	if pd.Cluster.Operator.Paused {
		return advice.Do("the EtcdCluster is paused, so the operator adds no member. See finding ReconcileSuspended")
	}
	return advice.Do("do not restart any member. The operator adds one member at a time, once all other members are ready. "+
		"If nothing happens, read the operator's log, and check the phases",
		pd.commands.Kubectl("get etcdmembers.operator.etcd.io")).That(advice.IsGeneric)
}
