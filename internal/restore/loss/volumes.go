package loss

import (
	"fmt"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// The source is not always the newest data. The user may have named an old snapshot or a lagging member, or a newer volume may be damaged or
// unreadable. This file finds what would stay behind on the old volumes, so that the user can choose a better source or accept the loss.

// findOnVolumes returns the omissions on the members' volumes: other sides of a split, newer or unread data, and keys of the v2 API.
func findOnVolumes(v *restore.View) (all []Omission) {
	leftOut := datasource.OtherHistories(v)
	for _, h := range leftOut {
		if datasource.MayHaveWrites(h) {
			all = append(all, Omission{
				Writes: countSeparateWrites(v, h...),
				What:   "all writes to the separate cluster of " + datasource.DescribeHistory(v, h) + " would be left out, and remain only on the old volumes",
				Short:  "the separate cluster of " + h[0].Member,
			})
		}
	}
	for i := range v.Data {
		d := &v.Data[i]
		// An earlier restore has already given up superseded data. The other sides of a split are reported above.
		if restore.IsTrue(d.Superseded) || slices.Contains(slices.Concat(leftOut...), d) {
			continue
		}
		if o := findInMember(v, d); o.What != "" {
			all = append(all, o)
		}
		if restore.IsTrue(d.V2Keys) {
			all = append(all, Omission{What: d.Member + " has keys of etcd's v2 API, which remain only on the old volumes", Short: "the keys of the v2 API"})
		}
	}
	return all
}

// findInMember returns what the restored cluster lacks of one member's data. It returns the zero value if nothing more could be kept.
func findInMember(v *restore.View, d *v1alpha1.RestoreData) Omission {
	isSource := !datasource.IsExternal(v) && d == datasource.MemberData(v)
	switch {
	case history.HasNoWrites(d):
		return Omission{}
	case d.State == v1alpha1.RestoreDataUnknown:
		return Omission{
			What:  fmt.Sprintf("the data of %s is unknown (%s), and may have later writes than %s", d.Member, d.Message, datasource.Name(v)),
			Short: "the unread data of " + d.Member, Remedy: "make that member's data readable",
		}
	case isSource && restore.IsTrue(d.Inconsistent):
		return Omission{
			What: "any key in the data of " + d.Member + " may be missing or old", Short: "the keys that the damage has destroyed",
			Remedy: "restore a snapshot with --from",
		}
	case isSource && d.Recovery == v1alpha1.RecoveryPartial:
		return Omission{
			What:  fmt.Sprintf("the data of %s may have had later writes than can be recovered", d.Member),
			Short: "the writes that cannot be recovered", Remedy: "restore a snapshot with --from",
		}
	// A separate cluster has its own writes even if its revision is lower. Revision 1 means that there are no writes. Higher revisions are handled
	// below.
	case !datasource.IsExternal(v) && isSplitFromSource(v, d) && history.MaxRevision(d) != 1 && history.MaxRevision(d) <= history.MaxRevision(datasource.MemberData(v)):
		return Omission{
			Writes: countSeparateWrites(v, d), What: d.Member + " has the data of a separate cluster, whose writes remain only on the old volumes",
			Short: "the separate cluster of " + d.Member,
		}
	case isSource || !mayBeNewer(v, d):
		return Omission{}
	}
	return describeNewerData(v, d)
}

// describeNewerData returns the omission for a member that may have later writes than the source.
func describeNewerData(v *restore.View, d *v1alpha1.RestoreData) Omission {
	has, short := fmt.Sprintf("%s has data of revision %d", d.Member, d.Revision), "the data of "+d.Member
	switch {
	case d.Recovery == v1alpha1.RecoveryWithSnapshot:
		has, short = fmt.Sprintf("%s has a WAL up to entry %d without a database", d.Member, d.Index), "the WAL of "+d.Member
		if !datasource.IsExternal(v) && history.IsUsable(datasource.MemberData(v)) {
			short += " (to keep its writes, first follow " + advice.Plugin("explain DataCorrupt").Quoted() + ")"
		}
	case restore.IsTrue(d.Inconsistent):
		has = d.Member + " has damaged data in which any key may be missing or old"
	case history.IsRecoverable(d):
		has = d.Member + " has damaged data that can be recovered"
		short += fmt.Sprintf(" up to revision %d", history.MaxRevision(d))
	case history.MaxRevision(d) == 1:
		has = d.Member + " has no keys, but its WAL could not be read while etcd is running"
	case d.Revision == 0:
		has = "a running etcd uses the data of " + d.Member
	case restore.IsTrue(d.Alarmed):
		has += " with alarm CORRUPT"
	}
	than := datasource.Name(v)
	if revision, highest := datasource.Revisions(v); revision > 0 {
		than += fmt.Sprintf(", which has revision %d", revision)
		if highest > revision && datasource.AsCopy(v).State == v1alpha1.RestoreDataCorrupt {
			than += fmt.Sprintf(" to %d", highest)
		}
	}
	writes := max(countMissingWrites(v, d.Revision), countWritesAfterRestore(v, d))
	if history.Compare(history.Of(d), datasource.AsCopy(v)) == history.Other {
		writes = countSeparateWrites(v, d)
	}
	return Omission{Writes: writes, What: has + ", and that member may have later writes than " + than, Short: short, IsNewerMember: true}
}

// HasDataOf reports whether the source has everything that can be restored from a member's data. The source is a member's data or the backup.
func HasDataOf(v *restore.View, d *v1alpha1.RestoreData) bool {
	if !datasource.IsExternal(v) {
		switch revision, isEqual := history.CompareHashes(datasource.MemberData(v), d); {
		case isEqual && revision == history.MaxRevision(d) && !restore.IsTrue(d.V2Keys):
			return true
		case revision > 0 && !isEqual, isSplitFromSource(v, d):
			return false
		case isDamagedAndAhead(d, datasource.MemberData(v)): // A running source may have those entries, but nothing proves that before the stop.
			return false
		}
	}
	return !slices.Contains(slices.Concat(datasource.OtherHistories(v)...), d) && !mayBeNewer(v, d)
}

// mayBeNewer reports whether a member's data is not proven to be contained in the source.
func mayBeNewer(v *restore.View, d *v1alpha1.RestoreData) bool {
	_, highest := datasource.Revisions(v)
	switch source := datasource.MemberData(v); {
	case !history.IsReadable(d) && d.Recovery == "":
		return false // Nothing is left of the data.
	case highest > 0 && d.Revision > highest:
		return true
	case !datasource.IsExternal(v) && history.HaveForked(d, source):
		return true
	case datasource.IsBackup(v):
		if history.IsReadable(d) {
			// Revision 0 means that a running etcd uses the data, and that the revision is unknown.
			return d.Revision == 0 || history.MaxRevision(d) > highest
		}
		return history.IsRecoverable(d) && history.MaxRevision(d) > highest && !datasource.IsBackupBetter(v, d)
	case datasource.IsExternal(v):
		// Nothing proves that a snapshot has the same history as readable data. The WAL of corrupt data is applied to the snapshot if the WAL fits.
		mayHaveMore := d.Recovery == v1alpha1.RecoveryWithSnapshot || (history.IsRecoverable(d) && history.MaxRevision(d) > highest)
		// While highest is 0, the worker has not reported, so LogApplied is false even if the WAL will fit. An omission would then refuse the task too
		// early.
		logLeftOut := highest > 0 && mayHaveMore && !datasource.ExternalSender(v).Maker.Made.LogApplied
		return history.IsReadable(d) || logLeftOut
	case history.IsReadable(d) && history.IsFromLiveStatus(d):
		return d.Index > source.Index // Ignore the term, which failed elections may have raised.
	case history.IsReadable(d):
		return history.CompareLogs(d, source) > 0
	case history.IsRecoverable(d) && history.MaxRevision(d) <= source.Revision:
		return false // The later entries do not write any key.
	case history.WasBypassed(d, source):
		return true
	case source.State == v1alpha1.RestoreDataInUse && source.Entries == "":
		// Only the commit index of the source is known. The WAL may have more entries, but none of a later term.
		// The logs are compared again after the stop.
		return d.Term > source.Term && isDamagedAndAhead(d, source)
	default:
		return isDamagedAndAhead(d, source)
	}
}

// isDamagedAndAhead reports whether damaged data has writes beyond the known end of the source's log.
func isDamagedAndAhead(d, source *v1alpha1.RestoreData) bool {
	hasNoLaterWrites := history.IsRecoverable(d) && history.MaxRevision(d) <= source.Revision
	return !history.IsReadable(d) && d.Recovery != "" && !hasNoLaterWrites && history.CompareLogs(d, source) > 0
}

// isSplitFromSource detects the splits that history.Group misses because the data of one side is corrupt.
func isSplitFromSource(v *restore.View, d *v1alpha1.RestoreData) bool {
	source := datasource.MemberData(v)
	if history.AreDifferent(d.ClusterID, source.ClusterID) || history.HaveForked(d, source) {
		return true
	}
	return history.IsReadable(d) && history.IsRecoverable(source) && history.Contradicts(slices.Concat(history.Group(v.Data)...), d, source)
}
