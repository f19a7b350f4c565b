package loss

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
)

// Several kinds of evidence can point to the same lost writes. This file collects the evidence, and combines it into one lower bound.

// Omission describes data that the restored cluster will or may lack.
type Omission struct {
	// Writes is the number of writes that are certainly missing. It is 0 if the number is unknown.
	Writes int64
	// What describes the data in a sentence. Short names the data, and continues "leaves out".
	What, Short string
	// Remedy tells the user how to keep the data, other than by a source from the list of choices. It may be empty.
	Remedy string
	// IsNewerMember is true if the data is a member's later data.
	IsNewerMember bool
	// Archive is set if the data is in an archive.
	Archive ArchiveKind
	// IsNote is true if the data belongs to an earlier cluster with the name of a new cluster, and needs no consent.
	IsNote bool
}

// ArchiveKind says what is known about an archive that the source may not contain.
type ArchiveKind int

const (
	// NewerArchive is proven to continue the source.
	NewerArchive ArchiveKind = iota + 1
	// UnprovenArchive has another history, has an unknown history, or was not read.
	UnprovenArchive
	// UnlistedArchives stands for the archives that the task could not list, or that are beyond its limit.
	UnlistedArchives
)

// IncludesArchive reports whether an omission concerns an archive. The members may then have started empty, so a proof about their own history
// does not show that nothing is lost.
func IncludesArchive(all []Omission) bool {
	return slices.ContainsFunc(all, func(o Omission) bool { return o.Archive != 0 })
}

// Find compares the source with everything else that is known about the cluster's data.
func Find(v *restore.View) []Omission {
	return append(FindInStoredData(v), findInPublishedRevision(v)...)
}

// FindInStoredData returns the omissions that concern data which still exists on the members' volumes, in an archive or in the backup.
func FindInStoredData(v *restore.View) []Omission {
	// An archive is first treated like a snapshot, which lacks whatever a member still has. Only then does a comparison of the logs matter.
	compared := v
	if len(v.Archives) > 0 && len(findOnVolumes(v)) > 0 {
		compared = datasource.WithArchiveAsMember(v)
	}
	return slices.Concat(findOnVolumes(compared), findInHashes(compared),
		findInUnlistedArchives(v), FindInUnreadClaims(v), findInArchives(v), findInBackup(v))
}

// CountLostWrites returns a lower bound for the number of lost writes. Omissions overlap, so their numbers are not added up.
func CountLostWrites(all []Omission) (writes int64) {
	for _, o := range all {
		writes = max(writes, o.Writes)
	}
	return writes
}

// countMissingWrites returns the number of writes up to the given revision that the source certainly lacks.
func countMissingWrites(v *restore.View, revision int64) int64 {
	_, highest := datasource.Revisions(v)
	// The count is unknown if the source was not read yet, or if an earlier restore has raised the revision without any writes.
	if highest == 0 || history.MayHaveRestoreBetween(highest, revision) {
		return 0
	}
	return max(0, revision-highest)
}
