package history

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// This file has every proof that a restore may leave out a copy (safety rule 21). A reinstalled cluster has the names and the IDs of its
// predecessor, so equal IDs, terms and revisions prove nothing. A contradiction refutes a proof, and so a proof needs every fact that could
// contradict it. A missing fact can then only lead to a question.
//
// The files named proof_*.go define the conditions of the proofs. docs/reference/restore.md lists the proofs in the same order.

// Contains reports whether restoring the source is proven to keep every write of a copy, except for writes that an earlier restore has given up.
func Contains(source, c Copy) bool {
	switch {
	case c.IsBlank(), c.ID != "" && c.ID == source.ID:
		return true
	case isTrue(source.Inconsistent), source.IsUnread() && source.Kind != Backup:
		return false
	case hasRecordedDescent(source, c):
		return true
	case !hasRefutingFacts(source, c), AreSeparate(source, c):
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
	case isUnrecoverable(c):
		return c.Revision == 0 && c.Index == 0
	case hasCountedAllWrites(c):
		return MaxRevision(d) == 1
	default:
		return HasNoWrites(d)
	}
}

// hasLogOf is the second proof. The log that is restored has the copy's last request. If the copy belongs to a leader that was deposed, the last
// committed request is enough.
func hasLogOf(source, c Copy) bool {
	last, committed := findLastRequests(c)
	hasAllRequests := hasRequest(source, c, last)
	hasCommittedRequests := mayBeDeposed(source, c, last) && hasRequest(source, c, committed)
	return reachesDatabaseOf(source, c) && !isAlarmedAlone(source, c) && (hasAllRequests || hasCommittedRequests)
}

// hasKeysOf is the third proof. The copy has applied all its writes, and the source has the same keys at the copy's revision.
func hasKeysOf(source, c Copy) bool {
	return hasAppliedAll(c) && hasSameKeys(source, c) && hasUsersOf(source, c)
}

// hasRecordedDescent is the fourth proof. Old data can rarely be compared, because etcd compacts the keys and deletes old WAL files. Tasks
// therefore record which cluster has continued an archive, or has given the archive up.
func hasRecordedDescent(source, c Copy) bool {
	switch {
	case mayLackOwnWrites(source):
		return false
	case c.IsBackup():
		return wasRestoredAfter(source, c)
	case c.Record == nil:
		return false
	case source.Kind == Backup:
		return wasSavedAfterRestore(source, c)
	case wasSavedAfterRestore(source, c), wasRestoredSince(source, c):
		return true
	}
	// A cluster that has started empty gets its first IDs again, so a record names only what such a cluster cannot have.
	isNamed := hasRecordedClusterID(source, c) || hasRejoinedMember(source, c) || isOnRecordedVolume(source, c)
	return isNamed && !mayBeAhead(c, source)
}

// hasCoexisted is the fifth proof, for copies whose contents cannot be compared. Both copies were in use in this cluster at the same time, and the
// source has gone further. A snapshot has no such evidence, and neither has an archive that is left out.
func hasCoexisted(source, c Copy) bool {
	switch reaches := c.Revision > 0 && MaxRevision(source.RestoreData) >= lastRevision(c); {
	case source.Kind == Snapshot, !reaches:
		return false
	case source.Kind == Backup:
		return wasVoterAtBackup(c, source)
	case c.Kind == Backup:
		return wasBackedUpAs(source, c)
	case c.Kind == Scheduled:
		return wasBackedUpAs(source, c) && hasUsersOf(source, c)
	}
	return c.Kind == Volume && isBeyondComparison(source, c) && arePeers(source, c) && haveRunTogether(source, c)
}
