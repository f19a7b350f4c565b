package loss

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A difference of revisions is a number of writes only within one history. The other side of a split has its own writes, whatever its revision
// is. If that side has started empty, all its writes are left out.

// CountLostWrites returns a lower bound for the number of lost writes. Omissions overlap, so their numbers are not added up.
func CountLostWrites(all []Omission) (writes int64) {
	for _, o := range all {
		writes = max(writes, o.Writes)
	}
	return writes
}

// countWrites returns how many writes of a copy the source certainly lacks. left lists all copies that the source leaves out.
func countWrites(v *restore.View, source, c history.Copy, left []history.Copy) int64 {
	missing, isSeparate := countMissingWrites(source, c.Revision), history.AreSeparate(source, c)
	// Two installations can begin with the same writes, and a snapshot without writes fits every history.
	isRival := func(o history.Copy) bool {
		return o.Record != nil && history.Contains(o, source) && !history.Contains(o, c) && !history.Contains(c, o)
	}
	hasHistory := source.Revision > 1 || source.Kind == history.Volume
	switch {
	case c.IsBackup() && !isSeparate, c.Kind == history.Archive && hasHistory && history.Contains(c, source) && !slices.ContainsFunc(left, isRival):
		return missing
	case c.Kind != history.Volume, c.IsUnread():
		return 0
	case !isSeparate:
		return max(missing, countWritesAfterRestore(source, c))
	case source.Index > 0 && sharesNoWrite(c.RestoreData, source.RestoreData) && !hasReceivedData(v, c.RestoreData):
		return c.Revision - 1 // Every cluster starts at revision 1.
	}
	// A higher revision proves a loss, although the difference is no number of writes.
	return max(min(missing, 1), countWritesAfterRestore(source, c))
}

// countMissingWrites returns the number of writes up to the given revision that the source certainly lacks.
func countMissingWrites(source history.Copy, revision int64) int64 {
	highest := history.MaxRevision(source.RestoreData)
	// The count is unknown if the source was not read yet, or if an earlier restore has raised the revision without any writes.
	if highest == 0 || history.MayHaveRestoreBetween(highest, revision) {
		return 0
	}
	return max(0, revision-highest)
}

// countWritesAfterRestore returns how many writes of clients a member has taken since a restore, if the source is from before that restore.
func countWritesAfterRestore(source, c history.Copy) int64 {
	if highest := history.MaxRevision(source.RestoreData); highest == 0 || !history.MayHaveRestoreBetween(highest, c.Revision) {
		return 0
	}
	// The restore has written and deleted a test key through each member.
	return max(0, history.CountWritesSinceCompaction(c.RestoreData)-2*int64(len(c.Voters)))
}

// hasReceivedData reports whether a member has the keys of a member whose WAL begins differently. Members that start empty can elect a lagging
// member, and then receive its database. Their revisions are then not their own writes.
func hasReceivedData(v *restore.View, d *v1alpha1.RestoreData) bool {
	return slices.ContainsFunc(v.Data, func(o v1alpha1.RestoreData) bool {
		revision, isEqual := history.CompareHashes(d, &o)
		return isEqual && revision > 1 && o.Origin != d.Origin
	})
}

// sharesNoWrite reports whether d has started empty, and the source was not made from d.
func sharesNoWrite(d, source *v1alpha1.RestoreData) bool {
	// Members that start again with the same flags get the same IDs. Their WAL then has another beginning, or the source's WAL has lost its beginning.
	isOriginRead := source.Origin != "" || source.LogStart > 1
	hasOwnWAL := d.Origin != "" && d.Origin != source.Origin && isOriginRead
	if !history.AreDifferent(d.ClusterID, source.ClusterID) && !hasOwnWAL {
		return false
	}
	if revision, equal := history.CompareHashes(d, source); equal && revision > 1 {
		return false
	}
	// A restore task replaces the data of all voters, so the data of a voter is younger than that restore.
	isVoter := slices.ContainsFunc(source.Voters, func(voter v1alpha1.RestoreVoter) bool { return voter.Name == d.Member })
	followsRestore := isVoter && history.MayHaveRestoreBetween(d.Revision, source.Revision)
	return history.HasEntryForEachRevision(d) && (history.HasEntryForEachRevision(source) || followsRestore)
}
