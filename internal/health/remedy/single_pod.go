package remedy

import (
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Some members need more memory or a higher quota to start. Kubernetes may apply a new template to healthy members first, which can cost
// the quorum. This advice therefore suspends whatever replaces the pods, changes the template, and deletes only the pod that is down.

// singlePod raises a limit for one member that is down.
type singlePod struct {
	*facts.Facts
	commands        *Commands
	hosts           *Hosts
	connection      *Connection
	druid           *Druid
	defragmentation *Defragmentation
	quota           *Quota
}

// raiseMemoryLimit returns the limit to advise. The real need is unknown, so the limit is doubled. Doubling a tiny limit would not help.
// The limit in the template is never lowered.
func raiseMemoryLimit(fs *facts.Facts, c model.Container) string {
	const leastUseful = 128 << 20
	return phrase.Quantity(max(2*c.MemoryLimit, leastUseful, memoryInTemplate(fs, c)))
}

// memoryInTemplate returns the container's memory limit in the pod template, or 0 if no limit is known.
func memoryInTemplate(fs *facts.Facts, c model.Container) int64 {
	if template := fs.Cluster.Set.Value.Template; template.Name == c.Name {
		return template.MemoryLimit
	}
	return 0
}

// raiseMemoryOfOne returns the advice for a member that is down because etcd has reached its memory limit.
func (sp *singlePod) raiseMemoryOfOne(m model.Member) advice.Steps {
	c := m.PodState.Value.Etcd
	more := raiseMemoryLimit(sp.Facts, c)
	change := advice.EditTemplate(sp.Cluster.Key, "set resources", "-c", c.Name, "--limits=memory="+more)
	switch {
	case sp.IsOnHosts():
		return advice.Do("raise the memory limit on " + phrase.NameNode(m) + ", in " + sp.hosts.locateHostSettings() + ". Do not restart any other member").
			That(advice.OnMachine)
	case sp.HasEphemeralData():
		// A resize keeps the pod, and therefore the pod's emptyDir.
		return advice.Do("do not change the template. A new template replaces the pods, and their data is on an emptyDir. Raise the memory limit of container "+c.Name+" in the running pod (Kubernetes 1.33 or later)", sp.commands.ChangePod("edit pod", m.Pod, "--subresource", "resize"))
	case sp.Cluster.Unmanaged != "" || sp.Cluster.NoSet:
		return advice.Do("raise the memory limit of container " + c.Name + " where pod " + m.Pod + " is defined. Do not restart any other pod")
	case sp.isSingleDruidMember():
		// There is no healthy member to protect from a restart, so etcd-druid does not have to be suspended.
		return sp.druid.changeEtcd("raise the memory limit in spec.etcd.resources of the Etcd resource")
	case sp.Cluster.Set.Value.Owner != "" && sp.Cluster.Key.Kind != model.KindEtcd:
		// An operator would revert a direct change of the StatefulSet. etcd-druid is the exception, because the steps below can suspend it.
		return sp.changeThroughOwner(m, "raise etcd's memory limit")
	}
	// The order matters. etcd-druid would revert OnDelete unless it is suspended first, and the new limit would start a rollout unless OnDelete is
	// set first. For a plain StatefulSet, suspendDruid and resumeDruid add nothing.
	return advice.Do("raise etcd's memory limit, and restart only this pod", sp.druid.suspendDruid(), sp.commands.setOnDelete(), change, sp.commands.DeletePodsOf(m)).
		Then(sp.druid.resumeDruid("spec.etcd.resources to the same limit"))
}

// raiseQuotaOfOne returns the advice for a member that exits because the database has reached the quota. No space can be freed until the
// member runs.
func (sp *singlePod) raiseQuotaOfOne(m model.Member) advice.Steps {
	const then = "then free space and disarm the alarm"
	free := advice.Lead(then, sp.defragmentation.Defragment("--compact --disarm", nil))
	switch several := sp.Cluster.Wanted.Or(0) > 1; {
	case sp.HasEphemeralData() && sp.CanServeWithout(m):
		// A higher quota needs a replacement pod, which would have no data. The other members can free space without a restart.
		return advice.Do("do not change any pod, because the data is on an emptyDir. Run these commands on the running members: etcdctl compact REVISION, " +
			"etcdctl defrag (one member at a time), etcdctl alarm disarm")
	case sp.HasEphemeralData():
		// Compacting and disarming need a quorum, so this cluster can neither free space nor get a higher quota without losing data.
		return advice.Do("do not restart the pod with a higher quota. The data is on an emptyDir, and would be lost with the pod. "+
			"Start a new cluster with volumes and a higher quota from a snapshot (etcdutl snapshot restore)", sp.connection.SaveAnySnapshot())
	case sp.isSingleDruidMember():
		return sp.druid.changeEtcd("first raise spec.etcd.quota in the Etcd resource, so that etcd can start").Then(free)
	case sp.Cluster.Key.Kind == model.KindEtcd:
		// A change of the Etcd resource would restart all members. A change of the ConfigMap affects only the pod that is restarted.
		// etcd-druid restarts each member when it is resumed, so that step comes after the alarm is disarmed.
		return advice.Do("first raise quota-backend-bytes for this member alone, so that etcd can start", sp.druid.suspendDruid(), sp.commands.Kubectl("edit configmap", sp.Cluster.Key.Name+"-config"), sp.commands.DeletePodsOf(m)).
			Then(advice.Lead(then, sp.defragmentation.Defragment("--compact --disarm", sp.druid.resumeDruid("spec.etcd.quota to the same quota"))))
	case several && sp.Cluster.Set.Value.Owner != "":
		return sp.changeThroughOwner(m, "raise the quota of the database").Then(free.Later())
	case several && sp.Cluster.Key.Kind == model.KindStatefulSet && !sp.Cluster.NoSet:
		return advice.Do("first raise --quota-backend-bytes, so that etcd can start, and restart only this pod",
			sp.commands.setOnDelete(), sp.commands.editSet(), sp.commands.DeletePodsOf(m)).Then(free)
	}
	// OnDelete is not advised here. Either no second member is known that a rollout could restart, or there is no StatefulSet to patch.
	return advice.Do("first " + sp.quota.RaiseQuota() + ", so that etcd can start").Then(free.Later())
}

// isSingleDruidMember reports whether etcd-druid manages a cluster of one member, so that a change restarts no other member.
func (sp *singlePod) isSingleDruidMember() bool {
	return sp.Cluster.Key.Kind == model.KindEtcd && sp.Cluster.Wanted.Or(0) == 1
}

// longestOwner is the length of KIND/NAME up to which a step that names the owner fits on one line. A longer name is left out.
const longestOwner = 44

// changeThroughOwner returns the steps for a change if an operator manages the StatefulSet.
func (sp *singlePod) changeThroughOwner(m model.Member, change string) advice.Steps {
	owner := sp.Cluster.Set.Value.Owner
	if kind, _, _ := strings.Cut(owner, "/"); len(owner) > longestOwner {
		owner = "the " + kind
	}
	change += " in " + owner
	const manages = ", which manages the StatefulSet"
	first := sp.commands.setOnDelete()
	switch {
	case sp.Cluster.Wanted.Or(0) == 1:
		// A rollout can restart only the member that is down already.
		return advice.Do(change + manages)
	case first.IsZero():
		// The strategy is OnDelete already, so the operator's new template does not start a rollout.
		return advice.Do("first " + change + manages).Then(advice.Do("Then delete only this pod", sp.commands.DeletePodsOf(m)).Later())
	}
	return advice.Do("first keep healthy members from being restarted. Do not let the operator revert the update strategy", first).
		Do("then "+change+". Then delete only this pod", sp.commands.DeletePodsOf(m))
}
