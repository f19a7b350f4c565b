package checks

import (
	"cmp"
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A member can keep serving while its volume fills up or its PVC is being deleted. These checks report such storage problems before the
// next write or restart turns them into a failure.

// checkMountedVolume reports a volume that the member finds read-only or wrong.
func (ck *Checker) checkMountedVolume(m tally.Member) {
	if c := m.VolumeReadOnly.Value; c.Status == "True" {
		ck.markUnhealthy(m, string(finding.DataVolumeReadOnly), cmp.Or(c.Message, "the data volume is read-only"))
		// The observer has read the same log as the finding that names this cause.
		if m.VolumeReadOnly.Source != model.SourceObserver || ck.diagnoser.Diagnose(*m.Member).Name != diagnosis.VolumeReadOnly {
			ck.found.Add(finding.DataVolumeReadOnly, finding.Warning, m.Name, "the file system of the data volume is read-only", advice.Do("read the node's kernel log. "+
				"Replace the volume while the other members have quorum").That(advice.DiscardsData))
		}
	}
	if id, ok := m.VolumeMismatch.Get(); ok {
		ck.markUnhealthy(m, string(finding.VolumeMismatch), "the wrong volume is mounted")
		ck.found.Add(finding.VolumeMismatch, finding.Warning, m.Name, fmt.Sprintf("the wrong volume is mounted, %s, so etcd does not start", id), advice.Do("attach the member's own volume. There is no automatic repair"))
	}
}

// checkFreeSpace reports data volumes that are nearly full.
func (ck *Checker) checkFreeSpace() {
	for _, m := range ck.State.Members() {
		if size := sizeOfClaim(*m.Member); isProbablyFull(*m.Member) {
			message := fmt.Sprintf("the data volume is probably almost full: the database alone takes %d%% of %s",
				phrase.Percent(m.DBSize.Value, size), phrase.Quantity(size))
			ck.found.Add(finding.DataVolumeFull, finding.Warning, m.Name, message, ck.advisor.Volumes.GrowVolume(*m.Member))
		}
		v, ok := m.Volume.Get()
		if ok && v.AvailableKnown && v.Capacity > 0 && float64(v.Available) < facts.VolumeWarning*float64(v.Capacity) {
			next := ck.advisor.Volumes.GrowVolume(*m.Member).Do("or find out what fills the volume, such as member/snap/db.tmp.* after a failed defragmentation")
			if v.Leftover != "" {
				next = advice.Do("unless a defragmentation is running, delete the copy that a failed defragmentation has left", advice.Program("rm", v.Leftover))
			}
			ck.found.Add(finding.DataVolumeFull, finding.Warning, m.Name, fmt.Sprintf("only %d%% of the data volume is free", phrase.Percent(v.Available, v.Capacity)), next)
		}
	}
}

// etcd allocates two WAL files of 64 MiB at its start, and usually keeps five files and one spare file.
const smallestWAL, largestWAL = 128 << 20, 384 << 20

// isProbablyFull reports whether the database and the WAL nearly fill the PVC of a member whose free space nobody measures.
func isProbablyFull(m model.Member) bool {
	size, database := sizeOfClaim(m), m.DBSize.Value
	// A small database may never grow. A database that is larger than its PVC shows that the storage does not enforce the size.
	if m.Volume.Value.AvailableKnown || database <= size/4 || database > size {
		return false
	}
	needed := database
	if hasWALElsewhere := len(m.OtherClaims) > 0 || m.PodState.Value.LogOffClaim; !hasWALElsewhere {
		needed += min(max(database, smallestWAL), largestWAL)
	}
	return float64(needed) > (1-facts.VolumeWarning)*float64(size)
}

// sizeOfClaim returns the present size of a member's data PVC, or 0 if the size is unknown.
func sizeOfClaim(m model.Member) int64 {
	return cmp.Or(m.Claim.Value.Capacity, m.Claim.Value.Requested)
}

// checkClaims runs the checks of the members' PVCs, and of the PVCs that no member uses.
func (ck *Checker) checkClaims() {
	var unclaimed []string
	for _, m := range ck.State.Members() {
		ck.checkMemberClaims(m)
		if m.Unclaimed && !m.Claim.Known() && ck.Cluster.Unmanaged != model.StaticPods { // Static pods have their data on the node.
			unclaimed = append(unclaimed, m.Name)
		}
	}
	ck.checkClaimSpecs()
	ck.checkRefusedUpdate()
	ck.checkQuotaFits()
	if len(unclaimed) > 0 {
		ck.reportUnclaimedData(unclaimed)
	}
	ck.checkUnusedClaims()
}

// checkMemberClaims reports a member's PVCs that are missing, replaced or not bound.
func (ck *Checker) checkMemberClaims(m tally.Member) {
	c, known := m.Claim.Get()
	switch running := m.PodState.Value.Phase == "Running"; {
	case !known && m.NoClaim && running:
		ck.found.Add(finding.ClaimMissing, finding.Warning, m.Name, "the pod uses a PVC that no longer exists: the member's data will be lost when the pod ends", advice.Do("do not restart anything. Take a full backup, and "+
			"check whether the member's volume still exists"))
	case !known && m.NoClaim && m.PodState.Known():
		ck.found.Add(finding.ClaimMissing, finding.Warning, m.Name, "the pod waits for a PVC that does not exist", ck.advisor.Pods.DeletePod(*m.Member))
	}
	if !known {
		return
	}
	for _, c := range append([]model.Claim{c}, m.OtherClaims...) {
		ck.checkClaim(m, c)
	}
	v, published := m.Volume.Get()
	claimReplaced := v.Claim == c.Name && v.ClaimUID != "" && c.UID != "" && v.ClaimUID != c.UID
	// While a pod is Pending, the published status still describes the volume of the previous pod.
	if published && m.PodState.Value.Phase != "Pending" && claimReplaced {
		ck.found.Add(finding.ClaimReplaced, finding.Warning, m.Name, fmt.Sprintf("the pod uses PVC %s with UID %s, but the PVC of that name now has UID %s", c.Name, v.ClaimUID, c.UID),
			advice.Lead("do not just delete the pod, because the new PVC is empty. Replace the member", ck.advisor.Replacement.Replace(*m.Member)))
	}
}

// checkClaim reports the state of one PVC. The PVC of a WAL counts like the PVC of the database, because a member needs both.
func (ck *Checker) checkClaim(m tally.Member, c model.Claim) {
	switch unused := m.NoPod || m.IsUnscheduled(); {
	case !c.Deleting.IsZero() && c.Finalizer != "" && unused:
		// No running pod uses the PVC, and the member cannot get a new PVC until the old one is gone.
		ck.found.Add(finding.ClaimTerminating, finding.Warning, m.Name, fmt.Sprintf("PVC %s has been Terminating%s: only finalizer %s blocks the deletion", c.Name, ck.DescribeDuration(c.Deleting), c.Finalizer), ck.advisor.Volumes.ReleaseClaim(c))
	case !c.Deleting.IsZero():
		ck.found.Add(finding.ClaimTerminating, finding.Warning, m.Name, fmt.Sprintf("PVC %s is being deleted: the member's data will be lost when the pod ends", c.Name), ck.advisor.Volumes.KeepEndangeredVolumes(ck.advisor.Replacement.Replace(*m.Member)))
		if ck.IsQuorumOnTerminatingClaims() {
			ck.found.Last().Rank = finding.RankObserved
		}
	case c.ResizeFailed != "" && len(ck.Cluster.MemberTasks) == 0:
		// A running task handles its own resize, so this case and the next apply only without a task.
		ck.found.Add(finding.VolumeNotAsWanted, finding.Notice, m.Name, "PVC "+c.Name+" cannot be changed as requested: "+phrase.OneLine(c.ResizeFailed), advice.Do("keep the PVC, and fix the error that the storage driver reports", ck.advisor.Commands.Kubectl("describe pvc", c.Name)))
	case c.NeedsPod && ck.Now.Sub(c.NeedsPodSince) > facts.SettlingTime && len(ck.Cluster.MemberTasks) == 0:
		// Most drivers grow a mounted file system after a short delay, so a restart is advised only if the condition persists.
		ck.found.Add(finding.VolumeNotAsWanted, finding.Notice, m.Name, fmt.Sprintf("PVC %s has waited%s to grow from %s to %s (FileSystemResizePending). "+
			"The resize needs a new pod", c.Name, ck.DescribeDuration(c.NeedsPodSince), phrase.Quantity(c.Capacity), phrase.Quantity(c.Requested)), ck.advisor.Pods.DeletePod(*m.Member))
	case c.Phase == "Lost":
		ck.found.Add(finding.ClaimPending, finding.Warning, m.Name, fmt.Sprintf("PVC %s is Lost: volume %s no longer exists", c.Name, c.Volume), advice.Lead("if the disk still exists, create the PersistentVolume again. ", ck.advisor.LostMembers.ReplaceLostMember(*m.Member)))
	case c.Phase == "Pending":
		_, next := ck.advisor.Volumes.ExplainUnboundClaim(c)
		if m.IsExplained && c.Trouble.Reason == "" {
			next = advice.Do("follow the finding about the member's pod first").That(advice.Refers) // The PVC may only be waiting for the pod.
		}
		ck.found.Add(finding.ClaimPending, finding.Warning, m.Name, fmt.Sprintf("PVC %s has been Pending for %s (storage class %s)", c.Name, phrase.Age(ck.Now, c.Created), cmp.Or(c.StorageClass, "none")), next)
	}
}
