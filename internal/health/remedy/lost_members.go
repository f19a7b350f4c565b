package remedy

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A member whose pod or node has ended may have lost its data too. This file chooses between a restart, a replacement and a restore.

// LostMembers advises on members whose pod, node or data is gone.
type LostMembers struct {
	*facts.Facts
	diagnoser    *diagnosis.Diagnoser
	commands     *Commands
	membership   *Membership
	pods         *Pods
	replacement  *Replacement
	restoration  *Restoration
	originalData *OriginalData
}

// ReplaceLostMember says how a member without data gets the data of the others.
func (lm *LostMembers) ReplaceLostMember(m model.Member) advice.Steps {
	switch {
	case lm.Size() == 1:
		return advice.Do("No other member has the data, so restore a backup")
	case lm.restoration.RebuildCluster() != nil:
		return lm.restoration.RebuildCluster()
	case lm.originalData.KeepOnlyCopy(m) != nil && !lm.diagnoser.IsDataGone(m):
		return lm.originalData.KeepOnlyCopy(m)
	case lm.IsOnHosts():
		return advice.Lead("While the other members have quorum, ", lm.membership.rejoinHost(m))
	}
	return advice.Lead("Replace the member while the other members have quorum", lm.replacement.Replace(m))
}

// FreeFromNode returns the advice that moves a member away from a lost node. A pod on such a node never ends without help.
func (lm *LostMembers) FreeFromNode(m model.Member) advice.Steps {
	node := m.PodState.Value.Node
	const restart = "do not restart any other member. "
	repair, lost := "Repair node "+node, "If the machine is lost, so is that data. "
	if m.NoNode {
		repair, lost = "Only node "+node+" can run this member", "Unless the node comes back, that data is lost. "
	}
	switch c := m.Claim.Value; {
	case lm.Cluster.Unmanaged == model.StaticPods:
		return advice.Lead(restart+repair+", because a static pod is started by that node's kubelet", lm.membership.RemoveHost(m))
	case facts.IsEphemeral(m.PodState.Value) && lm.originalData.KeepOnlyCopy(m) != nil:
		return advice.Do(restart + repair + ", because an emptyDir there may have the only copy of the real data. Stop the clients, because the other members " +
			"may serve a new, empty cluster").That(advice.ProtectsData)
	case facts.IsEphemeral(m.PodState.Value):
		return advice.Lead(restart+repair+", because the member's data is on an emptyDir there. ", advice.Lead(lost, lm.ReplaceLostMember(m)).Later())
	case c.Node != "":
		return advice.Lead(restart+repair+", because the member's volume can only be used there. ", advice.Lead(lost, lm.ReplaceLostMember(m)).Later())
	case m.NoNode:
		return advice.Do(restart+"Kubernetes deletes the pod within minutes. If the pod remains, and you are certain that the machine is off, force the deletion", lm.commands.DeletePod(m.Pod, "--force")).
			Then(lm.pods.NoteReturn(m))
	case m.Node.Value.OutOfService:
		return advice.Do(restart + "The node has taint out-of-service, so Kubernetes deletes the pod within minutes").Then(lm.pods.NoteReturn(m))
	default:
		return advice.Do(restart+"Only if you are certain that the machine is off, mark the node as out of service, so that the member can move", advice.TaintOutOfService(node)).
			Then(lm.pods.NoteReturn(m))
	}
}

// DeleteEndedPod returns the advice to recreate a pod that has ended. Such a pod runs nothing, so the deletion needs no quorum.
func (lm *LostMembers) DeleteEndedPod(m model.Member) advice.Steps {
	// ownPod means that the pod belongs to neither a StatefulSet nor a Deployment. Only an operator that owns the pod can recreate it.
	ownPod := lm.Cluster.Unmanaged == model.OwnPods && !lm.IsDeployment()
	outcome := safety.PredictPodReturn(&lm.Cluster, m.PodState.Value)
	switch {
	case ownPod && facts.IsEphemeral(m.PodState.Value) && lm.restoration.RebuildCluster() != nil:
		return lm.restoration.RebuildCluster()
	case ownPod && m.Claim.Known() && m.Claim.Value.Deleting.IsZero() && outcome != safety.PodStaysAway:
		ended := lm.SelectMembers(func(o model.Member) bool { return facts.HasPodEnded(o.PodState.Value) && o.Claim.Known() })
		deletion := "Delete only the terminated pods, so that their operator creates new pods"
		if outcome == safety.PodMayReturn {
			deletion = "Only if you know that their owner recreates deleted pods, delete the terminated pods"
		}
		return advice.Do("a terminated pod never starts again. Do not delete any PVC. "+deletion, lm.commands.DeletePodsOf(ended...))
	case lm.Cluster.NoSet, lm.Cluster.Unmanaged != "":
		return lm.pods.DeletePod(m)
	case facts.IsEphemeral(m.PodState.Value):
		return advice.Lead("the member's data was on an emptyDir, and is lost. ", lm.ReplaceLostMember(m))
	case m.NoClaim, !m.Claim.Value.Deleting.IsZero():
		// The PVC is deleted, so the replacement pod would start without data. Unlike the default case, that needs the quorum of the other
		// members.
		return lm.pods.DeletePod(m)
	default:
		return advice.Do("do not delete any running pod. Delete only this terminated pod, which is then recreated with the same data", lm.commands.DeletePod(m.Pod))
	}
}
