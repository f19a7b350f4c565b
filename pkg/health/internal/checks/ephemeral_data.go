package checks

import (
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/facts"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/finding"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/phrase"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/state"
)

// Data on an emptyDir ends with the pod. etcd then starts empty, and the cluster does not take the member back automatically.

// reportUnclaimedData reports members whose data is not on a PVC. The severity depends on how near the loss of that data is.
func (ck *Checker) reportUnclaimedData(members []string) {
	list := strings.Join(members, ", ")
	if !ck.HasEphemeralData() {
		ck.found.Add(finding.DataWithoutClaim, finding.Notice, "", "no claim holds the data of "+list+": unless it is on the node's own disk, it is lost with the pod",
			advice.Do("keep each pod on its node, and save snapshots until the data is on a claim", ck.advisor.SaveAnySnapshot()))
		return
	}
	const keep = "delete and restart no pod, and drain no node"
	if lost, how := ck.findTotalLoss(); !lost.IsZero() {
		ck.found.Add(finding.DataWithoutClaim, finding.Critical, "", "the data of "+list+" was on an emptyDir, and was lost when "+how+ck.DescribeAgo(lost), advice.Do("stop what writes to the cluster, and restore a backup; then move the data to a claim"))
		ck.found.SetBrief("lost its data" + ck.DescribeAgo(lost) + " (it was on an emptyDir)")
		return
	}
	message := "the data of " + list + " is on an emptyDir: it is lost with the pod"
	if ck.HasDataOnNoVolume() {
		message = "the data of " + list + " is on no volume, but in the container's own file system: any restart of the container loses it"
	}
	if ck.State.Len() > 1 {
		message += ", and the member then can't rejoin by itself"
	}
	if ck.Cluster.Unmanaged != "" && !ck.State.HasMember(func(m state.Member) bool { return m.IsReady() || !facts.WasNeverReady(m.PodState.Value) }) {
		ck.found.Add(finding.DataWithoutClaim, finding.Notice, "", message+"; it has never been ready, so it has nothing to lose yet", advice.Do("give it a claim before clients use it"))
		return
	}
	if !ck.State.HasMember(func(m state.Member) bool { return !m.IsReady() }) {
		save := advice.Do("first save a snapshot, and "+keep+" until the data is on a claim", ck.advisor.SaveAnySnapshot())
		switch threat := ck.describeEvictionThreat(); {
		case threat != "":
			ck.found.Add(finding.DataWithoutClaim, finding.Critical, "", threat+": "+message, save)
			ck.found.SetBrief(threat + ": the data is on an emptyDir")
		case ck.HasDataOnNoVolume():
			ck.found.Add(finding.DataWithoutClaim, finding.Warning, "", message, save)
			ck.found.SetBrief("the data is on no volume: any restart loses it")
		default:
			ck.found.Add(finding.DataWithoutClaim, finding.Notice, "", message, save)
		}
		return
	}
	left := slices.DeleteFunc(slices.Clone(ck.Cluster.Members), ck.diagnoser.IsDataGone)
	switch len(left) {
	case 0:
		message = "the data of " + list + " was on an emptyDir, and is lost"
	case 1:
		message = "only " + phrase.JoinNames(left) + " still has the data, on an emptyDir: it is lost with the pod"
	case ck.State.Len():
	default:
		message = "only " + phrase.JoinNames(left) + " still have the data, on an emptyDir: it is lost with the pod"
	}
	next := ck.advisor.RebuildCluster()
	if save := ck.advisor.SaveAnySnapshot(); next == nil {
		if next = advice.Do(keep); !save.IsZero() {
			next = next.Do("First save the data that is left", save)
		}
	}
	ck.found.Add(finding.DataWithoutClaim, finding.Critical, "", message, next)
	ck.found.SetBrief("data is on an emptyDir, and lost with the pod")
}

// describeEvictionThreat says what is about to delete a pod. It returns an empty string if no threat is known.
func (ck *Checker) describeEvictionThreat() string {
	for _, m := range ck.State.Members() {
		switch n := m.Node.Value; {
		case n.Leaving:
			return "node " + n.Name + " was cordoned" + ck.DescribeAgo(n.LeavingSince) + ", and a drain destroys data"
		case n.Trouble.Type != "":
			return "node " + n.Name + " has " + strings.Replace(n.Trouble.Type, "Ready", "become NotReady", 1) + ", and an eviction destroys data"
		}
	}
	return ""
}

// findTotalLoss returns when and how all members lost their ephemeral data at once, long after the cluster was created. Such members serve
// again, but are empty. The time is zero if that has not happened.
func (ck *Checker) findTotalLoss() (when time.Time, how string) {
	const together = 10 * time.Second
	p := ck.State.At(0).PodState.Value
	restartedLately := p.Etcd.Last.Time.Sub(p.Created) > facts.SettlingTime && ck.Now.Sub(p.Etcd.Last.Time) < facts.NewClaimReportedFor
	if ck.State.Len() == 1 && p.NoVolume && facts.HasBeenReady(p) && restartedLately {
		return p.Etcd.Last.Time, "its container restarted"
	}
	var first, last time.Time
	for _, m := range ck.State.Members() {
		created := m.PodState.Value.Created
		if created.Sub(ck.CreationTime()) <= facts.ReplacedClaimGap || ck.Now.Sub(created) > facts.NewClaimReportedFor || ck.CreationTime().IsZero() || !facts.IsEphemeral(m.PodState.Value) {
			return time.Time{}, ""
		}
		if first.IsZero() || created.Before(first) {
			first = created
		}
		last = facts.Later(last, created)
	}
	if last.Sub(first) > together {
		return time.Time{}, ""
	}
	return last, "the pod was replaced"
}
