package history

import (
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// This file has every proof that a restore may leave out a copy (safety rule 21). A reinstalled cluster has the names and the IDs of its
// predecessor, so equal IDs, terms and revisions prove nothing. A contradiction refutes a proof, and so a proof needs every fact that could
// contradict it. A missing fact can then only lead to a question.

// Contains reports whether restoring the source is proven to keep every write of a copy, except for writes that an earlier restore has given up.
func Contains(source, c Copy) bool {
	switch {
	case c.IsBlank(), c.ID != "" && c.ID == source.ID:
		return true
	case isTrue(source.Inconsistent), source.IsUnread() && source.Kind != Backup:
		return false
	case hasRecordedDescent(source, c):
		return true
	case !isComplete(source) || !isComplete(c) || lacksIDsFor(source, c) || lacksIDsFor(c, source), AreSeparate(source, c):
		return false
	}
	return hasLogOf(source, c) || hasKeysOf(source, c) || hasCoexisted(source, c)
}

// ListUncontained returns the copies that the source does not contain. A contained copy stands for the archives whose records lead to that copy,
// and for its own backups. It stands for nothing else, because its uncommitted requests may be committed in another copy.
func ListUncontained(source Copy, all []Copy) []Copy {
	var left, holders []Copy
	for _, c := range all {
		if !Contains(source, c) {
			left = append(left, c)
		} else if !c.IsBlank() && !c.IsBackup() {
			holders = append(holders, c)
		}
	}
	for ; len(holders) > 0; holders = holders[1:] {
		holder := holders[0]
		left = slices.DeleteFunc(left, func(c Copy) bool {
			if c.Record != nil && hasRecordedDescent(holder, c) {
				holders = append(holders, c)
				return true
			}
			// Unapplied entries may be no writes, so a holder can seem to reach a higher revision than the source has.
			return c.IsBackup() && c.Revision <= MaxRevision(source.RestoreData) && !AreSeparate(source, c) && Contains(holder, c)
		})
	}
	return left
}

// IsBlank is the first proof. The copy was read and has no writes that can be restored, or an earlier restore has left the copy behind.
func (c Copy) IsBlank() bool {
	switch d := c.RestoreData; {
	case c.State == v1alpha1.RestoreDataLost, isTrue(c.Superseded):
		return true
	case c.IsBackup() && c.WrittenAt != nil:
		return c.Revision == 1
	case c.State == v1alpha1.RestoreDataCorrupt && c.Recovery == "" && !isTrue(c.Alarmed):
		return c.Revision == 0 && c.Index == 0
	// A member that serves has applied all writes.
	case c.Recovery == v1alpha1.RecoveryWhole, isTrue(c.Served):
		return MaxRevision(d) == 1
	default:
		return HasNoWrites(d)
	}
}

// hasLogOf is the second proof. The log that is restored has the copy's last committed request. It also has the later requests, or a later term
// in their place, as after a leader was deposed. An archive's member has lost its volume, and may have voted for a leader that lacks
// acknowledged writes. All requests of an archive therefore count as committed.
func hasLogOf(source, c Copy) bool {
	theirs := listRequests(c.RestoreData)
	// A database can be ahead of its log.
	reaches := MaxRevision(source.RestoreData) >= c.Revision && (source.Revision >= c.Revision || source.Index >= AppliedIndex(c.RestoreData))
	// The log of a corrupt member says nothing about its keys.
	if len(theirs) == 0 || !reaches || (isTrue(source.Alarmed) && !isTrue(c.Alarmed)) {
		return false
	}
	last := theirs[len(theirs)-1]
	committed := slices.IndexFunc(theirs, func(e Entry) bool { return e.Index == c.LastCommitted })
	hasLaterTerm := slices.ContainsFunc(source.Terms, func(t v1alpha1.RestoreTerm) bool { return t.Term > last.Term && t.First <= source.Index })
	mayBeDeposed := c.Kind == Volume && hasLaterTerm && committed >= 0
	return hasRequest(source, theirs, last) || (mayBeDeposed && hasRequest(source, theirs, theirs[committed]))
}

// hasRequest reports whether the source's log has a request of another log. One common request shows that both logs are equal up to that
// request, and that both have its term from the same leader.
func hasRequest(source Copy, theirs []Entry, wanted Entry) bool {
	ours := listRequests(source.RestoreData)
	termReaches := slices.ContainsFunc(ours, func(e Entry) bool { return e.Term == wanted.Term && e.Index >= wanted.Index }) ||
		slices.ContainsFunc(source.Terms, func(t v1alpha1.RestoreTerm) bool { return t.Term == wanted.Term && t.Last >= wanted.Index })
	return wanted.Index <= source.Index && slices.ContainsFunc(ours, func(e Entry) bool {
		return slices.Contains(theirs, e) && (e.Index >= wanted.Index || (e.Term == wanted.Term && termReaches))
	})
}

// hasKeysOf is the third proof. The copy has applied all its writes, and the source has the same keys at the copy's revision. Users and roles
// change without a revision, so they must be equal unless the source has gone further.
func hasKeysOf(source, c Copy) bool {
	hasSameAuth := source.Revision > c.Revision || (c.Auth != "" && c.Auth == source.Auth)
	return lastRevision(c) == c.Revision && c.Recovery != v1alpha1.RecoveryWithSnapshot && hasSameKeys(source, c) && hasSameAuth
}

func hasSameKeys(source, c Copy) bool {
	revision, isEqual := compareChecksums(source.RestoreData, c.RestoreData)
	return isEqual && revision == c.Revision
}

// hasRecordedDescent is the fourth proof. Old data can rarely be compared, because etcd compacts the keys and deletes old WAL files. Tasks
// therefore record which cluster has continued an archive. A cluster that has started empty gets its first IDs again, so a record names only
// what such a cluster cannot have: the ID from a restore, the ID of a member that has rejoined, or the volumes.
func hasRecordedDescent(source, c Copy) bool {
	switch {
	case source.Kind == Backup, source.IsUnread(), source.State == v1alpha1.RestoreDataCorrupt && source.Recovery != v1alpha1.RecoveryWhole:
		return false
	// A restore leaves its record in the revision. That restore has accounted for the earlier backups.
	case c.IsBackup():
		isEarlier := c.WrittenAt != nil && !c.SavedAt.IsZero() && c.SavedAt.Before(began(source))
		return isEarlier && c.Revision > 0 && MayHaveRestoreBetween(c.Revision, source.Revision)
	case c.Record == nil:
		return false
	}
	var by v1alpha1.RestoreDescendants
	if c.Record.ContinuedBy != nil {
		by = *c.Record.ContinuedBy
	}
	isRestored := source.ClusterID != "" && (source.ClusterID == c.Record.RestoredClusterID || slices.Contains(by.ClusterIDs, source.ClusterID))
	// The replaced member of a cluster that had lost writes can have had more writes than its successor.
	hasLongerLog := c.Index == 0 || c.Index > source.Index
	isAhead := max(c.Revision, 2) > MaxRevision(source.RestoreData) || (hasLongerLog && lastRevision(c) > MaxRevision(source.RestoreData))
	switch {
	// The archive may have the higher revision, because two restores of one snapshot begin at the same revision.
	case isRestored && (source.ClusterID == c.Record.RestoredClusterID || AreDifferent(c.ClusterID, source.ClusterID)):
		return true
	case isAhead, !c.IsUnread() && !hasRevision(c):
		return false
	case isRestored, source.Knows(c.Record.NewMemberID), slices.ContainsFunc(by.MemberIDs, source.Knows):
		return true
	}
	// A start script can erase a volume, which keeps its name.
	wasErased := by.ArchivedAt != nil && HasBegunAfter(source.RestoreData, by.ArchivedAt.Time)
	hasFacts := isComplete(source) && (c.IsUnread() || isComplete(c))
	return slices.Contains(by.Volumes, source.Volume) && hasFacts && !wasErased && !AreSeparate(source, c)
}

// hasCoexisted is the fifth proof, for copies whose contents cannot be compared. Both copies were in use in this cluster at the same time, and the
// source has gone further. A snapshot has no such evidence, and neither has an archive that is left out.
func hasCoexisted(source, c Copy) bool {
	if source.Kind == Snapshot || c.Revision == 0 || MaxRevision(source.RestoreData) < lastRevision(c) {
		return false
	}
	switch {
	// The sidecar renews the time of its delta snapshots even for another cluster's backup, so only the full snapshot counts. Nothing shows
	// which side of a split has made the backup.
	case source.Kind == Backup:
		hasKeys := c.Checkpoints != "" || c.Revision == 1 || isTrue(c.Inconsistent)
		return c.Kind == Volume && c.Side == 0 && hasKeys && beganBefore(c, source.SavedAt)
	// A snapshot from after the source's last write would have all the source's revisions.
	case c.IsBackup():
		isLater := !source.IsRunning() && c.Revision < source.Revision && c.SavedAt.After(source.LastWritten().Add(clockSkew))
		return beganBefore(source, c.LastWritten()) && !isLater
	}
	ours, theirs := listRequests(source.RestoreData), listRequests(c.RestoreData)
	if c.Kind != Volume || len(ours) == 0 || len(theirs) == 0 {
		return false
	}
	last := theirs[len(theirs)-1]
	isBeyond := last.Index < source.LogStart && last.Term <= ours[0].Term && (c.Revision < source.CompactRevision || hasSameKeys(source, c))
	// A member that lists none of its peers was started with --force-new-cluster.
	hasPeer := slices.ContainsFunc(c.Voters, func(v v1alpha1.RestoreVoter) bool { return v.ID != c.MemberID && source.Knows(v.ID) })
	// A member that has started empty beside the source's cluster has begun long after the source's volume.
	latest := began(source).Add(oneInstallation)
	if c.DataSince != nil && c.DataSince.Time.Before(latest) {
		latest = latest.Add(maxFirstStart)
	}
	hasBegunTogether := c.LogStart > 1 || beganBefore(c, latest)
	overlap := beganBefore(source, c.LastWritten()) && beganBefore(c, source.LastWritten()) && hasBegunTogether
	return isBeyond && source.Knows(c.MemberID) && hasPeer && overlap
}

const (
	// clockSkew is how far the clocks of two nodes may differ.
	clockSkew = time.Minute
	// oneInstallation is how far apart the PVCs of a new cluster are created. maxFirstStart is how much later that cluster may first start.
	oneInstallation, maxFirstStart = 10 * time.Minute, 24 * time.Hour
)

// began returns when the data of a voter began, or the zero time if that is unknown.
func began(c Copy) time.Time {
	switch {
	case c.BeganAt != nil:
		return c.BeganAt.Time
	case c.DataSince != nil && (c.LogStart > 1 || isTrue(c.WithoutLog)):
		return c.DataSince.Time
	}
	return time.Time{}
}

func beganBefore(c Copy, t time.Time) bool { return !began(c).IsZero() && !began(c).After(t) }

// lastRevision returns the highest revision that a copy can reach. Entries that are no requests do not count.
func lastRevision(c Copy) int64 {
	requests := listRequests(c.RestoreData)
	if c.Recovery == "" && len(requests) > 0 && requests[len(requests)-1].Index <= AppliedIndex(c.RestoreData) {
		return c.Revision
	}
	return MaxRevision(c.RestoreData)
}

// isComplete reports whether the survey has every fact by which AreSeparate could refute a proof.
func isComplete(c Copy) bool {
	switch {
	case c.IsBackup() && c.IsUnread():
		return !c.SavedAt.IsZero()
	case c.IsUnread():
		return false
	case c.Kind == Backup:
		return !c.SavedAt.IsZero() && c.Checkpoints != ""
	case c.Kind == Snapshot, isTrue(c.WithoutLog):
		return len(c.KnownIDs) > 0
	case c.Term == 1: // The cluster has never had a leader, so its log has no request.
		return c.ClusterID != ""
	}
	hasBeginning := c.LogStart > 1 || (c.Origin != "" && c.BeganAt != nil)
	hasLog := c.Index > 0 && c.Term > 0 && c.Entries != "" && len(c.Terms) > 0
	return c.ClusterID != "" && hasLog && hasBeginning && hasRevision(c)
}

// lacksIDsFor reports whether a copy lacks the member IDs that could contradict another copy, which has only such IDs to name its cluster.
func lacksIDsFor(c, other Copy) bool {
	return other.ClusterID == "" && len(other.KnownIDs) > 0 && len(c.KnownIDs) == 0 && !c.IsBackup()
}

// hasRevision reports whether the revision of a copy is known, or the copy has no database.
func hasRevision(c Copy) bool { return c.Revision > 0 || c.Recovery == v1alpha1.RecoveryWithSnapshot }
