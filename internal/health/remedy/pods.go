package remedy

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These functions advise restarting or changing pods, unless that would lose data or nothing would recreate the pod.

// Pods advises on creating, changing and deleting pods.
type Pods struct {
	*facts.Facts
	commands *Commands
	hosts    *Hosts
	tasks    *Tasks
}

// GuardRestart returns the given advice to restart pods, or a prohibition if a restart would lose data or a pod.
func (pd *Pods) GuardRestart(next advice.Steps) advice.Steps {
	if pd.HasEphemeralData() {
		return advice.Do("do not delete or restart any pod. The data is on an emptyDir, and would be lost with the pod")
	}
	for _, m := range pd.Cluster.Members {
		if forbidden := pd.ForbidDeletion(m); forbidden != nil && m.PodState.Known() {
			return forbidden
		}
	}
	return next
}

// ChangeTemplate returns the advice to change etcd's container, which restarts the members one after the other.
func (pd *Pods) ChangeTemplate(change string, commands ...advice.Command) advice.Steps {
	switch {
	case pd.HasEphemeralData():
		return advice.Do("do not change any pod while the data is on an emptyDir").Then(advice.Do("After you have moved the data to a PVC, "+change, commands...).Later())
	case pd.IsQuorumOnTerminatingClaims():
		return advice.Do("do not change any pod while PVCs are being deleted. After that repair, " + change)
	case pd.IsAnyMemberDown():
		// The commands would restart a healthy member now. doctor prints them when the time has come.
		change, commands = "when every member is known to be healthy, "+change, nil
	}
	if _, isInPods := pd.FindUnseenPods(); pd.IsOnHosts() && !isInPods {
		change += ", on one machine after the other, in " + pd.hosts.locateHostSettings()
	}
	return advice.Do(change, commands...)
}

// DeletePod returns the advice to delete a pod, if the pod would be recreated with its data.
func (pd *Pods) DeletePod(m model.Member) advice.Steps {
	switch {
	case pd.Cluster.Unmanaged == model.StaticPods:
		return advice.Do("the kubelet is responsible for restarting this static pod. Read the kubelet's log on node " + m.PodState.Value.Node)
	case pd.IsDeployment() && facts.HasPodEnded(m.PodState.Value):
		return advice.Do("the Deployment has already replaced this pod, so you can delete the old pod", pd.commands.DeletePod(m.Pod))
	case pd.ForbidDeletion(m) != nil:
		return pd.ForbidDeletion(m)
	case facts.IsEphemeral(m.PodState.Value):
		return advice.Do("do not delete any pod. The data is on an emptyDir, and would be lost with the pod")
	default:
		return advice.Do("delete the pod, but only while the other members have quorum and none of them is a learner. The pod is then recreated", pd.commands.DeletePod(m.Pod))
	}
}

// RaiseMemoryOfAll returns the advice for a container that occasionally runs out of memory. While all members serve, they can restart one
// after the other.
func (pd *Pods) RaiseMemoryOfAll(m model.Member, c model.Container) advice.Steps {
	change := "raise the memory limit of container " + c.Name
	switch {
	case c.MemoryLimit == 0:
		return advice.Do("the container has no memory limit, so node " + m.PodState.Value.Node + " has run out of memory. Give the container a memory " +
			"request, or use a larger node")
	case pd.AwaitsDeletion(m) && memoryInTemplate(pd.Facts, c) > c.MemoryLimit:
		return pd.GuardRestart(advice.Lead("the template has a higher limit already. Replace this pod", pd.tasks.Roll("roll-pods", m.Name)))
	case pd.Cluster.Key.Kind == model.KindEtcd && c.Name != m.PodState.Value.Etcd.Name:
		return pd.ChangeTemplate(change + " in spec.backup.resources of the Etcd resource")
	case pd.Cluster.Key.Kind == model.KindEtcd:
		return pd.ChangeTemplate(change + " in spec.etcd.resources of the Etcd resource")
	case pd.Cluster.Set.Value.Owner != "":
		return pd.ChangeTemplate(change + " in " + pd.Cluster.Set.Value.Owner)
	case !pd.Cluster.Set.Known() && !pd.IsDeployment(), pd.HasEphemeralData():
		// Give no command if the workload is unknown, or if running the command now would replace pods with ephemeral data.
		return pd.ChangeTemplate(change)
	}
	limit := []string{"-c", c.Name, "--limits=memory=" + raiseMemoryLimit(pd.Facts, c)}
	command := advice.EditTemplate(pd.Cluster.Key, "set resources", limit...)
	if pd.IsDeployment() {
		command = advice.EditDeployment(pd.Cluster.Key, m.Pod, "set resources", limit...)
	}
	return pd.ChangeTemplate("raise the memory limit, and make the same change in your chart or manifests", command)
}

// UseRecreateStrategy returns the advice for a Deployment whose new pod waits for the volume of the old pod.
func (pd *Pods) UseRecreateStrategy() advice.Steps {
	return advice.Do("stop the old pod before the new one starts, with a short outage", pd.commands.Kubectl("patch deployment", pd.Cluster.Key.Name).With("-p", `{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}`))
}
