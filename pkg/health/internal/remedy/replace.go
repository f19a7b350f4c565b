package remedy

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/manual"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/facts"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// This file has the advice that brings back one member while the others have quorum, with new data if necessary. The advice prefers the
// replace task, which checks each step. Manual steps are for the clusters that the task would refuse.

// appendReplacements adds a replace command for each member to the last step.
func (adv *Advisor) appendReplacements(steps advice.Steps, members []model.Member) advice.Steps {
	last := &steps[len(steps)-1]
	for _, m := range members {
		last.Commands = append(last.Commands, adv.PluginOnCluster("replace", advice.Quote(m.Name)))
	}
	return steps.That(advice.DiscardsData)
}

// rejoinPodByHand returns the manual steps that replace a member in a pod. The member is configured to join before the data is deleted,
// because it could otherwise start a cluster of its own.
func (adv *Advisor) rejoinPodByHand(m model.Member) (steps advice.Steps) {
	if save := adv.SaveAnySnapshot(); !save.IsZero() {
		steps = append(steps, manual.Do("Save the data:", save))
	}
	const flags = "--initial-cluster-state=existing, and all members in --initial-cluster"
	id := m.ID.Or("ID, with the ID that 'etcdctl member list' shows for " + m.Name)
	entry := "Through a serving member, remove the broken member from the member list (etcdctl member remove " + id + ")"
	if m.PodState.Value.Etcd.Bitnami {
		entry += ". Do not add the member again, because the pod uses Bitnami's start script, which does that"
	} else {
		entry += ", and add the member again with the same peer URL (etcdctl member add)"
	}
	hasSet := adv.HasWorkload() && !adv.Cluster.NoSet
	if facts.IsEphemeral(m.PodState.Value) {
		if !hasSet || adv.Cluster.Key.Kind == model.KindEtcd {
			return append(steps, manual.Do(entry+"."), manual.Do("Start only this member, without data, with "+flags+". Do not let a changed template replace any other pod."))
		}
		return append(steps.Then(adv.preventRollout()),
			manual.Do("In the StatefulSet's pod template, give etcd "+flags+"."),
			manual.Do(entry+"."),
			manual.Do("Delete only pod "+m.Pod+". The replacement pod copies the data from the other members."),
			manual.Do("Keep the update strategy OnDelete afterwards, also in the chart or manifest. RollingUpdate would replace the other pods, and their data would be lost."))
	}
	if !hasSet {
		return append(steps, manual.Do("Stop the broken member, make sure that nothing restarts it, and move its data aside."), manual.Do(entry+"."), manual.Do("Start the member with "+flags+"."))
	}
	if adv.Cluster.Key.Kind != model.KindEtcd { // etcd-druid's sidecar takes these steps automatically.
		steps = steps.Then(adv.preventRollout())
		steps = append(steps, manual.Do("Give etcd "+flags+". Do not change etcd's directories:", adv.Kubectl("edit statefulset", adv.Cluster.Key.Name)), manual.Do(entry+"."))
	}
	var commands []advice.Command
	last := "Start the broken member without data:"
	if m.Unclaimed {
		last = "Move aside the broken member's files on any PVC or on the node. Then start the member without data:"
	}
	for _, c := range append([]model.Claim{m.Claim.Value}, m.OtherClaims...) {
		// Retain the old volume, so that the data can be recovered if the wrong member was replaced.
		if c.Volume != "" && c.Phase != "Lost" {
			commands = append(commands, advice.RetainVolumes(c.Volume))
		}
		if c.Name != "" {
			// The PVC remains until the pod is deleted by the last command, so waiting would hang.
			commands = append(commands, adv.Kubectl("delete pvc", c.Name, "--wait=false"))
		}
	}
	commands = append(commands, adv.deletePods(m))
	// A pod on an unreachable node stays terminating until the node is declared to be off.
	if adv.DescribeLostNode(m) != "" && !m.NoNode {
		steps = append(steps, manual.Do("Only if you are certain that the member's machine is off, mark the node as out of service:", TaintOutOfService(m.PodState.Value.Node)))
	}
	return append(steps, manual.Do(last, commands...))
}

// preventRollout returns the manual step that sets the update strategy OnDelete. It returns nil if the strategy is OnDelete already.
func (adv *Advisor) preventRollout() advice.Steps {
	patch := adv.setOnDelete()
	if patch.IsZero() {
		return nil
	}
	return advice.Steps{manual.Do("Prevent a changed template from restarting the other members"+advice.Prefixed(", and pause the operator of ", adv.Cluster.Set.Value.Owner)+":", patch)}
}

// ReplaceLostMember says how a member without data gets the data of the others.
func (adv *Advisor) ReplaceLostMember(m model.Member) advice.Steps {
	switch {
	case adv.Size() == 1:
		return advice.Do("No other member has the data, so restore a backup")
	case adv.RebuildCluster() != nil:
		return adv.RebuildCluster()
	case adv.KeepOnlyCopy(m) != nil && !adv.diagnoser.IsDataGone(m):
		return adv.KeepOnlyCopy(m)
	case adv.IsOnHosts():
		return advice.Lead("While the other members have quorum, ", adv.rejoinHost(m))
	}
	return advice.Lead("Replace the member while the other members have quorum", adv.Replace(m))
}

// ReplaceDiffering returns the steps that give a running member the data of the others, after an introduction.
func (adv *Advisor) ReplaceDiffering(introduction string, m model.Member) advice.Steps {
	if adv.IsOnHosts() {
		return advice.Lead(introduction, adv.DescribeHosts().Rejoin(adv.DescribeHost(m)))
	}
	return advice.Lead(introduction, adv.Replace(m))
}

// FreeFromNode returns the advice that moves a member away from a lost node. A pod on such a node never ends without help.
func (adv *Advisor) FreeFromNode(m model.Member) advice.Steps {
	node := m.PodState.Value.Node
	const restart = "do not restart any other member. "
	repair, lost := "Repair node "+node, "If the machine is lost, so is that data. "
	if m.NoNode {
		repair, lost = "Only node "+node+" can run this member", "Unless the node comes back, that data is lost. "
	}
	switch c := m.Claim.Value; {
	case adv.Cluster.Unmanaged == model.StaticPods:
		return advice.Lead(restart+repair+", because a static pod is started by that node's kubelet", adv.RemoveHost(m))
	case facts.IsEphemeral(m.PodState.Value):
		return advice.Lead(restart+repair+", because the member's data is on an emptyDir there. "+lost, adv.ReplaceLostMember(m))
	case c.Node != "":
		return advice.Lead(restart+repair+", because the member's volume can only be used there. "+lost, adv.ReplaceLostMember(m))
	case m.NoNode:
		return advice.Do(restart+"Kubernetes deletes the pod within minutes. If the pod remains, and you are certain that the machine is off, force the deletion", adv.ChangePod("delete pod", m.Pod, "--force"))
	case m.Node.Value.OutOfService:
		return advice.Do(restart + "The node has taint out-of-service, so Kubernetes deletes the pod within minutes")
	default:
		return advice.Do(restart+"Only if you are certain that the machine is off, mark the node as out of service, so that the member can move", TaintOutOfService(node))
	}
}

// DeleteEndedPod returns the advice to recreate a pod that has ended. Such a pod runs nothing, so the deletion needs no quorum.
func (adv *Advisor) DeleteEndedPod(m model.Member) advice.Steps {
	// ownPod means that the pod belongs to neither a StatefulSet nor a Deployment. Only an operator that owns the pod can recreate it.
	ownPod := adv.Cluster.Unmanaged == model.OwnPods && !adv.IsDeployment()
	switch {
	case ownPod && facts.IsEphemeral(m.PodState.Value) && adv.RebuildCluster() != nil:
		return adv.RebuildCluster()
	case ownPod && m.Claim.Known() && m.Claim.Value.Deleting.IsZero() && m.PodState.Value.OwnerUID != "":
		ended := adv.SelectMembers(func(o model.Member) bool { return facts.HasPodEnded(o.PodState.Value) && o.Claim.Known() })
		return advice.Do("a terminated pod never starts again. Do not delete any PVC. Delete only the terminated pods, so that their operator creates new pods", adv.deletePods(ended...))
	case adv.Cluster.NoSet, adv.Cluster.Unmanaged != "":
		return adv.DeletePod(m)
	case facts.IsEphemeral(m.PodState.Value):
		return advice.Lead("the member's data was on an emptyDir, and is lost. ", adv.ReplaceLostMember(m))
	case m.NoClaim, !m.Claim.Value.Deleting.IsZero():
		// The PVC is deleted, so the replacement pod would start without data. Unlike the default case, that needs the quorum of the other
		// members.
		return adv.DeletePod(m)
	default:
		return advice.Do("do not delete any running pod. Delete only this terminated pod, which is then recreated with the same data", adv.ChangePod("delete pod", m.Pod))
	}
}
