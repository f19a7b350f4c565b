package loss

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// The other side of a split has its own writes, whatever its revision is. If that side has started empty, all its writes are left out. Otherwise
// both sides may share writes, and no difference of their revisions is a number of writes.

// countSeparateWrites returns the number of writes that another history is proven to have made on its own.
func countSeparateWrites(v *restore.View, side ...*v1alpha1.RestoreData) (writes int64) {
	for _, d := range side {
		// A higher revision proves a loss, although the difference is no number of writes.
		writes = max(writes, min(countMissingWrites(v, d.Revision), 1), countWritesAfterRestore(v, d))
		if !datasource.IsExternal(v) && sharesNoWrite(d, datasource.MemberData(v)) && !hasReceivedData(v, d) {
			writes = max(writes, d.Revision-1) // Every cluster starts at revision 1.
		}
	}
	return writes
}

// countWritesAfterRestore returns how many writes of clients a member has taken since a restore, if the source is from before that restore.
func countWritesAfterRestore(v *restore.View, d *v1alpha1.RestoreData) int64 {
	if _, highest := datasource.Revisions(v); highest == 0 || !history.MayHaveRestoreBetween(highest, d.Revision) {
		return 0
	}
	// The restore has written and deleted a test key through each member.
	return max(0, history.CountWritesSinceCompaction(d)-2*int64(len(d.Voters)))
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
	// The beginning of the WAL is not read for damaged data.
	isOriginRead := !history.IsFromLiveStatus(source) && source.State != v1alpha1.RestoreDataCorrupt
	hasOwnWAL := d.Origin != "" && d.Origin != source.Origin && (source.Origin != "" || isOriginRead)
	if !history.AreDifferent(d.ClusterID, source.ClusterID) && !hasOwnWAL {
		return false
	}
	if revision, equal := history.CompareHashes(d, source); equal && revision > 1 {
		return false
	}
	// A restore task replaces the data of all voters, so the data of a voter is younger than that restore.
	isVoter := slices.ContainsFunc(source.Voters, func(voter v1alpha1.RestoreVoter) bool { return voter.Name == d.Member })
	followsRestore := isVoter && history.MayHaveRestoreBetween(d.Revision, source.Revision)
	return hasEntryForEachRevision(d) && (hasEntryForEachRevision(source) || followsRestore)
}

// hasEntryForEachRevision distinguishes a cluster that has started empty from a cluster that has started with a snapshot and a new log.
func hasEntryForEachRevision(d *v1alpha1.RestoreData) bool {
	return d.Revision <= history.AppliedIndex(d)
}
