package checks

import (
	"cmp"
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/facts"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/finding"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/phrase"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/remedy"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/state"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// checkMountedVolume reports a volume that the member finds read-only or wrong.
func (ck *Checker) checkMountedVolume(m state.Member) {
	if c := m.VolumeReadOnly.Value; c.Status == "True" {
		ck.markUnhealthy(m, string(finding.DataVolumeReadOnly), cmp.Or(c.Message, "its data volume is read-only"))
		// The observer has read the same log as the finding that names this cause.
		if m.VolumeReadOnly.Source != model.SourceObserver || ck.diagnoser.Diagnose(*m.Member).Name != diagnosis.VolumeReadOnly {
			ck.found.Add(finding.DataVolumeReadOnly, finding.Warning, m.Name, "the file system of its data volume is read-only", advice.Do("read the node's kernel log; replace the volume while the others hold quorum").That(advice.DiscardsData))
		}
	}
	if id, ok := m.VolumeMismatch.Get(); ok {
		ck.markUnhealthy(m, string(finding.VolumeMismatch), "the wrong volume is mounted")
		ck.found.Add(finding.VolumeMismatch, finding.Warning, m.Name, fmt.Sprintf("the wrong volume is mounted, %s, so etcd does not start", id), advice.Do("attach its own volume; there is no automatic repair"))
	}
}

// checkFreeSpace reports data volumes that are nearly full.
func (ck *Checker) checkFreeSpace() {
	for _, m := range ck.State.Members() {
		v, ok := m.Volume.Get()
		if ok && v.AvailableKnown && v.Capacity > 0 && float64(v.Available) < facts.VolumeWarning*float64(v.Capacity) {
			next := ck.advisor.GrowVolume(*m.Member).Do("or find out what fills it, such as member/snap/db.tmp.* after a failed defragmentation")
			if v.Leftover != "" {
				next = advice.Do("unless a defragmentation runs now, delete the copy that a failed one has left", advice.Program("rm", v.Leftover))
			}
			ck.found.Add(finding.DataVolumeFull, finding.Warning, m.Name, fmt.Sprintf("%d%% of its data volume is free", phrase.Percent(v.Available, v.Capacity)), next)
		}
	}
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
	ck.checkQuotaFits()
	if len(unclaimed) > 0 {
		ck.reportUnclaimedData(unclaimed)
	}
	ck.checkUnusedClaims()
}

// checkMemberClaims reports a member's PVCs that are missing, replaced or not bound.
func (ck *Checker) checkMemberClaims(m state.Member) {
	c, known := m.Claim.Get()
	switch running := m.PodState.Value.Phase == "Running"; {
	case !known && m.NoClaim && running:
		ck.found.Add(finding.ClaimMissing, finding.Warning, m.Name, "its pod uses a claim that no longer exists: its data is lost when the pod ends", advice.Do("take a full backup, restart nothing, and check whether its volume still exists"))
	case !known && m.NoClaim && m.PodState.Known():
		ck.found.Add(finding.ClaimMissing, finding.Warning, m.Name, "its pod waits for a claim that does not exist", ck.advisor.DeletePod(*m.Member))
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
		ck.found.Add(finding.ClaimReplaced, finding.Warning, m.Name, fmt.Sprintf("its pod uses claim %s with UID %s, but the claim of that name now has UID %s", c.Name, v.ClaimUID, c.UID), advice.Do("recreate its pod to use the new claim, while the others hold quorum"))
	}
}

// checkClaim reports the state of one PVC. The PVC of a WAL counts like the PVC of the database, because a member needs both.
func (ck *Checker) checkClaim(m state.Member, c model.Claim) {
	keep := advice.Do("the member is about to lose its data: restart no other")
	if c.Volume != "" {
		keep = keep.Do(", and keep its volume", remedy.RetainVolume(c.Volume))
	}
	switch unused := m.NoPod || m.IsUnscheduled(); {
	case !c.Deleting.IsZero() && c.Finalizer != "" && unused:
		ck.found.Add(finding.ClaimTerminating, finding.Warning, m.Name, fmt.Sprintf("its claim %s has been Terminating%s: only finalizer %s keeps it", c.Name, ck.DescribeDuration(c.Deleting), c.Finalizer), ck.advisor.ReleaseClaim(c))
	case !c.Deleting.IsZero():
		ck.found.Add(finding.ClaimTerminating, finding.Warning, m.Name, fmt.Sprintf("its claim %s is being deleted: its data is lost when its pod ends", c.Name), keep)
	case c.ResizeFailed != "" && len(ck.Cluster.MemberTasks) == 0:
		ck.found.Add(finding.VolumeNotAsWanted, finding.Notice, m.Name, "its claim "+c.Name+" can't be changed as requested: "+phrase.OneLine(c.ResizeFailed), advice.Do("keep the claim, and resolve what the storage driver reports", ck.advisor.Kubectl("describe pvc", c.Name)))
	case c.NeedsPod && ck.Now.Sub(c.NeedsPodSince) > facts.SettlingTime && len(ck.Cluster.MemberTasks) == 0:
		ck.found.Add(finding.VolumeNotAsWanted, finding.Notice, m.Name, fmt.Sprintf("its claim %s has waited%s to grow from %s to %s (FileSystemResizePending): that needs a new pod", c.Name, ck.DescribeDuration(c.NeedsPodSince), phrase.Quantity(c.Capacity), phrase.Quantity(c.Requested)), ck.advisor.DeletePod(*m.Member))
	case c.Phase == "Lost":
		ck.found.Add(finding.ClaimPending, finding.Warning, m.Name, fmt.Sprintf("its claim %s is Lost: volume %s no longer exists", c.Name, c.Volume), advice.Lead("if its disk still exists, create the volume again. ", ck.advisor.ReplaceLostMember(*m.Member)))
	case c.Phase == "Pending":
		_, next := ck.advisor.ExplainUnboundClaim(c)
		if m.IsExplained && c.Trouble.Reason == "" {
			next = nil // The PVC may only be waiting for the pod.
		}
		ck.found.Add(finding.ClaimPending, finding.Warning, m.Name, fmt.Sprintf("its claim %s has been Pending for %s (storage class %s)", c.Name, phrase.Age(ck.Now, c.Created), cmp.Or(c.StorageClass, "none")), next)
	}
}
