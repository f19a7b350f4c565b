package datasource

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
)

// etcd appends a write to the WAL before it applies the write to the database. The revision of stopped data is therefore a range until a
// worker has replayed the WAL. A restore needs these revisions to count lost writes, and to start the new cluster above every revision that
// clients have seen.

// Revisions returns the revision that the source certainly has, and the highest revision that the source can reach with its WAL. Zero means unknown.
func Revisions(v *restore.View) (certain, highest int64) {
	switch {
	case IsBackup(v) && v.Backup != nil:
		return v.Backup.Revision, v.Backup.Revision
	case IsArchiveRestorable(RequestedArchive(v)):
		return Revisions(WithArchiveAsMember(v))
	case IsExternal(v):
		return ExternalContents(v).Revision, ExternalContents(v).Revision
	case ReplayedRevision(v) > 0:
		return ReplayedRevision(v), ReplayedRevision(v)
	}
	source := MemberData(v)
	return source.Revision, history.MaxRevision(source)
}

// IsRead reports whether a worker has read the source. The source must exist.
func IsRead(v *restore.View) bool {
	_, highest := Revisions(v)
	return !IsExternal(v) || highest > 0 || ExternalSender(v).Maker.Made.Source
}

// ReplayedRevision returns the revision of the member's data after the sender's worker has applied the WAL, or 0 if that revision is unknown. The
// revision can be lower than expected, because not every entry is a write.
func ReplayedRevision(v *restore.View) int64 {
	if revision := Sender(v).Maker.Made.From.Revision; revision > 0 && !IsExternal(v) {
		return max(revision, MemberData(v).Revision)
	}
	return 0
}

// HighestKnownRevision returns the highest revision that a client or a backup can have seen.
func HighestKnownRevision(v *restore.View) int64 {
	newest := max(v.Published, 1) // Every cluster starts at revision 1.
	for i := range v.Data {
		newest = max(newest, history.MaxRevision(&v.Data[i]))
	}
	return newest
}
