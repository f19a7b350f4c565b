package safety

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// An archive can have the cluster's newest data, so nothing proposes a loss before it has looked at the archives (RuleStateLoss). A record of a
// later roll, replacement or restore says nothing once the later data is gone. An archive is therefore skipped only with proof.

// OwnArchives returns the archives that may have data of a cluster, the latest archive first. That order is no ranking. inUse lists the volumes of
// the members.
func OwnArchives(cluster model.Key, all []model.Archive, inUse []string) []model.Archive {
	own := slices.DeleteFunc(slices.Clone(all), func(a model.Archive) bool {
		isOwn := a.Cluster.Namespace == cluster.Namespace && a.Cluster.Name == cluster.Name
		exists := a.State == model.ArchiveKept || a.State == model.ArchiveUnknown || a.State == model.ArchiveInUse
		isMemberData := slices.Contains(inUse, a.Name) || (a.SharedWith != "" && slices.Contains(inUse, a.SharedWith))
		hasNoData := IsWorkVolume(a) || a.NoSuccessor == v1alpha1.ArchiveEmpty
		return !isOwn || !exists || isMemberData || hasNoData
	})
	slices.SortStableFunc(own, func(a, b model.Archive) int { return b.Time.Compare(a.Time) })
	return own
}

// NewClaimReportedFor is how long a new PVC is reported. After that time, clients rely on the new data.
const NewClaimReportedFor = 7 * 24 * time.Hour

// HasNewClaim reports whether a member has got its PVC recently. The cluster's archives may then have data that the cluster lacks.
func HasNewClaim(c *model.Cluster, now time.Time) bool {
	return slices.ContainsFunc(c.Members, func(m model.Member) bool { return now.Sub(m.Claim.Value.Created) < NewClaimReportedFor })
}

// Survey is what a restore has read so far. Data that has yet to be read is expected to be intact, so call ArchivesToRead again after each read.
type Survey struct {
	// Volumes has the data of the members' volumes and of the selected archives. The value is nil until the volume was read.
	Volumes map[string]*v1alpha1.RestoreData
	// Source is the member's data that is restored, or nil.
	Source *v1alpha1.RestoreData
	// AwaitsSource is true if a member's data is to be restored, and has not been read yet.
	AwaitsSource bool
	// IsSourceAtRisk is true if a start script may change the source. The user then needs to know whether a copy of the source exists.
	IsSourceAtRisk bool
}

// ArchivesToRead returns the cluster's own archives whose data is not proven to exist in other data of the survey.
func ArchivesToRead(own []model.Archive, s Survey) (unproven []model.Archive) {
	var holders []string
	for volume, d := range s.Volumes {
		if d == nil || (history.IsUsable(d) && d.Revision > 1) {
			holders = append(holders, volume)
		}
	}
	// The latest archive comes first, so each successor is settled before the archives that lead to it.
	for _, a := range own {
		if _, isSelected := s.Volumes[a.Name]; isSelected {
			continue
		}
		isProven := s.isContinued(a, own, holders) || s.hasLaterSnapshot(a, own, unproven)
		if !isProven || s.mayBeSpareCopy(a) {
			holders, unproven = append(holders, a.Name), append(unproven, a)
		}
	}
	return append(unproven, s.listLinks(own, unproven)...)
}

// listLinks returns the skipped archives through which the records of an unproven archive may lead to the source. Such a record names a restored
// cluster, whose first archive can stand for the earlier archive. That archive may lack a record of its own cluster ID, and must then be read.
func (s Survey) listLinks(own, unproven []model.Archive) (links []model.Archive) {
	for _, a := range unproven {
		later := slices.DeleteFunc(slices.Clone(own), func(o model.Archive) bool { return !o.Time.After(a.Time) || o.Task == a.Task || o.Snapshot })
		if _, clusterIDs := listContinuations(a); len(clusterIDs) == 0 || len(later) == 0 {
			continue
		}
		next := later[len(later)-1]
		_, isSelected := s.Volumes[next.Name]
		if isListed := isSelected || slices.Contains(unproven, next) || slices.Contains(links, next); !isListed && next.ClusterID == "" {
			links = append(links, next)
		}
	}
	return links
}

// isContinued reports whether the records of an archive lead to data that the task compares with the source, or is about to read. Without a
// member's data as the source, the user may be looking for earlier data, so only an archive's successors count.
func (s Survey) isContinued(a model.Archive, own []model.Archive, holders []string) bool {
	byName := map[string]model.Archive{}
	for _, o := range own {
		byName[o.Name] = o
	}
	_, links, hasSuccessor := followSuccessors(a, byName, holders)
	last, record := a, DescribeArchive(a, own)
	if len(links) > 0 {
		last = byName[links[len(links)-1]]
	}
	isExpected := func(volume string) bool {
		_, isIntact := s.Volumes[volume]
		return isIntact
	}
	switch by := record.ContinuedBy; {
	case hasSuccessor && s.Volumes[last.Successor] == nil:
		return true
	case s.AwaitsSource:
		return by != nil && (len(by.MemberIDs)+len(by.ClusterIDs) > 0 || slices.ContainsFunc(by.Volumes, isExpected))
	}
	return (hasSuccessor || s.Source != nil) && s.Continues(&record)
}

// mayBeSpareCopy reports whether the source is at risk, was copied from an archive, and has not been written since.
func (s Survey) mayBeSpareCopy(a model.Archive) bool {
	isCopiedToSource := s.Source != nil && s.Volumes[a.Successor] == s.Source
	return s.IsSourceAtRisk && isCopiedToSource && s.Source.WrittenAt != nil && !s.Source.WrittenAt.After(a.Time)
}

// Continues reports whether the task has read intact data that descends from an archive.
func (s Survey) Continues(a *v1alpha1.RestoreArchive) bool {
	unread := history.Copy{RestoreData: &a.Data, Kind: history.Archive, Record: a}
	return slices.ContainsFunc(append(slices.Collect(maps.Values(s.Volumes)), s.Source), func(d *v1alpha1.RestoreData) bool {
		return d != nil && history.IsUsable(d) && history.Contains(history.Copy{RestoreData: d}, unread)
	})
}

// hasLaterSnapshot reports whether the task lists a later VolumeSnapshot of the same volume. A restore does not read VolumeSnapshots, so the
// earlier one would add no fact. unproven lists the archives that the task is about to select.
func (s Survey) hasLaterSnapshot(a model.Archive, own, unproven []model.Archive) bool {
	return a.Snapshot && a.Successor != "" && slices.ContainsFunc(own, func(o model.Archive) bool {
		_, isListed := s.Volumes[o.Name]
		isListed = isListed || slices.Contains(unproven, o)
		isSameVolume := o.Snapshot && o.Successor == a.Successor && o.ClusterID == a.ClusterID
		return isListed && isSameVolume && o.Time.After(a.Time) && o.Revision >= a.Revision
	})
}

// PredatesNamespace reports whether a volume was archived before its namespace was created. Volumes outlive their namespace, so such an archive
// may have the data of an earlier tenant. A VolumeSnapshot belongs to its namespace.
func PredatesNamespace(a model.Archive, namespaceCreated time.Time) bool {
	return !a.Snapshot && namespaceCreated.After(cmp.Or(a.Time, a.Created))
}

// PredatesRestore reports whether the user has restored the cluster since the archive was made. PVCs, EtcdMembers and other archives can each
// show a restore, and any of them may be lost. After an unfinished restore, the archives may have the only data.
func PredatesRestore(c *model.Cluster, all []model.Archive, a model.Archive) bool {
	if c.Set.Value.UnfinishedRestore != "" {
		return false
	}
	for i := range c.Members {
		claim, r := c.Members[i].Claim.Value, c.Members[i].Restoration
		// A copy of a restored volume has the annotation too, but is younger than the restore.
		if claim.RestoredBy != "" && (claim.RestoredBy == a.Task || (claim.FilledBy == "" && claim.Created.After(a.Time))) {
			return true
		}
		if r != nil && r.Reason == v1alpha1.ReasonRestoredByTask && r.Start.After(a.Time) {
			return true
		}
	}
	return slices.ContainsFunc(all, func(o model.Archive) bool {
		isFromRestore := o.RestoredClusterID != "" || o.NoSuccessor == v1alpha1.ArchiveLeftOut || o.NoSuccessor == v1alpha1.ArchiveEmpty
		return isFromRestore && o.Cluster.Name == a.Cluster.Name && !a.Time.After(o.Time)
	})
}

// IsFinalArchive reports whether a volume was retained on request, and no task has moved the member to a copy or restored the cluster since. A
// task that moves the member records the member's ID or a successor. A final archive has every log entry that the member has ever acknowledged.
func IsFinalArchive(c *model.Cluster, all []model.Archive, a model.Archive) bool {
	isUntouched := a.ClusterID != "" && a.MemberID == "" && a.NoSuccessor == v1alpha1.ArchiveNotVerified
	return !a.Snapshot && isUntouched && a.Cluster.Name == c.Key.Name && !PredatesRestore(c, all, a)
}

// ArchiveCompanions returns the other archives that complete a member's data, such as the volume of the WAL. claims is the number of PVCs that
// a member has. The result is nil if the task has kept more volumes, because some of those volumes are then copies.
func ArchiveCompanions(all []model.Archive, a model.Archive, claims int) (companions []model.Archive) {
	for _, o := range all {
		isAlike := o.Cluster == a.Cluster && o.Member == a.Member && o.Snapshot == a.Snapshot && o.State == a.State
		if o.Name != a.Name && isSameOccasion(o, a) && isAlike && IsWorkVolume(o) == IsWorkVolume(a) {
			companions = append(companions, o)
		}
	}
	if len(companions) >= claims {
		return nil
	}
	return companions
}

// isSameOccasion reports whether one task has kept both archives. Volumes that no task has archived belong together if their PVCs were deleted
// together.
func isSameOccasion(a, b model.Archive) bool {
	return a.Task == b.Task && (a.Task != "" || a.Time.Sub(b.Time).Abs() < time.Minute)
}
