package datasource

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Unlike a snapshot file, an archive has a WAL and a cluster ID. Once a worker has read an archive, the archive is compared like a member's volume.

// RequestedArchive returns the archive that the user has named as the source, or nil.
func RequestedArchive(v *restore.View) *v1alpha1.RestoreArchive {
	return restore.ArchiveNamed(v.Archives, v.Request.ArchiveName)
}

// IsArchiveRestorable reports whether a worker has found data on an archive that can be restored in whole. a may be nil.
func IsArchiveRestorable(a *v1alpha1.RestoreArchive) bool {
	return a != nil && (a.Data.State == v1alpha1.RestoreDataSound || a.Data.Recovery == v1alpha1.RecoveryWhole)
}

// ArchiveAsMember returns the data of an archive under a name that no member has.
func ArchiveAsMember(a *v1alpha1.RestoreArchive) v1alpha1.RestoreData {
	d := a.Data
	d.Member = "archive " + a.Name
	return d
}

// WithArchiveAsMember returns a View in which the requested archive is the data of one more member, and that member is the source. Members has only the
// sender. It returns v if the source is not a restorable archive.
func WithArchiveAsMember(v *restore.View) *restore.View {
	a := RequestedArchive(v)
	if !IsArchiveRestorable(a) {
		return v
	}
	with, d := *v, ArchiveAsMember(a)
	with.Data, with.Members = append(slices.Clip(v.Data), d), []restore.Member{ExternalSender(v)}
	with.Request = v1alpha1.Restore{Source: v1alpha1.RestoreFromSurvivor, Member: d.Member}
	return &with
}

// MayHaveRestorableWrites reports whether an archive has writes that a restore can use, or was not read.
func MayHaveRestorableWrites(a *v1alpha1.RestoreArchive) bool {
	d := &a.Data
	return d.State == v1alpha1.RestoreDataUnknown || history.IsRecoverable(d) || (history.IsReadable(d) && !history.HasNoWrites(d))
}

// OtherArchives returns the archives that may have restorable writes, except for the source and the archives from which the source descends.
func OtherArchives(v *restore.View) (all []*v1alpha1.RestoreArchive) {
	if len(v.Archives) == 0 {
		return nil
	}
	source := AsCopy(v)
	for i := range v.Archives {
		a := &v.Archives[i]
		if a != RequestedArchive(v) && MayHaveRestorableWrites(a) && !history.Supersedes(source.RestoreData, a) {
			all = append(all, a)
		}
	}
	return all
}

// DescribeArchive names an archive and its member.
func DescribeArchive(a *v1alpha1.RestoreArchive) string {
	return "archive " + a.Name + " of " + a.Data.Member
}
