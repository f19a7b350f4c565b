package datasource

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
)

// etcd appends a write to the WAL before it applies the write to the database. The revision of stopped data is therefore a range until a
// worker has replayed the WAL. A restore needs these revisions to count lost writes, and to start the new cluster above every revision that
// clients have seen.

// IsRead reports whether a worker has read the source. The source must exist.
func IsRead(v *restore.View) bool {
	return !IsExternal(v) || ExternalSender(v).Maker.Made.Source || (Source(v).Revision > 0 && !Source(v).IsUnread())
}

// HighestKnownRevision returns the highest revision that a client or a backup can have seen.
func HighestKnownRevision(v *restore.View) int64 {
	newest := max(v.Published, 1) // Every cluster starts at revision 1.
	for i := range v.Data {
		newest = max(newest, history.MaxRevision(&v.Data[i]))
	}
	return newest
}
