package datasource

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// After a loss of quorum, the members' volumes can be intact, lagging, corrupt or empty. This file chooses the data that loses the fewest
// writes. Corrupt data is the last resort, because its recovery may be incomplete.

// Exists reports whether there is anything to restore.
func Exists(v *restore.View) bool { return IsExternal(v) || MemberData(v) != nil }

// IsExternal reports whether the source is a snapshot, a backup or an archived volume, and not a member's data.
func IsExternal(v *restore.View) bool {
	return v.Request.Source != v1alpha1.RestoreFromSurvivor || IsBackup(v)
}

// IsRead reports whether a worker has read the source. The source must exist.
func IsRead(v *restore.View) bool {
	return !IsExternal(v) || Sender(v).Maker.Made.Source || (Source(v).Revision > 0 && !Source(v).IsUnread())
}

// MemberData returns the data of the member that the user has named, or else the best data of any member. That data is the source unless IsExternal
// is true. If the named member has served together with other members, MemberData returns the newest data among them.
// MemberData returns nil if no such data can be restored.
func MemberData(v *restore.View) *v1alpha1.RestoreData {
	if v.Request.Member == "" {
		for _, h := range history.Group(v.Data) {
			// The best data of a history is unusable only if all its members have the alarm CORRUPT. The user must name such data.
			if history.IsUsable(h[0]) {
				return h[0]
			}
		}
		// Prefer data that lacks only its last writes to newer data in which any key may be wrong.
		consistent := func(d *v1alpha1.RestoreData) bool { return history.IsRecoverable(d) && !restore.IsTrue(d.Inconsistent) }
		return cmp.Or(findNewestCorrupt(v, consistent), findNewestCorrupt(v, history.IsRecoverable))
	}
	named := restore.DataOf(v.Data, v.Request.Member)
	if named == nil || !IsRestorable(named) {
		return nil
	}
	return NewestOfSide(v, named)
}

// NewestOfSide returns the data that is restored if the user names a member. A serving member stands for its side of a split, and another member
// of that side may have later writes.
func NewestOfSide(v *restore.View, named *v1alpha1.RestoreData) *v1alpha1.RestoreData {
	side := history.Select(v.Data, func(d *v1alpha1.RestoreData) bool {
		return history.IsUsable(named) && history.IsUsable(d) && history.HaveServedTogether(named, d)
	})
	return slices.MaxFunc(slices.Insert(side, 0, named), history.CompareLogs)
}

// WALForSnapshot returns the corrupt data whose WAL is applied to the requested snapshot, provided that the WAL continues the snapshot. It returns
// nil if the snapshot is restored unchanged.
func WALForSnapshot(v *restore.View) *v1alpha1.RestoreData {
	snapshot := v.Request.Source == v1alpha1.RestoreFromFile || v.Request.Source == v1alpha1.RestoreFromClaim
	// With --allow-data-loss, the user asks for the snapshot without the later writes.
	if !snapshot || restore.IsTrue(v.Request.AllowDataLoss) {
		return nil
	}
	// WrittenAt is set only if the member has a WAL.
	return findNewestCorrupt(v, func(d *v1alpha1.RestoreData) bool { return d.Recovery != "" && d.WrittenAt != nil })
}

// findNewestCorrupt returns the newest corrupt data that passes a test. It returns nil if there is no such data, or if any member has readable writes.
// Readable data rules out a recovery even if that data has the alarm CORRUPT. Among equal logs, fully recoverable data is preferred, because a partial
// recovery counts as a possible loss.
func findNewestCorrupt(v *restore.View, passes func(*v1alpha1.RestoreData) bool) *v1alpha1.RestoreData {
	hasWrites := func(d *v1alpha1.RestoreData) bool { return history.IsReadable(d) && !history.HasNoWrites(d) }
	all, whole := history.Select(v.Data, passes), map[v1alpha1.RestoreRecovery]int{v1alpha1.RecoveryWhole: 1}
	if all == nil || history.Select(v.Data, hasWrites) != nil {
		return nil
	}
	return slices.MaxFunc(all, func(a, b *v1alpha1.RestoreData) int {
		return cmp.Or(history.CompareLogs(a, b), whole[a.Recovery]-whole[b.Recovery])
	})
}

// Name returns the name of the source for messages. The source must exist.
func Name(v *restore.View) string {
	switch r := v.Request; {
	case !IsExternal(v):
		return "the data of " + MemberData(v).Member
	case r.BackupOf != "":
		return "the backup of " + r.BackupOf
	case IsBackup(v):
		return "the backup"
	case r.Source == v1alpha1.RestoreFromClaim:
		return strings.TrimSuffix("the snapshot on PVC "+r.ClaimName+"/"+r.Path, "/")
	case r.Source == v1alpha1.RestoreFromArchive:
		return "the data of archive " + r.ArchiveName
	default:
		return "the snapshot file"
	}
}
