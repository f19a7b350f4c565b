package loss

import (
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// findInBackup returns an omission if the backup may be newer than the source, because the restored cluster's backups will supersede that backup. An
// unreadable backup counts too, because the sidecar fails in the same way for a damaged backup and for an unreachable store.
func findInBackup(v *restore.View) []Omission {
	switch _, highest := datasource.Revisions(v); {
	case datasource.IsBackup(v):
	case v.Backup != nil && v.Backup.State == v1alpha1.RestoreDataUnknown:
		what := fmt.Sprintf("the backup could not be read (%s), and may have later writes than %s", v.Backup.Message, datasource.Name(v))
		return []Omission{{Writes: countMissingWrites(v, v.Announced), What: what, Short: "the unread backup", Remedy: "make the backup readable"}}
	// The member was chosen by the highest revision that its WAL could reach. Applying the WAL can show that the backup is newer after all.
	case v.Backup != nil && datasource.ReplayedRevision(v) > 0 && v.Backup.Revision > highest:
		what := fmt.Sprintf("the backup has revision %d, but %s has only revision %d", v.Backup.Revision, datasource.Name(v), highest)
		return []Omission{{Writes: countMissingWrites(v, v.Backup.Revision), What: what, Short: "later writes in the backup"}}
	// The backup was not read, for example because the user has named another source. The sidecar's Leases are then the only evidence.
	case v.Backup == nil && v.Store && highest > 0 && v.Announced > highest:
		what := fmt.Sprintf("the backup has revision %d according to the snapshot Leases, but %s has only revision %d", v.Announced, datasource.Name(v), highest)
		return []Omission{{Writes: countMissingWrites(v, v.Announced), What: what, Short: "later writes in the backup"}}
	}
	return nil
}
