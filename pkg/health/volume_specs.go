package health

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// The checks in this file compare the members' PVCs with what the workload specifies.

// specifiedVolume returns the size and the StorageClass that the members' PVCs should have, and the words that say where these values are from.
// A value that is not specified is zero.
func (j *volumeJudge) specifiedVolume() (size int64, class, source string) {
	size, class, source = j.report.Set.Value.ClaimSize, j.report.Set.Value.ClaimClass, "the StatefulSet's template specifies"
	if j.report.Key.Kind == model.KindEtcd {
		size, class, source = j.report.Etcd.Value.StorageCapacity, j.report.Etcd.Value.StorageClass, "the Etcd specifies"
	}
	// A task has given the PVCs other values on purpose.
	if i := j.report.ClaimIntent; i != (model.ClaimIntent{}) {
		size, class, source = cmp.Or(i.Size, size), cmp.Or(i.StorageClass, class), "the last roll of volumes requested"
	}
	return size, class, source
}

// specifiedClaims compares the members' PVCs with the size and the StorageClass that the workload specifies.
func (j *volumeJudge) specifiedClaims() {
	size, class, source := j.specifiedVolume()
	isDruid := j.report.Key.Kind == model.KindEtcd
	differ := map[string][]string{} // The keys say what differs, and the values are the members.
	sizeDiffers, classDiffers := false, false
	for _, m := range j.report.Members {
		c := m.Claim.Value
		// The template of a StatefulSet cannot be changed, so PVCs that were expanded are normally larger.
		hasOtherSize := c.Requested < size || (isDruid && c.Requested > size)
		if size > 0 && c.Requested > 0 && hasOtherSize {
			what := fmt.Sprintf("claims request %s, and %s %s", quantity(c.Requested), source, quantity(size))
			differ[what], sizeDiffers = append(differ[what], m.Name), true
		}
		if class != "" && c.StorageClass != "" && c.StorageClass != class {
			what := fmt.Sprintf("claims have storage class %s, and %s %s", c.StorageClass, source, class)
			differ[what], classDiffers = append(differ[what], m.Name), true
		}
	}
	if len(differ) == 0 {
		return
	}
	var flags []string
	if sizeDiffers || (isDruid && size > 0) {
		flags = append(flags, "--size", quantity(size))
	}
	differsFromEtcd := class != "" && class != j.report.Etcd.Value.StorageClass
	if (isDruid && differsFromEtcd) || (!isDruid && classDiffers) {
		flags = append(flags, "--storage-class", class)
	}
	next := j.rollVolumes("roll the volumes, one member at a time", strings.Join(flags, " "))
	if j.sizeRefused() {
		next = nil // ReconcileFailed has the advice.
	}
	for _, what := range sortedKeys(differ) {
		j.find(VolumeNotAsWanted, Notice, "", what+": "+strings.Join(differ[what], ", "), next)
	}
}

// rollVolumes returns the advice to roll the volumes. It returns nil while such a roll runs, and without the quorum that a roll needs.
func (j *volumeJudge) rollVolumes(introduction, flags string) advice.Steps {
	isRolling := slices.ContainsFunc(j.report.MemberTasks, func(t model.MemberTask) bool { return t.Type == "rollVolumes" })
	if isRolling || (j.unwell() && !j.servesWithout(model.Member{})) {
		return nil
	}
	return advice.Lead(introduction, j.roll("roll-volumes", flags))
}

// quotaFits reports volumes that fill up before the database reaches its quota. etcd then crashes instead of refusing writes. Many small clusters
// never come near etcd's default quota, so that quota counts only once the database takes a quarter of the volume.
func (j *volumeJudge) quotaFits() {
	specified, _, _ := j.specifiedVolume()
	var members []string
	var smallest, largestQuota int64
	for _, m := range j.report.Members {
		size, quota := max(m.Claim.Value.Capacity, m.Claim.Value.Requested), cmp.Or(j.report.Etcd.Value.Quota, j.report.Set.Value.Quota)
		if quota == 0 && m.DBSize.Value > size/4 {
			quota = m.DBSizeQuota.Or(defaultQuota)
		}
		// If the specified size is enough, specifiedClaims already advises that size.
		if size > 0 && quota > 0 && max(size, specified) < model.CopyRoom(quota) {
			members, smallest, largestQuota = append(members, m.Name), min(cmp.Or(smallest, size), size), max(largestQuota, quota)
		}
	}
	if len(members) == 0 {
		return
	}
	const gibi = 1 << 30
	enough := (3*largestQuota + gibi - 1) / gibi * gibi // Three times the quota leaves space for the WAL and for a defragmentation.
	message := fmt.Sprintf("a volume of %s is full before the database reaches its quota of %s, and has no space for a defragmentation: %s",
		quantity(smallest), quantity(largestQuota), strings.Join(members, ", "))
	j.find(VolumeNotAsWanted, Notice, "", message, j.rollVolumes("lower the quota, or grow the volumes", "--size "+quantity(enough)))
}

// unusedClaims reports the cluster's PVCs that no member uses.
func (j *volumeJudge) unusedClaims() {
	var scaledAway, earlier []string
	for _, c := range j.report.LooseClaims {
		if j.anyMember(func(m model.Member) bool { return strings.HasSuffix(c.Name, "-"+m.Pod) }) {
			earlier = append(earlier, c.Name)
		} else {
			scaledAway = append(scaledAway, c.Name)
		}
	}
	if len(scaledAway) > 0 && !j.scales(model.ScalingIn) { // druid deletes them at the end
		j.find(ClaimWithoutMember, Notice, "", "claims that no member uses: "+strings.Join(scaledAway, ", "),
			advice.Do("a new member with that ordinal would start on old data; delete a claim once its data is no longer needed"))
	}
	if len(earlier) > 0 && !j.hasTaskBegun() { // A task has temporary PVCs.
		j.find(ClaimWithoutMember, Notice, "", "the members use other PVCs than an earlier StatefulSet did, so the earlier data may be only on "+plural.Enumerate(earlier),
			advice.Do("keep these unused PVCs until you know that clients do not need their data. To use the data again, give the volumeClaimTemplate its earlier name"))
	}
}
