package health

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/logs"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Advice that several findings share. Each must work in the state that it is given for: a template that is changed makes Kubernetes
// replace healthy pods first, and a pod on an emptyDir loses its data when it is deleted.

// advisor words the commands of advice so that they fit the workload and its owner.
type advisor struct {
	*facts
}

// restart is advice to restart or recreate pods, unless that loses their data.
func (adv *advisor) restart(next advice.Steps) advice.Steps {
	if adv.onEmptyDir() {
		return advice.Do("restart and delete no pod: the data is on an emptyDir, and lost with it")
	}
	return next
}

// changeTemplate is advice to change etcd's container, which restarts the members one after the other.
func (adv *advisor) changeTemplate(change string, commands ...advice.Command) advice.Steps {
	switch {
	case adv.onEmptyDir():
		return advice.Do("change no pod while the data is on an emptyDir. Once it is on a claim, "+change, commands...)
	case adv.someDown():
		change = "when all members are back, " + change
	}
	if adv.onHosts() {
		change += ", on one machine after the other, in " + adv.hostSettings()
	}
	return advice.Do(change, commands...)
}

// someDown reports whether a member is known to be down. Members are judged one after the other, so the facts about the others count, too.
func (adv *advisor) someDown() bool {
	return adv.unwell() || slices.ContainsFunc(adv.report.Members, func(m MemberReport) bool { return !m.ready() }) ||
		slices.ContainsFunc(adv.report.Cluster.Members, func(m model.Member) bool {
			return m.Ready.Value.Status == "False" && m.Ready.Value.Reason != v1alpha1.ReadyReasonAlarm
		})
}

// onDelete is the command after which a changed template restarts no pod by itself. Zero: none does now.
func (adv *advisor) onDelete() advice.Command {
	if adv.report.Set.Value.UpdateStrategy == "OnDelete" {
		return advice.Command{}
	}
	return adv.patchSet(`{"spec":{"updateStrategy":{"type":"OnDelete","rollingUpdate":null}}}`)
}

// deletePod is the command to recreate a pod, if something recreates it.
func (adv *advisor) deletePod(m model.Member) advice.Steps {
	switch {
	case adv.report.Unmanaged == model.StaticPods:
		return advice.Do("its kubelet restarts it: read the kubelet's log on node " + m.PodState.Value.Node)
	case adv.inDeployment() && podEnded(m.PodState.Value):
		return advice.Do("its Deployment has replaced it, so it is only left over", adv.changePod("delete pod", m.Pod))
	case adv.report.Unmanaged != "" && !adv.inDeployment():
		return advice.Do("delete no pod: only what created it can bring it back")
	case adv.report.NoSet:
		return advice.Do("delete no pod: without the StatefulSet it is not recreated")
	case fleeting(m.PodState.Value):
		return advice.Do("delete no pod: its data is on an emptyDir, and lost with it")
	default:
		return advice.Do("delete the pod while the others hold quorum and none is a learner; it is then recreated", adv.changePod("delete pod", m.Pod))
	}
}

var quotaName = regexp.MustCompile(`exceeded quota: ([^\s,]+)`)

// exceededQuota is the name of the ResourceQuota that forbids a pod. Empty: none does.
func exceededQuota(message string) string {
	if m := quotaName.FindStringSubmatch(message); m != nil {
		return m[1]
	}
	return ""
}

// refusal is the server's reason in the message of a FailedCreate event, which repeats the names of pod and StatefulSet before it.
func refusal(message string) string {
	if _, why, ok := strings.Cut(message, "is forbidden: "); ok {
		return logs.Quote(why)
	}
	if _, why, ok := strings.Cut(message, "failed error: "); ok {
		return logs.Quote(why)
	}
	return logs.Quote(message)
}

// refusals are the common reasons, other than a quota, for which the API server refuses a pod, by a part of its message.
var refusals = [][2]string{
	{"security context constraint", "remove the fixed runAsUser and fsGroup from the template, so that OpenShift assigns them, or grant its service account an SCC that allows them"},
	{"violates PodSecurity", "give the template the securityContext that the message asks for, or relax the namespace's label pod-security.kubernetes.io/enforce"},
	{"failed calling webhook", "bring that webhook's pods back, or exempt this namespace from it"},
	{"admission webhook", "change the template as that webhook asks, or exempt these pods from its policy"},
	{"service account", "create that service account, or name one that exists in the template"},
	{"no PriorityClass", "create that PriorityClass, or remove it from the template"},
	{"must specify", "set the requests and limits that the quota needs in the template"},
	{"usage per", "set requests and limits in the template that the namespace's LimitRange allows"},
}

func (adv *advisor) compareMembers() advice.Steps {
	return advice.Lead("compare", adv.connect("status", "--live -o wide"))
}

// saveSnapshot is the command to save the data of a member. It needs no quorum.
func (adv *advisor) saveSnapshot(m model.Member) advice.Command {
	name := m.Name
	if adv.onHosts() && !adv.someServe {
		name = cmp.Or(adv.host(m).Name, name)
	}
	_, command := adv.connected("snapshot", "--member "+advice.Quote(name)+" --to "+adv.report.Key.Name+".db")
	return command
}

// saveAny is the command to save the data of a member that serves. Zero: none does.
func (adv *advisor) saveAny() advice.Command {
	i := slices.IndexFunc(adv.report.Cluster.Members, func(m model.Member) bool { return m.PodState.Value.Etcd.Ready })
	if i < 0 {
		return advice.Command{}
	}
	return adv.saveSnapshot(adv.report.Cluster.Members[i])
}

// sameSize says how the Etcd and its StatefulSet get the same size: the larger one, which the data certainly fits.
func (adv *advisor) sameSize(e model.Etcd) advice.Steps {
	has := adv.report.Set.Value.ClaimSize
	if e.StorageCapacity > has {
		return advice.Lead("give the volumes and the StatefulSet the new size", adv.roll("roll-volumes", "--size "+quantity(e.StorageCapacity)))
	}
	key, value, _ := strings.Cut(askReconcile, "=")
	patch := fmt.Sprintf(`{"metadata":{"annotations":{%q:%q}},"spec":{"storageCapacity":%q}}`, key, value, quantity(has))
	return advice.Do("if the smaller size is meant, run roll-volumes with it. Otherwise set "+quantity(has)+" in what writes the Etcd (in Gardener: the provider's settings), or it is put back; then",
		adv.kubectl("patch etcd", adv.report.Key.Name).With("--type=merge -p", patch))
}

// reconcile is the command to have druid reconcile, if that is safe: it also applies pending changes, which can
// restart members.
func (adv *advisor) reconcile() advice.Steps {
	e, known := adv.report.Etcd.Get()
	if !known || e.Generation != e.ObservedGeneration || adv.report.NoSet || adv.unwell() {
		return advice.Do("; reconcile when all members are healthy and no change of the Etcd is pending")
	}
	return advice.Do("", adv.annotate(askReconcile))
}

// annotate is the command that sets an annotation of the Etcd.
func (adv *advisor) annotate(what string) advice.Command {
	return advice.Kubectl("annotate etcd", adv.report.Key.Name).With(what).In(adv.report.Key.Namespace)
}

// releaseClaim is the advice for a claim that only a finalizer keeps.
func (adv *advisor) releaseClaim(c model.Claim) advice.Steps {
	return advice.Do("check or restart the controller of finalizer "+c.Finalizer+", and restart no other member. Only if it is gone for good",
		adv.kubectl("patch pvc", c.Name).With("--type=merge -p", `{"metadata":{"finalizers":null}}`))
}

// sidecar is the advice to check what renews a member's Lease.
func (adv *advisor) sidecar(m model.Member) advice.Steps {
	if m.Address != "" {
		return advice.Do("check etcd and its backup sidecar at " + m.Address)
	}
	return advice.Do("check its backup sidecar", adv.logs(m.Pod, "backup-restore"))
}

// moreMemoryForAll is for a container that is killed for memory from time to time. While all members serve, they can restart one after the other.
func (adv *advisor) moreMemoryForAll(m model.Member, c model.Container) advice.Steps {
	change := "raise the memory limit of container " + c.Name
	switch {
	case c.MemoryLimit == 0:
		return advice.Do("it has no limit, so node " + m.PodState.Value.Node + " has run out of memory: give it a memory request, or a larger node")
	case adv.report.Key.Kind == model.KindEtcd && c.Name != m.PodState.Value.Etcd.Name:
		return adv.changeTemplate(change + " in the Etcd, spec.backup.resources")
	case adv.report.Key.Kind == model.KindEtcd:
		return adv.changeTemplate(change + " in the Etcd, spec.etcd.resources")
	case adv.report.Set.Value.Owner != "":
		return adv.changeTemplate(change + " in " + adv.report.Set.Value.Owner)
	case !adv.report.Set.Known() && !adv.inDeployment(), adv.onEmptyDir():
		return adv.changeTemplate(change)
	}
	kind := "statefulset"
	if adv.inDeployment() {
		kind = "deployment"
	}
	return adv.changeTemplate("raise the memory limit, also where the manifest comes from",
		adv.kubectl("set resources "+kind, adv.report.Key.Name, "-c", c.Name, "--limits=memory="+quantity(2*c.MemoryLimit)))
}

// recreateStrategy is for a Deployment whose new pod waits for the volume of the old one.
func (adv *advisor) recreateStrategy() advice.Steps {
	return advice.Do("stop the old pod before the new one starts, with a short outage", adv.kubectl("patch deployment", adv.report.Key.Name).With("-p", `{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}`))
}

// growVolume is the advice for a full volume. A task grows claims also while members are down, and without a quorum: that may be what brings them back.
func (adv *advisor) growVolume(m model.Member) advice.Steps {
	c, where := m.Claim.Value, nodeOf(m)
	size := "SIZE"
	if c.Requested > 0 {
		size = quantity(2 * c.Requested)
	}
	flags := "--size " + size
	if adv.size() == 1 {
		flags += " --allow-downtime" // for a class that can't grow volumes in use
	}
	grow := adv.task(adv.afterTasks(), "roll-volumes", flags)
	localVolume := c.Node != "" && c.Handle == ""
	switch {
	case m.Address != "":
		return advice.Do("free space on its disk, at " + m.Address)
	case fleeting(m.PodState.Value):
		return advice.Do("free space on " + where + ", and delete no pod: the data is on an emptyDir there, and lost with it")
	case adv.onHosts(), m.Unclaimed:
		return advice.Do("free space on the disk of " + where + ", where its data is, or move the data directory to a larger one")
	case localVolume && adv.report.Unmanaged == "" && !adv.report.NoSet && c.Requested > 0:
		return advice.Lead("free space on the disk of node "+c.Node+", or grow that disk; only if the class of this local volume provides larger ones", grow)
	case localVolume:
		return advice.Do("free space on the disk of node " + c.Node + ", or grow that disk: Kubernetes can't grow local volume " + c.Volume)
	case adv.report.Unmanaged != "" || adv.report.NoSet:
		return advice.Do("grow its volume", adv.kubectl("patch pvc", cmp.Or(c.Name, "CLAIM"), "-p", `{"spec":{"resources":{"requests":{"storage":"`+size+`"}}}}`))
	}
	return advice.Lead("grow the volumes", grow)
}

func nodeOf(m model.Member) string {
	return cmp.Or(advice.Prefixed("node ", m.PodState.Value.Node), "its machine")
}

// fasterDisk is for a member that writes slowly. All members with its class will, so a new volume of the same class does not help.
func (adv *advisor) fasterDisk(m model.Member) advice.Steps {
	if class := m.Claim.Value.StorageClass; class != "" && adv.hasWorkload() {
		return advice.Lead("unless something else loads its disk or CPU, storage class "+class+" is too slow: move all volumes to a CLASS with a faster disk (SSD)", adv.roll("roll-volumes", "--storage-class CLASS"))
	}
	return advice.Do("give it a faster disk (SSD) that nothing else loads, and enough CPU; longer --heartbeat-interval and --election-timeout only ease it")
}

// promote is for a member that does not vote yet. etcd never promotes a learner by itself.
func (adv *advisor) promote(m model.Member) advice.Steps {
	d := adv.distribution()
	managed := (d != nil && d != distribution.Kubeadm) || adv.report.Set.Value.Owner != "" || len(adv.report.MemberTasks) > 0
	if managed || adv.hasKeeper(m) || m.Published.Source == model.SourceAgent || adv.report.Unmanaged == model.NotInPods {
		return advice.Do("wait until it has caught up and is promoted; restart no other member until then")
	}
	const text = "restart no other member. Unless a join is still running, nothing will promote it"
	if adv.onHosts() {
		return advice.Lead(text, adv.hosts().Promote(adv.host(m)))
	}
	return advice.Do(text+": do that through a voter, which refuses until it has caught up", advice.Etcdctl("member promote", m.ID.Or("ID")))
}
