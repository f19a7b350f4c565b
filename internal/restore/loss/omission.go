package loss

import (
	"cmp"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
)

// Several kinds of evidence can point to the same lost writes. This file combines the evidence into one lower bound for the statement, and one
// remedy for the refusal.

// Omission describes data that the restored cluster will or may lack.
type Omission struct {
	// Writes is the number of writes that are certainly missing. It is 0 if the number is unknown.
	Writes int64
	// What describes the data for the user.
	What string
	// Remedy tells the user how to keep the data. It is empty if there is no way.
	Remedy string
	// IsAvoidable is true if the remedy does not itself require --allow-data-loss.
	IsAvoidable bool
	// IsNewerMember is true if the data is a member's later data, which the table of the survey also shows.
	IsNewerMember bool
	// IsChoice is true if the data may belong to another history. No writes are counted, and ListHistories replaces the remedy.
	IsChoice bool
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
	return slices.Concat(findOnVolumes(compared), findInHashes(compared), FindInArchives(v), findInBackup(v))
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

// MostActionable returns the omission with the best remedy. Among equals, it returns the omission with the most writes. The list must not be empty.
func MostActionable(all []Omission) Omission {
	return slices.MaxFunc(all, func(a, b Omission) int {
		return cmp.Or(cmp.Compare(a.rankRemedy(), b.rankRemedy()), cmp.Compare(a.Writes, b.Writes))
	})
}

// rankRemedy returns a higher number for a better remedy.
func (o Omission) rankRemedy() int {
	switch {
	case o.IsAvoidable:
		return 2
	case o.Remedy != "":
		return 1
	}
	return 0
}
