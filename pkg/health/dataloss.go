package health

import (
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Data on an emptyDir ends with its pod, and data on a node's own volume with the node. etcd then starts empty, and its cluster does not take it
// back by itself.

// recovery words the advice that may give up data: to replace a member, or to rebuild the cluster.
type recovery struct {
	*facts
	ages      *claimAges
	diagnoser *diagnoser
	advisor   *advisor
}

// fleeting reports whether a pod's data ends with it.
func fleeting(p model.Pod) bool { return p.EmptyDir || p.NoVolume }

// beenReady reports whether a pod has ever been ready. A pod begins unready, so that the time of its condition Ready is that of its creation
// until then.
func beenReady(p model.Pod) bool {
	return !p.ReadySince.IsZero() && p.ReadySince.Sub(p.Created) > time.Minute
}

// alwaysUnready reports whether a pod's condition Ready has been False since the kubelet first reported it.
func alwaysUnready(p model.Pod) bool {
	return p.Ready == "False" && !p.ReadySince.IsZero() && p.ReadySince.Sub(p.Created) < 5*time.Second
}

// rebuild is the advice for a cluster that has lost the data of so many members that no quorum can come back. Nil: it can.
func (rv *recovery) rebuild() advice.Steps {
	members := rv.report.Cluster.Members
	wanted := rv.report.Wanted.Or(len(members))
	var left []model.Member
	for _, m := range members {
		if !rv.diagnoser.dataGone(m) {
			left = append(left, m)
		}
	}
	switch {
	case len(left) == 0 && rv.diagnoser.allPodsKnown():
		return advice.Do("No member has its data: restore a backup to a new cluster")
	case !rv.report.PodsRead, wanted == 0, len(left) >= model.Quorum(wanted), rv.provenWithout(model.Member{}):
		return nil
	case len(left) == 0:
		return advice.Do("No member has its data: restore a backup to a new cluster")
	}
	if !rv.onEmptyDir() {
		return advice.Lead("No quorum can come back without it, so restore the newest data that is left", rv.restore("restore", ""))
	}
	return advice.Do("Delete and restart no pod. No quorum can come back, since only "+names(left)+" has data: save it, to start a new cluster from that file (etcdutl snapshot restore)", rv.advisor.saveSnapshot(left[0]))
}

// orRebuild is the advice, unless data on emptyDirs is lost and no quorum can come back.
func (rv *recovery) orRebuild(next advice.Steps) advice.Steps {
	if rebuild := rv.rebuild(); rebuild != nil && rv.onEmptyDir() {
		return rebuild
	}
	return next
}

func names(ms []model.Member) string {
	var all []string
	for _, m := range ms {
		all = append(all, m.Name)
	}
	return strings.Join(all, " and ")
}

// unclaimed reports members whose data is on no claim.
func (j *volumeJudge) unclaimed(members []string) {
	list := strings.Join(members, ", ")
	if !j.onEmptyDir() {
		j.find(DataWithoutClaim, Notice, "", "no claim holds the data of "+list+": unless it is on the node's own disk, it is lost with the pod",
			advice.Do("keep each pod on its node, and save snapshots until the data is on a claim", j.advisor.saveAny()))
		return
	}
	const keep = "delete and restart no pod, and drain no node"
	if lost, how := j.allReplaced(); !lost.IsZero() {
		j.find(DataWithoutClaim, Critical, "", "the data of "+list+" was on an emptyDir, and was lost when "+how+j.ago(lost), advice.Do("stop what writes to the cluster, and restore a backup; then move the data to a claim"))
		j.brief("lost its data" + j.ago(lost) + " (it was on an emptyDir)")
		return
	}
	message := "the data of " + list + " is on an emptyDir: it is lost with the pod"
	if j.onNoVolume() {
		message = "the data of " + list + " is on no volume, but in the container's own file system: any restart of the container loses it"
	}
	if len(j.report.Members) > 1 {
		message += ", and the member then can't rejoin by itself"
	}
	if j.report.Unmanaged != "" && !slices.ContainsFunc(j.report.Members, func(m MemberReport) bool { return m.ready() || !alwaysUnready(m.PodState.Value) }) {
		j.find(DataWithoutClaim, Notice, "", message+"; it has never been ready, so it has nothing to lose yet", advice.Do("give it a claim before clients use it"))
		return
	}
	if !slices.ContainsFunc(j.report.Members, func(m MemberReport) bool { return !m.ready() }) {
		save := advice.Do("first save a snapshot, and "+keep+" until the data is on a claim", j.advisor.saveAny())
		switch threat := j.threat(); {
		case threat != "":
			j.find(DataWithoutClaim, Critical, "", threat+": "+message, save)
			j.brief(threat + ": the data is on an emptyDir")
		case j.onNoVolume():
			j.find(DataWithoutClaim, Warning, "", message, save)
			j.brief("the data is on no volume: any restart loses it")
		default:
			j.find(DataWithoutClaim, Notice, "", message, save)
		}
		return
	}
	left := slices.DeleteFunc(slices.Clone(j.report.Cluster.Members), j.diagnoser.dataGone)
	switch len(left) {
	case 0:
		message = "the data of " + list + " was on an emptyDir, and is lost"
	case 1:
		message = "only " + names(left) + " still has the data, on an emptyDir: it is lost with the pod"
	case len(j.report.Members):
	default:
		message = "only " + names(left) + " still have the data, on an emptyDir: it is lost with the pod"
	}
	next := j.recovery.rebuild()
	if save := j.advisor.saveAny(); next == nil {
		if next = advice.Do(keep); !save.IsZero() {
			next = next.Do("First save the data that is left", save)
		}
	}
	j.find(DataWithoutClaim, Critical, "", message, next)
	j.brief("data is on an emptyDir, and lost with the pod")
}

// threat says what is about to delete a pod. Empty: nothing is known to.
func (j *volumeJudge) threat() string {
	for _, m := range j.report.Members {
		switch n := m.Node.Value; {
		case n.Leaving:
			return "node " + n.Name + " was cordoned" + j.ago(n.LeavingSince) + ", and a drain destroys data"
		case n.Trouble.Type != "":
			return "node " + n.Name + " has " + strings.Replace(n.Trouble.Type, "Ready", "become NotReady", 1) + ", and an eviction destroys data"
		}
	}
	return ""
}

// allReplaced is when the pods of all members were replaced together, long after the cluster was created. On an emptyDir that loses the data,
// although the members then serve. Zero: they were not.
func (j *volumeJudge) allReplaced() (when time.Time, how string) {
	const together = 10 * time.Second
	p := j.report.Members[0].PodState.Value
	restartedLately := p.Etcd.Last.Time.Sub(p.Created) > settling && j.Now.Sub(p.Etcd.Last.Time) < claimYoung
	if len(j.report.Members) == 1 && p.NoVolume && beenReady(p) && restartedLately {
		return p.Etcd.Last.Time, "its container restarted"
	}
	var first, last time.Time
	for _, m := range j.report.Members {
		created := m.PodState.Value.Created
		if created.Sub(j.began()) <= claimYounger || j.Now.Sub(created) > claimYoung || j.began().IsZero() || !fleeting(m.PodState.Value) {
			return time.Time{}, ""
		}
		if first.IsZero() || created.Before(first) {
			first = created
		}
		last = later(last, created)
	}
	if last.Sub(first) > together {
		return time.Time{}, ""
	}
	return last, "the pod was replaced"
}

// freeFromNode says how a member gets away from a node that is gone. Its pod never ends by itself there.
func (rv *recovery) freeFromNode(m model.Member) advice.Steps {
	node := m.PodState.Value.Node
	const restart = "restart no other member. "
	repair, lost := "Repair node "+node, "If the machine is lost, so is that data. "
	if m.NoNode {
		repair, lost = "Only node "+node+" has what it needs", "Unless it comes back, that data is lost. "
	}
	switch c := m.Claim.Value; {
	case rv.report.Unmanaged == model.StaticPods:
		return advice.Lead(restart+repair+": only its kubelet can start this member", rv.advisor.removeHost(m))
	case fleeting(m.PodState.Value):
		return advice.Lead(restart+repair+": the member's data is on an emptyDir there. "+lost, rv.replaceMember(m))
	case c.Node != "":
		return advice.Lead(restart+repair+": the member's volume can only be used there. "+lost, rv.replaceMember(m))
	case m.NoNode:
		return advice.Do(restart+"Kubernetes deletes the pod within minutes. If it does not, and the machine is certainly off", rv.changePod("delete pod", m.Pod, "--force"))
	case m.Node.Value.OutOfService:
		return advice.Do(restart + "The node has taint out-of-service, so Kubernetes deletes the pod within minutes")
	default:
		return advice.Do(restart+"If the machine is certainly off, free the member", outOfService(node))
	}
}

// deleteEnded is the command to recreate a pod that has ended: it runs nothing, so that needs no quorum.
func (rv *recovery) deleteEnded(m model.Member) advice.Steps {
	ownPod := rv.report.Unmanaged == model.OwnPods && !rv.inDeployment()
	switch {
	case ownPod && fleeting(m.PodState.Value) && rv.rebuild() != nil:
		return rv.rebuild()
	case ownPod && m.Claim.Known() && m.Claim.Value.Deleting.IsZero() && m.PodState.Value.OwnerUID != "":
		ended := rv.others(model.Member{}, func(o model.Member) bool { return podEnded(o.PodState.Value) && o.Claim.Known() })
		return advice.Do("an ended pod never starts again. Keep the claims, and delete only such pods, so that their operator creates new ones", rv.deletePods(ended...))
	case rv.report.NoSet, rv.report.Unmanaged != "":
		return rv.advisor.deletePod(m)
	case fleeting(m.PodState.Value):
		return advice.Lead("its data was on an emptyDir, and is lost. ", rv.replaceMember(m))
	case m.NoClaim, !m.Claim.Value.Deleting.IsZero():
		return rv.advisor.deletePod(m)
	default:
		return advice.Do("delete this ended pod and no running one; it is then recreated with its data", rv.changePod("delete pod", m.Pod))
	}
}

// replaceMember says how a member without data gets the data of the others.
func (rv *recovery) replaceMember(m model.Member) advice.Steps {
	switch {
	case rv.size() == 1:
		return advice.Do("No other member has it: restore a backup")
	case rv.rebuild() != nil:
		return rv.rebuild()
	case rv.keepOnlyCopy(m) != nil && !rv.diagnoser.dataGone(m):
		return rv.keepOnlyCopy(m)
	case rv.onHosts():
		return advice.Lead("While the others hold quorum, ", rv.rejoinHost(m))
	}
	return advice.Lead("Replace it while the others hold quorum", rv.advisor.replace(m))
}
