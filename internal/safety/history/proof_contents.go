package history

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// This file has the conditions of the proofs by the log and by the keys.

// findLastRequests returns the last request of a copy's log, and the last committed request. Each is the zero value if it is unknown.
func findLastRequests(c Copy) (last, committed Entry) {
	for _, last = range listRequests(c.RestoreData) {
		if last.Index == c.LastCommitted {
			committed = last
		}
	}
	return last, committed
}

// hasRequest reports whether the source's log has a request of a copy. One common request shows that both logs are equal up to that request,
// and that both have its term from the same leader. A term reaches only as far as its last request, because --force-new-cluster appends
// other entries to the term.
func hasRequest(source, c Copy, wanted Entry) bool {
	ours, theirs := listRequests(source.RestoreData), listRequests(c.RestoreData)
	termReaches := slices.ContainsFunc(ours, func(e Entry) bool { return e.Term == wanted.Term && e.Index >= wanted.Index })
	isProof := func(e Entry) bool {
		return slices.Contains(theirs, e) && (e.Index >= wanted.Index || (e.Term == wanted.Term && termReaches))
	}
	return wanted.Index > 0 && wanted.Index <= source.Index && slices.ContainsFunc(ours, isProof)
}

// mayBeDeposed reports whether a later leader in the source's log may have replaced the last request of a member. That is never true of an
// archive. An archive's member has lost its volume, and may have voted for a leader that lacks acknowledged writes.
func mayBeDeposed(source, c Copy, last Entry) bool {
	isLater := func(t v1alpha1.RestoreTerm) bool { return t.Term > last.Term && t.First <= source.Index }
	return c.Kind == Volume && slices.ContainsFunc(source.Terms, isLater)
}

// reachesDatabaseOf reports whether the source reaches everything that a copy has applied. A database can be ahead of its log.
func reachesDatabaseOf(source, c Copy) bool {
	hasAppliedEntries := source.Revision >= c.Revision || source.Index >= AppliedIndex(c.RestoreData)
	return MaxRevision(source.RestoreData) >= c.Revision && hasAppliedEntries
}

// isAlarmedAlone reports whether only the source has the alarm CORRUPT. The log of such a member says nothing about its keys.
func isAlarmedAlone(source, c Copy) bool { return isTrue(source.Alarmed) && !isTrue(c.Alarmed) }

// hasAppliedAll reports whether the database of a copy has every write of the copy's log.
func hasAppliedAll(c Copy) bool {
	return lastRevision(c) == c.Revision && c.Recovery != v1alpha1.RecoveryWithSnapshot
}

func hasSameKeys(source, c Copy) bool {
	revision, isEqual := compareChecksums(source.RestoreData, c.RestoreData)
	return isEqual && revision == c.Revision
}

// hasUsersOf reports whether the users and the roles are equal, or the source has gone further. Users and roles change without a revision.
func hasUsersOf(source, c Copy) bool {
	return source.Revision > c.Revision || (c.Auth != "" && c.Auth == source.Auth)
}

// lastRevision returns the highest revision that a copy can reach. Entries that are no requests do not count.
func lastRevision(c Copy) int64 {
	requests := listRequests(c.RestoreData)
	if c.Recovery == "" && len(requests) > 0 && requests[len(requests)-1].Index <= AppliedIndex(c.RestoreData) {
		return c.Revision
	}
	return MaxRevision(c.RestoreData)
}
