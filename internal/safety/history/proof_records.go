package history

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// This file has the conditions of the proof by records. Except in wasRestoredAfter, the copy c is an archive.

// mayLackOwnWrites reports whether a source may lack writes of its own cluster, so that its descent says nothing. The Leases describe a backup
// that was not read.
func mayLackOwnWrites(source Copy) bool {
	isPartial := source.State == v1alpha1.RestoreDataCorrupt && source.Recovery != v1alpha1.RecoveryWhole
	return isPartial || (source.IsUnread() && source.Kind != Backup)
}

// wasRestoredAfter reports whether a restore has made the source's cluster after a backup was saved. A restore leaves its record in the revision,
// and has accounted for the earlier backups.
func wasRestoredAfter(source, backup Copy) bool {
	isEarlier := backup.WrittenAt != nil && !backup.SavedAt.IsZero() && backup.SavedAt.Before(began(source))
	return isEarlier && backup.Revision > 0 && MayHaveRestoreBetween(backup.Revision, source.Revision)
}

func descendantsOf(c Copy) v1alpha1.RestoreDescendants {
	if c.Record.ContinuedBy == nil {
		return v1alpha1.RestoreDescendants{}
	}
	return *c.Record.ContinuedBy
}

// wasSavedAfterRestore reports whether a backup or a snapshot comes from a cluster that a recorded restore has made. Such a source has no cluster
// ID, so its revision must continue the first revision of that restore.
func wasSavedAfterRestore(source, c Copy) bool {
	if source.Kind != Backup && source.Kind != Snapshot {
		return false
	}
	return slices.ContainsFunc(descendantsOf(c).Restores, func(r v1alpha1.EarlierRestore) bool {
		if source.Revision < r.Revision || MayHaveRestoreBetween(r.Revision, source.Revision) {
			return false
		}
		if source.Kind == Backup || !source.SavedAt.IsZero() {
			return source.SavedAt.After(r.StartedAt.Time)
		}
		// A file has no time. Its revision is enough for data that the user has given up, unless the archive's own cluster may have saved the file.
		return c.Record.GivenUpAt != nil && c.Revision > 0 && MayHaveRestoreBetween(c.Revision, r.Revision)
	})
}

// wasRestoredSince reports whether a restore has made the source's cluster after the archive's cluster had ended. The archive may still have the
// higher revision, because two restores of one snapshot begin at the same revision.
func wasRestoredSince(source, c Copy) bool {
	isLaterCluster := source.ClusterID == c.Record.RestoredClusterID || AreDifferent(c.ClusterID, source.ClusterID)
	return hasRecordedClusterID(source, c) && isLaterCluster
}

// hasRecordedClusterID reports whether the source has an ID that a restore has given to the archive's descendants.
func hasRecordedClusterID(source, c Copy) bool {
	id := source.ClusterID
	return id != "" && (id == c.Record.RestoredClusterID || slices.Contains(descendantsOf(c).ClusterIDs, id))
}

// hasRejoinedMember reports whether the source knows an ID with which a member has rejoined the archive's descendants.
func hasRejoinedMember(source, c Copy) bool {
	return source.Knows(c.Record.NewMemberID) || slices.ContainsFunc(descendantsOf(c).MemberIDs, source.Knows)
}

// isOnRecordedVolume reports whether the source is on a volume that has continued the archive. A start script can erase a volume, which keeps
// its name.
func isOnRecordedVolume(source, c Copy) bool {
	by := descendantsOf(c)
	wasErased := by.ArchivedAt != nil && HasBegunAfter(source.RestoreData, by.ArchivedAt.Time)
	hasFacts := isComplete(source) && (c.IsUnread() || isComplete(c))
	return slices.Contains(by.Volumes, source.Volume) && hasFacts && !wasErased && !AreSeparate(source, c)
}

// mayBeAhead reports whether an archive may have a later revision than the source. The replaced member of a cluster that had lost writes can have
// had more writes than its successor.
func mayBeAhead(c, source Copy) bool {
	highest := MaxRevision(source.RestoreData)
	hasLongerLog := c.Index == 0 || c.Index > source.Index
	hasLaterRequests := hasLongerLog && lastRevision(c) > highest
	return max(c.Revision, 2) > highest || hasLaterRequests || (!c.IsUnread() && !hasRevision(c))
}
