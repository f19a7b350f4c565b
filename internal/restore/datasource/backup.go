package datasource

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// With etcd-druid, the backup can be newer than every surviving volume, for example if only a lagging member has survived. This file chooses
// between the two. Reading the backup takes a full test restore, so the backup is read only if it could be the better source.

// NeedsBackup reports whether the backup must be read before the source can be chosen. The second argument is the result of MemberData. Reading is
// skipped if the sidecar has announced a revision that is not above the member's revision.
func NeedsBackup(v *restore.View, source *v1alpha1.RestoreData) bool {
	if v.Request.Source == v1alpha1.RestoreFromBackup {
		return true
	}
	mayBeNewer := source == nil || history.IsRecoverable(source) || v.Announced == 0 || v.Announced > history.MaxRevision(source)
	return restore.IsTrue(v.Request.CompareBackup) && v.Store && mayBeNewer
}

// IsBackup reports whether the backup is the source. After the members were stopped, only the recorded choice counts.
func IsBackup(v *restore.View) bool {
	switch {
	case v.Request.Source == v1alpha1.RestoreFromBackup || v.FromBackup:
		return true
	case v.HasStoppedMembers() || v.Backup == nil || v.Backup.State != v1alpha1.RestoreDataSound:
		return false
	}
	source := MemberData(v)
	return source == nil || v.Backup.Revision > history.MaxRevision(source) || (history.IsRecoverable(source) && IsBackupBetter(v, source))
}

// IsBackupBetter reports whether the backup is a better source than recoverable data. Only the lowest revision of recoverable data is certain.
func IsBackupBetter(v *restore.View, d *v1alpha1.RestoreData) bool {
	if restore.IsTrue(d.Inconsistent) {
		return true
	}
	younger := v.Backup.TakenAt != nil && d.WrittenAt != nil && d.WrittenAt.Before(v.Backup.TakenAt)
	return v.Backup.Revision >= d.Revision && (d.Recovery == v1alpha1.RecoveryPartial || younger)
}
