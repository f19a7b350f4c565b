package loss

import (
	"fmt"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A retained volume outlives its PVC, and can then have writes that no member has. Such a volume can also belong to an earlier installation.
// Data cannot tell that case from members that have started again empty, so only the user can choose between histories. An old or unreadable
// archive does not stand in the way of a restore.

// FindInArchives returns an omission for the newest archive of the source's history, or an omission that makes the user choose a history.
func FindInArchives(v *restore.View) (all []Omission) {
	source, archives := datasource.AsCopy(v), datasource.OtherArchives(v)
	if source.Revision == 0 {
		return nil // A later decision compares again, when a worker has read the source.
	}
	var newer []history.Copy
	// A published revision beyond the source may belong to the other history, so the user chooses instead of accepting a number of writes.
	_, highest := datasource.Revisions(v)
	mustChoose := v.Request.Member == "" && v.Published > highest && hasOtherHistoryReached(v, v.Published)
	for _, a := range archives {
		switch relation := relate(v, a); {
		// An unread archive counts only against a source that has no write at all.
		case !datasource.IsArchiveRestorable(a) && history.MaxRevision(source.RestoreData) > 1:
		// A snapshot or an archive without writes fits every history, so a newer archive may as well belong to an earlier installation.
		case relation == history.Newer && history.MaxRevision(source.RestoreData) == 1 && datasource.IsExternal(v):
			mustChoose = true
		case relation == history.Newer:
			newer = append(newer, history.Of(&a.Data))
		case isWorkVolume(v, source), history.IsAhead(history.Of(&a.Data), source) && !isHistoryChosen(v, source, a):
			mustChoose = true
		}
	}
	// A source without writes is older than the archives of every history. An unread archive is no rival of an archive that was read.
	if slices.ContainsFunc(newer, func(c history.Copy) bool { return c.Index > 0 }) {
		newer = slices.DeleteFunc(newer, func(c history.Copy) bool { return c.Index == 0 })
	}
	groups := history.Partition(newer)
	if mustChoose || len(groups) > 1 {
		return []Omission{{What: "an archive that may belong to another history may have writes that " + datasource.Name(v) + " lacks", IsChoice: true}}
	}
	for _, group := range groups {
		a := archiveOf(v, group[0])
		all = append(all, Omission{
			Writes: countMissingWrites(v, a.Data.Revision), What: describeArchive(a) + " is newer than " + datasource.Name(v),
			Remedy:      "restore that archive with " + datasource.ArchiveCommand(v, a).Quoted(),
			IsAvoidable: datasource.IsArchiveRestorable(a) || restore.IsTrue(a.VolumeSnapshot),
		})
	}
	return all
}

// relate returns the relation of an archive to the source. Two installations can begin with the same writes, so an equal checkpoint is no
// evidence if the source also fits an archive of another history.
func relate(v *restore.View, a *v1alpha1.RestoreArchive) history.Relation {
	source, archive := datasource.AsCopy(v), history.Of(&a.Data)
	relation := history.Compare(archive, source)
	isRival := func(o *v1alpha1.RestoreArchive) bool {
		return history.Compare(history.Of(&o.Data), archive) == history.Other && history.Compare(history.Of(&o.Data), source).IsRanked()
	}
	if relation.IsRanked() && source.Revision > 1 && slices.ContainsFunc(datasource.OtherArchives(v), isRival) {
		return history.Unknown
	}
	return relation
}

// isHistoryChosen reports whether the restore proceeds although an archive of another or unknown history is ahead of the source. The
// confirmation then names that archive.
func isHistoryChosen(v *restore.View, source history.Copy, a *v1alpha1.RestoreArchive) bool {
	isAtRest := source.Index > 0 && source.State != v1alpha1.RestoreDataInUse
	isProvenApart := history.AreDifferent(a.Data.ClusterID, source.ClusterID) || (isAtRest && relate(v, a) == history.Other)
	return isProvenApart || (v.Request.Member != "" && !history.MayContinue(history.Of(&a.Data), source))
}

// isWorkVolume reports whether the source is an archive with restored data on which no member has run. The revision of such data has only
// jumped, and says nothing about other archives.
func isWorkVolume(v *restore.View, source history.Copy) bool {
	return datasource.RequestedArchive(v) != nil && source.Term == 1 && source.Revision > 1
}

// HasHigherArchive reports whether an archive has a higher revision than the source, or an unknown revision. The members may then have started
// empty, so a proof about their own history does not show that nothing is lost.
func HasHigherArchive(v *restore.View) bool {
	_, highest := datasource.Revisions(v)
	return slices.ContainsFunc(datasource.OtherArchives(v), func(a *v1alpha1.RestoreArchive) bool { return a.Data.Revision > highest || a.Data.Revision == 0 })
}

// hasOtherHistoryReached reports whether an archive of another history than the source has reached a revision.
func hasOtherHistoryReached(v *restore.View, revision int64) bool {
	return slices.ContainsFunc(datasource.OtherArchives(v), func(a *v1alpha1.RestoreArchive) bool {
		return history.MaxRevision(&a.Data) >= revision && relate(v, a) == history.Other
	})
}

// archiveOf returns the archive that a copy stands for, or nil if the copy is a member's data.
func archiveOf(v *restore.View, c history.Copy) *v1alpha1.RestoreArchive {
	for i := range v.Archives {
		if &v.Archives[i].Data == c.RestoreData {
			return &v.Archives[i]
		}
	}
	return nil
}

func describeArchive(a *v1alpha1.RestoreArchive) string {
	return fmt.Sprintf("archive %s of %s (%s)", a.Name, a.Data.Member, describeData(&a.Data))
}

// describeData gives the facts by which the user can recognize a history.
func describeData(d *v1alpha1.RestoreData) string {
	facts := fmt.Sprint("revision ", d.Revision)
	switch {
	case d.Revision == 0:
		return "not read"
	case d.State == v1alpha1.RestoreDataUnknown:
		return "not read, at least " + facts
	case d.State == v1alpha1.RestoreDataInUse:
		return facts + ", running now"
	case d.WrittenAt != nil:
		return facts + ", last written " + restore.FormatTime(d.WrittenAt.Time)
	}
	return facts
}

// withFinalArchives returns a View in which each final archive stands for its member. It returns v if the source cannot take part in a proof.
func withFinalArchives(v *restore.View) *restore.View {
	with := *datasource.WithArchiveAsMember(v)
	counts := func(a *v1alpha1.RestoreArchive, counted []v1alpha1.RestoreData) bool {
		isSameVoter := func(d v1alpha1.RestoreData) bool { return d.MemberID == a.Data.MemberID && !history.IsEmpty(&d) }
		return restore.IsTrue(a.Final) && datasource.IsArchiveRestorable(a) && !slices.ContainsFunc(counted, isSameVoter)
	}
	if a := datasource.RequestedArchive(v); datasource.IsExternal(&with) || (a != nil && (!counts(a, v.Data) || len(listUnrelatedMembers(v)) > 0)) {
		return v
	}
	with.Request.Member = datasource.MemberData(&with).Member
	for _, a := range datasource.OtherArchives(v) {
		if counts(a, with.Data) && relate(v, a).IsRanked() {
			with.Data = append(slices.Clip(with.Data), datasource.ArchiveAsMember(a))
		}
	}
	return &with
}

// listUnrelatedMembers returns the members with writes of which it is unknown whether the requested archive continues their history.
func listUnrelatedMembers(v *restore.View) (names []string) {
	for i := range v.Data {
		d := &v.Data[i]
		hasWrites := history.IsReadable(d) && history.MaxRevision(d) > 1
		if hasWrites && datasource.IsArchiveRestorable(datasource.RequestedArchive(v)) && history.Compare(history.Of(d), datasource.AsCopy(v)) == history.Unknown {
			names = append(names, d.Member)
		}
	}
	return names
}
