package health

import (
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Some members need more memory or another setting to start. Kubernetes applies a new template to healthy members first, which can cost the quorum. So this
// advice suspends what replaces the pods, changes the template, and deletes only the pod that is down.

// moreMemory is for a container that was killed for memory.
func (adv *advisor) moreMemory(m model.Member) advice.Steps {
	c := m.PodState.Value.Etcd
	more := "2Gi"
	if c.MemoryLimit > 0 {
		more = quantity(2 * c.MemoryLimit)
	}
	change := adv.kubectl("set resources statefulset", adv.report.Key.Name, "-c", c.Name, "--limits=memory="+more)
	switch {
	case adv.onHosts():
		return advice.Do("raise the memory limit on " + nodeOf(m) + ", in " + adv.hostSettings() + "; restart no other member")
	case adv.onEmptyDir():
		return advice.Do("do not change the template: that replaces the pods, and their data is on an emptyDir. Raise the limit of container "+c.Name+" in the running pod (Kubernetes 1.33 or later)", adv.changePod("edit pod", m.Pod, "--subresource", "resize"))
	case adv.report.Unmanaged != "" || adv.report.NoSet:
		return advice.Do("raise the memory limit of container " + c.Name + " where pod " + m.Pod + " is defined, and restart no other pod")
	case adv.isDruidsOnly():
		return advice.Do("raise the memory limit in the Etcd, spec.etcd.resources, and have druid apply it", adv.annotate(askReconcile))
	case adv.report.Set.Value.Owner != "" && adv.report.Key.Kind != model.KindEtcd:
		return adv.throughOwner(m, "raise the memory limit of container "+c.Name)
	}
	return advice.Do("raise its memory limit, and restart only this pod", adv.suspendDruid(), adv.onDelete(), change, adv.deletePods(m)).
		Then(adv.resumeDruid("the same limit as spec.etcd.resources"))
}

// freeSpace is for a member that ends because its database has reached its quota. No space can be freed until it runs.
func (adv *advisor) freeSpace(m model.Member) advice.Steps {
	const then = "then free space and disarm the alarm"
	free := advice.Lead(then, adv.defragment("--compact --disarm", nil))
	switch several := adv.report.Wanted.Or(0) > 1; {
	case adv.onEmptyDir() && adv.servesWithout(m):
		return advice.Do("change no pod, since the data is on an emptyDir. On the members that run: etcdctl compact REVISION, etcdctl defrag, etcdctl alarm disarm")
	case adv.onEmptyDir():
		return advice.Do("do not restart it with a higher quota: its data is on an emptyDir, and lost with the pod. Start a new cluster with volumes and a higher quota from a snapshot (etcdutl snapshot restore)", adv.saveAny())
	case adv.isDruidsOnly():
		return advice.Do("first raise spec.etcd.quota in the Etcd, so that etcd can start, and have druid apply it", adv.annotate(askReconcile)).Then(free)
	case adv.report.Key.Kind == model.KindEtcd:
		return advice.Do("first raise quota-backend-bytes for this member alone, so that etcd can start", adv.suspendDruid(), adv.kubectl("edit configmap", adv.report.Key.Name+"-config"), adv.deletePods(m)).
			Then(advice.Lead(then, adv.defragment("--compact --disarm", adv.resumeDruid("the same quota as spec.etcd.quota"))))
	case several && adv.report.Set.Value.Owner != "":
		return adv.throughOwner(m, "raise the quota of the database").Then(free)
	case several && adv.report.Key.Kind == model.KindStatefulSet && !adv.report.NoSet:
		return advice.Do("first raise --quota-backend-bytes of etcd, so that it can start, and restart only this pod",
			adv.onDelete(), adv.kubectl("edit statefulset", adv.report.Key.Name), adv.deletePods(m)).Then(free)
	}
	return advice.Do("first " + adv.raiseQuota() + ", so that etcd can start").Then(free)
}

// isDruidsOnly reports whether the cluster is druid's and has one member, so that no other one can be restarted.
func (adv *advisor) isDruidsOnly() bool {
	return adv.report.Key.Kind == model.KindEtcd && adv.report.Wanted.Or(0) == 1
}

// throughOwner is the order of steps where an operator manages the StatefulSet.
func (adv *advisor) throughOwner(m model.Member, change string) advice.Steps {
	owner := adv.report.Set.Value.Owner
	change += " in " + owner + ", which manages the StatefulSet"
	first := adv.onDelete()
	switch {
	case adv.report.Wanted.Or(0) == 1:
		return advice.Do(change)
	case first.IsZero():
		return advice.Do("first "+change+"; then", adv.deletePods(m))
	}
	return advice.Do("first keep healthy members from being restarted", first).Do("then "+change+" and must not change that back; then", adv.deletePods(m))
}

// suspendDruid is the command, if any, after which druid leaves the cluster's objects as they are.
func (adv *advisor) suspendDruid() advice.Command {
	if adv.report.Key.Kind != model.KindEtcd || adv.report.Etcd.Value.Suspended {
		return advice.Command{}
	}
	return adv.annotate(askSuspend + " " + askUnprotect)
}

// resumeDruid continues advice with how druid gets to the same state. It then restarts the members one after the other, so all must be healthy.
func (adv *advisor) resumeDruid(same string) advice.Steps {
	switch {
	case adv.report.Key.Kind != model.KindEtcd:
		return nil
	case adv.report.Etcd.Value.Suspended:
		return advice.Do("when all members are healthy, set " + same + " in the Etcd")
	}
	undo := strings.ReplaceAll(askSuspend+" "+askUnprotect, "=", "-")
	return advice.Do("when all members are healthy, set "+same+" in the Etcd, and let druid go on", adv.annotate(undo+" "+askReconcile))
}
