package datasource

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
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

// OtherArchives returns the archives other than the source that have or may have restorable writes.
func OtherArchives(v *restore.View) (all []*v1alpha1.RestoreArchive) {
	for i := range v.Archives {
		a := &v.Archives[i]
		mayHaveWrites := (IsArchiveRestorable(a) && !history.HasNoWrites(&a.Data)) || a.Data.State == v1alpha1.RestoreDataUnknown
		if a != RequestedArchive(v) && mayHaveWrites {
			all = append(all, a)
		}
	}
	return all
}

// ArchiveCommand returns the command that restores an archive instead of the source.
func ArchiveCommand(v *restore.View, a *v1alpha1.RestoreArchive) advice.Command {
	return Command(v, "archive="+a.Name)
}

// Command returns the task's command with another value of --from.
func Command(v *restore.View, from string) advice.Command {
	command := advice.Plugin("restore").For(v.Cluster).With("--from", from).Flag("--image", v.Request.Image)
	for _, member := range v.Request.Fenced {
		command = command.With("--fenced", member)
	}
	return command
}
