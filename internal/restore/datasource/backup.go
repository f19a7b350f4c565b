package datasource

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// With etcd-druid, the backup can be newer than every surviving volume, for example if only a lagging member has survived. This file chooses
// between the two. Reading the backup takes a full test restore, so the backup is read only if it could be the better source.

// NeedsBackup reports whether the backup must be read before the source can be chosen. The second argument is the result of MemberData. Reading is
// skipped if the sidecar's Leases announce a revision that intact member data can reach. Recoverable data is corrupt data of which all or a part
// can be salvaged. The final revision of such data is uncertain, so the announced revision does not settle the choice.
func NeedsBackup(v *restore.View, source *v1alpha1.RestoreData) bool {
	if v.Request.Source == v1alpha1.RestoreFromBackup {
		return true
	}
	mayBeNewer := source == nil || history.IsRecoverable(source) || v.Announced == 0 || v.Announced > history.MaxRevision(source)
	return restore.IsTrue(v.Request.CompareBackup) && v.Store && mayBeNewer
}

// IsBackup reports whether the backup is the source. After the members were stopped, only the recorded choice counts.
// The user has confirmed that choice, so the second survey must not switch to the backup.
func IsBackup(v *restore.View) bool {
	switch {
	case v.Request.Source == v1alpha1.RestoreFromBackup || v.FromBackup:
		return true
	case v.HasStoppedMembers() || v.Backup == nil || v.Backup.State != v1alpha1.RestoreDataSound:
		return false
	}
	source := MemberData(v)
	if source == nil {
		return true
	}
	// Only the lowest revision of damaged data is certain, and any key of inconsistent data may be missing or old.
	isBetter := restore.IsTrue(source.Inconsistent) || (source.Recovery == v1alpha1.RecoveryPartial && v.Backup.Revision >= source.Revision)
	return isBetter || v.Backup.Revision > history.MaxRevision(source)
}
