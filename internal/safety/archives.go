package safety

import (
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
	byName := map[string]model.Archive{}
	for _, a := range own {
		byName[a.Name] = a
	}
	var holders []string
	for volume, d := range s.Volumes {
		if d == nil || (history.IsUsable(d) && d.Revision > 1) {
			holders = append(holders, volume)
		}
	}
	// The latest archive comes first, so each successor is settled before the archives that lead to it.
	for _, a := range own {
		isSkipped := s.isInSuccessor(a, byName, holders) && !s.mayBeSpareCopy(a)
		if _, isSelected := s.Volumes[a.Name]; isSelected || isSkipped || hasLaterSnapshot(a, own) {
			continue
		}
		if holders = append(holders, a.Name); !s.isInSource(a) {
			unproven = append(unproven, a)
		}
	}
	return unproven
}

// isInSuccessor reports whether the successors of an archive lead to intact data that has the recorded cluster ID and revision.
func (s Survey) isInSuccessor(a model.Archive, archives map[string]model.Archive, holders []string) bool {
	want, links, found := followSuccessors(a, archives, holders)
	if len(links) > 0 {
		a = archives[links[len(links)-1]]
	}
	d := s.Volumes[a.Successor]
	return found && (d == nil || (!history.AreDifferent(want.clusterID, string(d.ClusterID)) && history.MaxRevision(d) >= want.revision))
}

// mayBeSpareCopy reports whether the source is at risk, was copied from an archive, and has not been written since.
func (s Survey) mayBeSpareCopy(a model.Archive) bool {
	isCopiedToSource := s.Source != nil && s.Volumes[a.Successor] == s.Source
	return s.IsSourceAtRisk && isCopiedToSource && s.Source.WrittenAt != nil && !s.Source.WrittenAt.After(a.Time)
}

// isInSource reports whether the source descends from an archive.
func (s Survey) isInSource(a model.Archive) bool {
	if s.AwaitsSource {
		return a.NewMemberID != "" || a.RestoredClusterID != ""
	}
	return s.Source != nil && history.Descends(s.Source, v1alpha1.EtcdID(a.NewMemberID), v1alpha1.EtcdID(a.RestoredClusterID))
}

// hasLaterSnapshot reports whether a later VolumeSnapshot of the same member has recorded at least the same revision. A restore does not read
// VolumeSnapshots, so the earlier one would add no fact.
func hasLaterSnapshot(a model.Archive, own []model.Archive) bool {
	return a.Snapshot && slices.ContainsFunc(own, func(o model.Archive) bool {
		isSameMember := o.Member == a.Member && o.ClusterID == a.ClusterID
		return o.Snapshot && isSameMember && o.Time.After(a.Time) && o.Revision >= a.Revision
	})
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
