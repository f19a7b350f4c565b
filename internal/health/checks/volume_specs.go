package checks

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These checks compare the members' PVCs with what the workload specifies. Kubernetes applies a volumeClaimTemplate only to new PVCs, and
// by default keeps the PVCs of removed pods. The actual volumes can therefore differ from what the user expects.

// specifiedVolume returns the size and the StorageClass that the members' PVCs should have, and the words that say where these values are from.
// A value that is not specified is zero.
func (ck *Checker) specifiedVolume() (size int64, class, source string) {
	size, class, source = ck.Cluster.Set.Value.ClaimSize, ck.Cluster.Set.Value.ClaimClass, "the StatefulSet's template specifies"
	if ck.Cluster.Key.Kind == model.KindEtcd {
		size, class, source = ck.Cluster.Etcd.Value.StorageCapacity, ck.Cluster.Etcd.Value.StorageClass, "the Etcd specifies"
	}
	// A task has given the PVCs other values on purpose.
	if i := ck.Cluster.ClaimIntent; i != (model.ClaimIntent{}) {
		size, class, source = cmp.Or(i.Size, size), cmp.Or(i.StorageClass, class), "the last roll of volumes requested"
	}
	return size, class, source
}

// checkClaimSpecs compares the members' PVCs with the size and the StorageClass that the workload specifies.
func (ck *Checker) checkClaimSpecs() {
	size, class, source := ck.specifiedVolume()
	isDruid := ck.Cluster.Key.Kind == model.KindEtcd
	differ := map[string][]string{} // The keys say what differs, and the values are the members.
	sizeDiffers, classDiffers := false, false
	var other *model.Member // other is a member whose PVC differs.
	hasSpecifiedSize := ck.HasMember(func(m model.Member) bool { return m.Claim.Value.Requested == size })
	isMixed, shrinks := false, false
	for _, m := range ck.State.Members() {
		c := m.Claim.Value
		// The template of a StatefulSet cannot be changed, so it is normal that all PVCs were expanded.
		isLarger := c.Requested > size && (isDruid || hasSpecifiedSize)
		hasOtherSize := size > 0 && c.Requested > 0 && (c.Requested < size || isLarger)
		if hasOtherSize {
			what := fmt.Sprintf("PVCs request %s, but %s %s", phrase.Quantity(c.Requested), source, phrase.Quantity(size))
			differ[what], sizeDiffers, shrinks = append(differ[what], m.Name), true, shrinks || isLarger
		}
		hasOtherClass := class != "" && c.StorageClass != "" && c.StorageClass != class
		if hasOtherClass {
			what := fmt.Sprintf("PVCs have storage class %s, but %s %s", c.StorageClass, source, class)
			differ[what], classDiffers = append(differ[what], m.Name), true
		}
		switch {
		case !hasOtherSize && !hasOtherClass:
			isMixed = isMixed || c.Requested > 0
		case other == nil || c.Requested > other.Claim.Value.Requested:
			other = m.Member
		}
	}
	if len(differ) == 0 {
		return
	}
	flagsFor := func(size int64, class string) string {
		var flags []string
		if sizeDiffers || (isDruid && size > 0) {
			flags = append(flags, "--size", phrase.Quantity(size))
		}
		differsFromEtcd := class != "" && class != ck.Cluster.Etcd.Value.StorageClass
		if (isDruid && differsFromEtcd) || classDiffers {
			flags = append(flags, "--storage-class", class)
		}
		return strings.Join(flags, " ")
	}
	next := ck.rollVolumes("roll the volumes, one member at a time", flagsFor(size, class))
	// After a roll of some members, only the user knows whether to finish or to undo that roll. A smaller size may also be too small.
	if c := other.Claim.Value; isMixed || shrinks {
		if !classDiffers {
			c.StorageClass = class
		}
		alternative := ck.rollVolumes("or give all members the same kind of volume as "+other.Name, flagsFor(c.Requested, c.StorageClass))
		next = next.Then(alternative.That(advice.IsAlternative))
	}
	if ck.IsSizeRefused() {
		next = nil // ReconcileFailed has the advice.
	}
	for _, what := range phrase.SortedKeys(differ) {
		ck.found.Add(finding.VolumeNotAsWanted, finding.Notice, "", what+": "+strings.Join(differ[what], ", "), next)
	}
}

// checkRefusedUpdate reports an update of the StatefulSet that the API server has refused. Before Kubernetes 1.37, the error does not name the
// field. ReconcileFailed covers etcd-druid.
func (ck *Checker) checkRefusedUpdate() {
	refusal := model.Error{Description: ck.Cluster.Set.Value.UpdateTrouble.Message}
	if ck.Cluster.Key.Kind != model.KindStatefulSet || !refusal.ClaimTemplatesRefused() {
		return
	}
	ck.found.Add(finding.VolumeNotAsWanted, finding.Notice, "",
		"an update of the StatefulSet was refused: the update changes an immutable field, such as a volume claim template",
		advice.Do("for another size or StorageClass, run roll-volumes with --size or --storage-class, and then repeat the update. For details",
			advice.Plugin("explain VolumeNotAsWanted")))
}

// rollVolumes returns the advice to roll the volumes. It returns nil while such a roll runs, and without the quorum that a roll needs.
func (ck *Checker) rollVolumes(introduction, flags string) advice.Steps {
	isRolling := slices.ContainsFunc(ck.Cluster.MemberTasks, func(t model.MemberTask) bool { return t.Type == "rollVolumes" })
	if isRolling || (ck.IsAnyEtcdUnready() && !ck.CanServe()) {
		return nil
	}
	return advice.Lead(introduction, ck.advisor.Tasks.Roll("roll-volumes", flags))
}

// checkQuotaFits reports volumes that fill up before the database reaches its quota. etcd then crashes instead of refusing writes. Many small clusters
// never come near etcd's default quota, so that quota counts only once the database takes a quarter of the volume.
func (ck *Checker) checkQuotaFits() {
	specified, _, _ := ck.specifiedVolume()
	var members []string
	var smallest, largestQuota int64
	for _, m := range ck.State.Members() {
		size, quota := max(m.Claim.Value.Capacity, m.Claim.Value.Requested), cmp.Or(ck.Cluster.Etcd.Value.Quota, ck.Cluster.Set.Value.Quota)
		if quota == 0 && m.DBSize.Value > size/4 {
			quota = m.DBSizeQuota.Or(model.DefaultQuota)
		}
		if isProbablyFull(*m.Member) {
			continue // checkFreeSpace already advises a larger volume.
		}
		// If the specified size is enough, checkClaimSpecs already advises that size.
		if size > 0 && quota > 0 && max(size, specified) < model.CopyRoom(quota) {
			members, smallest, largestQuota = append(members, m.Name), min(cmp.Or(smallest, size), size), max(largestQuota, quota)
		}
	}
	if len(members) == 0 {
		return
	}
	const gibi = 1 << 30
	enough := (3*largestQuota + gibi - 1) / gibi * gibi // Three times the quota leaves space for the WAL and for a defragmentation.
	message := fmt.Sprintf("a volume of %s would fill up before the database reaches the quota of %s, leaving no space for a defragmentation: %s",
		phrase.Quantity(smallest), phrase.Quantity(largestQuota), strings.Join(members, ", "))
	ck.found.Add(finding.VolumeNotAsWanted, finding.Notice, "", message, ck.rollVolumes("lower the quota, or grow the volumes", "--size "+phrase.Quantity(enough)))
}

// checkUnusedClaims reports the cluster's PVCs that no member uses.
func (ck *Checker) checkUnusedClaims() {
	var scaledAway []string
	earlier := ck.Cluster.EarlierClaims
	for _, c := range ck.Cluster.LooseClaims {
		if !slices.Contains(earlier, c.Name) {
			scaledAway = append(scaledAway, c.Name)
		}
	}
	if len(scaledAway) > 0 && !ck.IsScaling(model.ScalingIn) { // etcd-druid deletes these PVCs at the end.
		next := "a new member with the same ordinal would start on old data. Delete such a PVC once the data is no longer needed"
		if !ck.CanServe() {
			next = "keep these PVCs until the cluster serves, because they may have the latest writes. A restore also reads these PVCs"
		}
		ck.found.Add(finding.ClaimWithoutMember, finding.Notice, "", "PVCs that no member uses: "+strings.Join(scaledAway, ", "), advice.Do(next))
	}
	if len(earlier) > 0 && !ck.HasTaskBegun() { // A task has temporary PVCs.
		ck.found.Add(finding.ClaimWithoutMember, finding.Notice, "", "the members use other PVCs than an earlier StatefulSet did, so the earlier data may be only on "+plural.Enumerate(earlier),
			advice.Do("keep these unused PVCs until you know that clients do not need their data. To use the data again, give the volumeClaimTemplate its earlier name"))
	}
}
