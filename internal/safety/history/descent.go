package history

import (
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Old data can rarely be compared with its cluster's present data, because etcd compacts the keys and deletes old WAL files. Tasks therefore
// record which cluster has continued an archive. A cluster that has started empty gets its first IDs again, so a record names only what such a
// cluster cannot have: the volumes, the ID of a member that has rejoined, or the ID from a restore. Times and revisions only refute a record.

// Descends reports whether data that can be restored in whole is known to continue an archive.
func Descends(d *v1alpha1.RestoreData, a *v1alpha1.RestoreArchive) bool {
	isDamaged := d.State == v1alpha1.RestoreDataCorrupt && d.Recovery != v1alpha1.RecoveryWhole
	if isDamaged || d.State == v1alpha1.RestoreDataUnknown {
		return false
	}
	knows := func(id v1alpha1.EtcdID) bool {
		isVoter := slices.ContainsFunc(d.Voters, func(v v1alpha1.RestoreVoter) bool { return v.ID == id })
		return id != "" && (isVoter || slices.Contains(d.KnownIDs, id))
	}
	switch by := a.ContinuedBy; {
	case knows(a.NewMemberID), isRestoredAfter(d, a):
		return true
	case by == nil, MaxRevision(d) < max(a.Data.Revision, 2):
		return false
	case slices.Contains(by.ClusterIDs, d.ClusterID):
		return true
	case by.ArchivedAt != nil && HasBegunAfter(d, by.ArchivedAt.Time):
		return false
	case slices.ContainsFunc(by.MemberIDs, knows):
		return true
	}
	return slices.Contains(a.ContinuedBy.Volumes, d.Volume) && !Contradicts(nil, &a.Data, d) && !Contradicts(nil, d, &a.Data)
}

// isRestoredAfter reports whether the cluster of some data was made by a restore that has accounted for an archive. The archive may still have
// the higher revision, because two restores of one snapshot begin at the same revision.
func isRestoredAfter(d *v1alpha1.RestoreData, a *v1alpha1.RestoreArchive) bool {
	isOfOtherCluster := a.Data.ClusterID != "" && a.Data.ClusterID != d.ClusterID
	isSuccessor := a.RestoredClusterID != "" && d.ClusterID == a.RestoredClusterID
	return isSuccessor || (isOfOtherCluster && a.ContinuedBy != nil && slices.Contains(a.ContinuedBy.ClusterIDs, d.ClusterID))
}

// HasBegunAfter reports whether the cluster of some data was first started after a time. A start script can erase a volume, which keeps its name.
func HasBegunAfter(d *v1alpha1.RestoreData, t time.Time) bool {
	return d.BeganAt != nil && !t.IsZero() && d.BeganAt.After(t)
}

// Supersedes reports whether data descends from an archive, and the archive's data does not contradict that. The replaced member of a cluster that
// had lost writes can have had more writes than its successor.
func Supersedes(d *v1alpha1.RestoreData, a *v1alpha1.RestoreArchive) bool {
	isAhead := d.Index > 0 && a.Data.Index > d.Index && MaxRevision(&a.Data) > MaxRevision(d)
	return Descends(d, a) && (!isAhead || isRestoredAfter(d, a))
}
