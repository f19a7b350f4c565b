package checks

import (
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
)

// Data on an emptyDir ends with the pod. etcd then starts empty, and the cluster does not take the member back automatically.

// reportUnclaimedData reports members whose data is not on a PVC. The severity depends on how near the loss of that data is.
func (ck *Checker) reportUnclaimedData(members []string) {
	list := strings.Join(members, ", ")
	// The data may be on a volume that outlives the pod, such as a hostPath.
	if !ck.HasEphemeralData() {
		ck.found.Add(finding.DataWithoutClaim, finding.Notice, "", "no PVC holds the data of "+list+". The data is lost with the pod, unless it is on the node's own disk",
			advice.Do("keep each pod on its node, and save snapshots until the data is on a PVC", ck.advisor.Connection.SaveAnySnapshot()))
		return
	}
	const keep = "do not delete or restart any pod or drain any node"
	if lost, how := ck.findTotalLoss(); !lost.IsZero() {
		ck.found.Add(finding.DataWithoutClaim, finding.Critical, "", "the data of "+list+" was on an emptyDir, and was lost when "+how+ck.DescribeAgo(lost), advice.Do("stop the clients that write to the cluster, and "+
			"restore a backup. Then move the data to a PVC"))
		ck.found.SetBrief("the data was lost" + ck.DescribeAgo(lost) + " (stored on an emptyDir)")
		return
	}
	message := "the data of " + list + " is on an emptyDir, and will be lost if the pod is deleted"
	if ck.HasDataOnNoVolume() {
		message = "the data of " + list + " is on no volume, but in the container's own file system. Any restart of the container loses the data"
	}
	if ck.State.Len() > 1 {
		message += ". The member then cannot rejoin automatically"
	}
	// A running etcd may have accepted writes before its first readiness probe.
	mayHaveServed := func(m tally.Member) bool {
		return m.IsReady() || m.PodState.Value.Etcd.State == "Running" || !facts.WasNeverReady(m.PodState.Value)
	}
	if ck.Cluster.Unmanaged != "" && !ck.State.HasMember(mayHaveServed) {
		ck.found.Add(finding.DataWithoutClaim, finding.Notice, "", message+". No member has ever been ready", advice.Do("put the data on a PVC before clients use the cluster"))
		return
	}
	// All members are ready, so the loss is only a risk. The risk is urgent if a pod may soon be evicted.
	if !ck.State.HasMember(func(m tally.Member) bool { return !m.IsReady() }) {
		save := advice.Do(keep+" until the data is on a PVC. First save a snapshot", ck.advisor.Connection.SaveAnySnapshot())
		switch threat := ck.describeEvictionThreat(); {
		case threat != "":
			ck.found.Add(finding.DataWithoutClaim, finding.Critical, "", threat+": "+message, save)
			ck.found.SetBrief(threat + ": the data is on an emptyDir")
		case ck.HasDataOnNoVolume():
			ck.found.Add(finding.DataWithoutClaim, finding.Warning, "", message, save)
			ck.found.SetBrief("the data is on no volume: any restart loses the data")
		default:
			ck.found.Add(finding.DataWithoutClaim, finding.Notice, "", message, save)
		}
		return
	}
	// A member is down. The usual reaction is to delete pods, which here destroys the remaining copies, so the finding is critical.
	left := slices.DeleteFunc(slices.Clone(ck.Cluster.Members), ck.diagnoser.IsDataGone)
	switch len(left) {
	case 0:
		message = "the data of " + list + " was on an emptyDir, and is lost"
	case 1:
		message = "only " + phrase.JoinNames(left) + " still has the data, on an emptyDir. The data will be lost if the pod is deleted"
	case ck.State.Len():
		// No member has lost its data yet, so the general message above is still correct.
	default:
		message = "only " + phrase.JoinNames(left) + " still have the data, on an emptyDir. Each copy will be lost if its pod is deleted"
	}
	// RebuildCluster returns nil if a restore is not known to be necessary. The advice then only protects the remaining copies.
	next := ck.advisor.Restoration.RebuildCluster()
	if save := ck.advisor.Connection.SaveAnySnapshot(); next == nil {
		if next = advice.Do(keep); !save.IsZero() {
			next = next.Do("First save the data that is left", save)
		}
	}
	ck.found.Add(finding.DataWithoutClaim, finding.Critical, "", message, next)
	ck.found.SetBrief("data is on an emptyDir, and would be lost with the pod")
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
	// Pods that were created this close together had no time to copy the data from each other.
	const together = 10 * time.Second
	p := ck.State.At(0).PodState.Value
	restartedLately := p.Etcd.Last.Time.Sub(p.Created) > facts.SettlingTime && ck.Now.Sub(p.Etcd.Last.Time) < facts.NewClaimReportedFor
	// Without any volume, even a restart of the container loses the data, and a single member has no peer to copy from.
	if ck.State.Len() == 1 && p.NoVolume && facts.HasBeenReady(p) && restartedLately {
		return p.Etcd.Last.Time, "the container restarted"
	}
	var first, last time.Time
	for _, m := range ck.State.Members() {
		created := m.PodState.Value.Created
		// One original pod, or one member with a lasting volume, may have kept the data. A loss long ago is no longer reported.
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
