package safety

import (
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// An archive can have the cluster's newest data, so nothing proposes a loss before it has looked at the archives (RuleStateLoss).

// ArchiveCandidates returns the archives that may have data which the members lack, the latest archive first. That order is no ranking. isReadable
// reports whether a member's current data can be read.
func ArchiveCandidates(c *model.Cluster, all []model.Archive, isReadable func(*model.Member) bool) (candidates []model.Archive) {
	own := slices.DeleteFunc(slices.Clone(all), func(a model.Archive) bool {
		return a.Cluster.Namespace != c.Key.Namespace || a.Cluster.Name != c.Key.Name || IsWorkVolume(a)
	})
	slices.SortStableFunc(own, func(a, b model.Archive) int { return b.Time.Compare(a.Time) })
	readable, byName := Heir{}, map[string]model.Archive{}
	for i := range c.Members {
		if isReadable(&c.Members[i]) {
			readable.Add(&c.Members[i])
		}
	}
	for _, a := range own {
		byName[a.Name] = a
	}
	for _, a := range own {
		_, _, isContinued := followSuccessors(a, byName, readable.Volumes)
		hasOwnData := (a.State == model.ArchiveKept || a.State == model.ArchiveUnknown) && a.SharedWith == "" && !slices.Contains(readable.Volumes, a.Name)
		hasLater := slices.ContainsFunc(candidates, func(later model.Archive) bool { return later.Member == a.Member && later.Snapshot == a.Snapshot })
		// A later volume proves nothing on its own, because that volume may be an unfinished copy.
		isSuperseded := hasLater && (a.Snapshot || byName[a.Successor].Name != "")
		isObsolete := isContinued || isSuperseded || isOfReplacedMember(c, a) || predatesRestore(c, own, a)
		if hasOwnData && !isObsolete {
			candidates = append(candidates, a)
		}
	}
	return candidates
}

// isOfReplacedMember prefers the archive's record, because a member that has lost its volume shows no ID.
func isOfReplacedMember(c *model.Cluster, a model.Archive) bool {
	m := c.Member(a.Member)
	return a.Replaced || (m != nil && a.MemberID != "" && m.ID.Or(a.MemberID) != a.MemberID)
}

// predatesRestore reports whether the user has restored the cluster since the archive was made. PVCs, EtcdMembers and other archives can each
// show a restore, and any of them may be lost. After an unfinished restore, the archives may have the only data.
func predatesRestore(c *model.Cluster, own []model.Archive, a model.Archive) bool {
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
	return slices.ContainsFunc(own, func(o model.Archive) bool {
		isFromRestore := o.RestoredClusterID != "" || o.NoSuccessor == v1alpha1.ArchiveLeftOut || o.NoSuccessor == v1alpha1.ArchiveEmpty
		return isFromRestore && !a.Time.After(o.Time)
	})
}

// IsFinalArchive reports whether a volume was retained on request, and no task has moved the member to a copy since. Such a task would have
// recorded the member's ID or a successor. A final archive has every log entry that the member has ever acknowledged.
func IsFinalArchive(a model.Archive) bool {
	return !a.Snapshot && a.ClusterID != "" && a.MemberID == "" && a.NoSuccessor == v1alpha1.ArchiveNotVerified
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

// NewestArchive returns the candidate with the newest data, as far as the records tell. ok is false if the candidates may belong to several
// histories, which only a restore can compare by reading them.
func NewestArchive(candidates []model.Archive) (newest model.Archive, ok bool) {
	var copies []history.Copy
	for i, a := range candidates {
		c := history.Of(&v1alpha1.RestoreData{Member: a.Name, ClusterID: v1alpha1.EtcdID(a.ClusterID), Revision: a.Revision})
		// A PVC that has left two volumes was created again in between.
		hasTwin := slices.ContainsFunc(candidates[:i], func(o model.Archive) bool { return a.Claim != "" && o.Claim == a.Claim })
		if isSameOccasion(a, candidates[0]) && !hasTwin {
			c.Line = "latest occasion"
		}
		copies = append(copies, c)
	}
	groups := history.Partition(copies)
	if len(groups) != 1 {
		return model.Archive{}, false
	}
	return candidates[slices.Index(copies, groups[0][0])], true
}
