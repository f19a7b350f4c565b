package health

import (
	"cmp"
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// volumeJudge checks volumes and their claims.
type volumeJudge struct {
	*recorder
	ages      *claimAges
	diagnoser *diagnoser
	advisor   *advisor
	recovery  *recovery
	obstacle  *obstacleJudge
}

// volume reports a volume that the member finds read-only or wrong.
func (j *volumeJudge) volume(m *MemberReport) {
	if c := m.VolumeReadOnly.Value; c.Status == "True" {
		m.set(MemberUnhealthy, string(DataVolumeReadOnly), cmp.Or(c.Message, "its data volume is read-only"))
		// The observer has read the same log as the finding that names this cause.
		if m.VolumeReadOnly.Source != model.SourceObserver || j.diagnoser.diagnose(m.Member).name != "VolumeReadOnly" {
			j.find(DataVolumeReadOnly, Warning, m.Name, "the file system of its data volume is read-only", advice.Do("read the node's kernel log; replace the volume while the others hold quorum").That(advice.DiscardsData))
		}
	}
	if id, ok := m.VolumeMismatch.Get(); ok {
		m.set(MemberUnhealthy, string(VolumeMismatch), "the wrong volume is mounted")
		j.find(VolumeMismatch, Warning, m.Name, fmt.Sprintf("the wrong volume is mounted, %s, so etcd does not start", id), advice.Do("attach its own volume; there is no automatic repair"))
	}
}

func (j *volumeJudge) volumes() {
	for _, m := range j.report.Members {
		v, ok := m.Volume.Get()
		if ok && v.AvailableKnown && v.Capacity > 0 && float64(v.Available) < VolumeWarning*float64(v.Capacity) {
			next := j.advisor.growVolume(m.Member).Do("or find out what fills it, such as member/snap/db.tmp.* after a failed defragmentation")
			if v.Leftover != "" {
				next = advice.Do("unless a defragmentation runs now, delete the copy that a failed one has left", advice.Program("rm", v.Leftover))
			}
			j.find(DataVolumeFull, Warning, m.Name, fmt.Sprintf("%d%% of its data volume is free", percent(v.Available, v.Capacity)), next)
		}
	}
}

// claims reports the members' claims, and claims that no member uses.
func (j *volumeJudge) claims() {
	var unclaimed []string
	for _, m := range j.report.Members {
		j.memberClaims(m)
		if m.Unclaimed && !m.Claim.Known() && j.report.Unmanaged != model.StaticPods { // these have their data on the node
			unclaimed = append(unclaimed, m.Name)
		}
	}
	j.specifiedClaims()
	j.quotaFits()
	if len(unclaimed) > 0 {
		j.unclaimed(unclaimed)
	}
	j.unusedClaims()
}

// memberClaims reports claims of a member that are missing, replaced, or not bound.
func (j *volumeJudge) memberClaims(m MemberReport) {
	c, known := m.Claim.Get()
	switch running := m.PodState.Value.Phase == "Running"; {
	case !known && m.NoClaim && running:
		j.find(ClaimMissing, Warning, m.Name, "its pod uses a claim that no longer exists: its data is lost when the pod ends", advice.Do("take a full backup, restart nothing, and check whether its volume still exists"))
	case !known && m.NoClaim && m.PodState.Known():
		j.find(ClaimMissing, Warning, m.Name, "its pod waits for a claim that does not exist", j.advisor.deletePod(m.Member))
	}
	if !known {
		return
	}
	for _, c := range append([]model.Claim{c}, m.OtherClaims...) {
		j.claim(m, c)
	}
	v, published := m.Volume.Get()
	claimReplaced := v.Claim == c.Name && v.ClaimUID != "" && c.UID != "" && v.ClaimUID != c.UID
	// The published volume of a Pending pod is that of the pod before it.
	if published && m.PodState.Value.Phase != "Pending" && claimReplaced {
		j.find(ClaimReplaced, Warning, m.Name, fmt.Sprintf("its pod uses claim %s with UID %s, but the claim of that name now has UID %s", c.Name, v.ClaimUID, c.UID), advice.Do("recreate its pod to use the new claim, while the others hold quorum"))
	}
}

// claim reports the state of one claim. A member's data and WAL are lost together.
func (j *volumeJudge) claim(m MemberReport, c model.Claim) {
	keep := advice.Do("the member is about to lose its data: restart no other")
	if c.Volume != "" {
		keep = keep.Do(", and keep its volume", retain(c.Volume))
	}
	switch unused := m.NoPod || m.unscheduled(); {
	case !c.Deleting.IsZero() && c.Finalizer != "" && unused:
		j.find(ClaimTerminating, Warning, m.Name, fmt.Sprintf("its claim %s has been Terminating%s: only finalizer %s keeps it", c.Name, j.lasted(c.Deleting), c.Finalizer), j.advisor.releaseClaim(c))
	case !c.Deleting.IsZero():
		j.find(ClaimTerminating, Warning, m.Name, fmt.Sprintf("its claim %s is being deleted: its data is lost when its pod ends", c.Name), keep)
	case c.ResizeFailed != "" && len(j.report.MemberTasks) == 0:
		j.find(VolumeNotAsWanted, Notice, m.Name, "its claim "+c.Name+" can't be changed as requested: "+oneLine(c.ResizeFailed), advice.Do("keep the claim, and resolve what the storage driver reports", j.kubectl("describe pvc", c.Name)))
	case c.NeedsPod && j.Now.Sub(c.NeedsPodSince) > settling && len(j.report.MemberTasks) == 0:
		j.find(VolumeNotAsWanted, Notice, m.Name, fmt.Sprintf("its claim %s has waited%s to grow from %s to %s (FileSystemResizePending): that needs a new pod", c.Name, j.lasted(c.NeedsPodSince), quantity(c.Capacity), quantity(c.Requested)), j.advisor.deletePod(m.Member))
	case c.Phase == "Lost":
		j.find(ClaimPending, Warning, m.Name, fmt.Sprintf("its claim %s is Lost: volume %s no longer exists", c.Name, c.Volume), advice.Lead("if its disk still exists, create the volume again. ", j.recovery.replaceMember(m.Member)))
	case c.Phase == "Pending":
		_, next := j.obstacle.unbound(c)
		if m.explained && c.Trouble.Reason == "" {
			next = nil // it may only wait for its pod
		}
		j.find(ClaimPending, Warning, m.Name, fmt.Sprintf("its claim %s has been Pending for %s (storage class %s)", c.Name, age(j.Now, c.Created), cmp.Or(c.StorageClass, "none")), next)
	}
}
