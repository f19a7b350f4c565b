package loss

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A retained volume outlives its PVC, and can then have writes that no member has. Such a volume can also belong to an earlier installation, or to
// a history that the user has abandoned. Members that have started empty can overtake the archive's revision. An archive with keys is therefore an
// omission, unless the source is proven to contain the archive, or to descend from the archive.

// findInArchives returns the omissions in the archives, the last written first. The highest revision may belong to an earlier installation.
func findInArchives(v *restore.View) (all []Omission) {
	archives := datasource.OtherArchives(v)
	if len(archives) == 0 || (datasource.IsExternal(v) && datasource.AsCopy(v).Revision == 0) {
		return nil // A later decision compares again, when a worker has read the source.
	}
	writtenAt := func(a *v1alpha1.RestoreArchive) time.Time { return ptr.Deref(a.Data.WrittenAt, metav1.Time{}).Time }
	slices.SortStableFunc(archives, func(a, b *v1alpha1.RestoreArchive) int {
		return cmp.Or(writtenAt(b).Compare(writtenAt(a)), cmp.Compare(b.Data.Revision, a.Data.Revision))
	})
	for _, a := range archives {
		if o := findInArchive(v, a); o.What != "" {
			o.IsNote = !v.Counts(a)
			all = append(all, o)
		}
	}
	return all
}

// findInArchive returns the zero value if the source contains all writes of an archive.
func findInArchive(v *restore.View, a *v1alpha1.RestoreArchive) Omission {
	name := datasource.DescribeArchive(a)
	o := Omission{Archive: UnprovenArchive, Short: "the data of archive " + a.Name}
	switch relation := history.Compare(history.Of(&a.Data), datasource.AsCopy(v)); {
	case relation == history.Newer:
		o.Archive, o.Short = NewerArchive, "later writes in archive "+a.Name
		o.What = fmt.Sprintf("%s has revision %d, and is newer than %s", name, a.Data.Revision, datasource.Name(v))
		if hasOneHistory(v, a) {
			o.Writes = countMissingWrites(v, a.Data.Revision)
		}
	case a.Data.State == v1alpha1.RestoreDataUnknown:
		o.What = fmt.Sprintf("%s was not read (%s), and may have later writes than %s", name, a.Data.Message, datasource.Name(v))
	case !relation.IsRanked():
		o.What = fmt.Sprintf("%s has revision %d, and may have writes that %s lacks", name, a.Data.Revision, datasource.Name(v))
	}
	return o
}

// findInUnlistedArchives returns an omission if the task has not looked at every archive.
func findInUnlistedArchives(v *restore.View) []Omission {
	if v.ArchivesUnlisted == "" {
		return nil
	}
	return []Omission{{
		Archive: UnlistedArchives, IsNote: v.IsNewCluster() && v.OldCluster == nil, Short: "the archives that were not read",
		What:   fmt.Sprintf("some archives were not read, and may have writes that %s lacks: %s", datasource.Name(v), v.ArchivesUnlisted),
		Remedy: "name such an archive with --from archive=NAME, or delete the archives that you do not need",
	}}
}

// FindInUnreadClaims returns the omissions for PVCs that no member of the task uses. Such PVCs count like an unread archive without a record.
func FindInUnreadClaims(v *restore.View) (all []Omission) {
	add := func(names []string, of, remedy string) {
		if claims := plural.Enumerate(names); len(names) > 0 {
			all = append(all, Omission{
				Archive: UnprovenArchive, Short: "the unread data on " + claims, Remedy: remedy,
				What: "the PVCs of " + of + " were not read, and may have later writes: " + claims,
			})
		}
	}
	if !v.IsNewCluster() {
		add(v.EarlierClaims, "an earlier volumeClaimTemplate", "recreate the StatefulSet with the template's earlier name")
	}
	if old := v.Request.OldCluster; v.OldCluster != nil {
		add(v.OldCluster.Claims, old, "restore "+old+" without --into. If its StatefulSet is gone, first create the StatefulSet again with replicas: 0")
	}
	return all
}

// hasOneHistory reports whether the source fits no other history than that of an archive. Two installations can begin with the same writes, and a
// snapshot without writes fits every history.
func hasOneHistory(v *restore.View, a *v1alpha1.RestoreArchive) bool {
	source := datasource.AsCopy(v)
	isRival := func(o *v1alpha1.RestoreArchive) bool {
		isRead := o.Data.State != v1alpha1.RestoreDataUnknown
		return o != a && isRead && history.Compare(history.Of(&o.Data), source).IsRanked() && !history.Compare(history.Of(&o.Data), history.Of(&a.Data)).IsRanked()
	}
	return (source.Revision > 1 || !datasource.IsExternal(v)) && !slices.ContainsFunc(datasource.OtherArchives(v), isRival)
}

// isPublishedRevisionOf reports whether an archive of another history has reached a published revision that the source lacks.
func isPublishedRevisionOf(v *restore.View, a *v1alpha1.RestoreArchive) bool {
	_, highest := datasource.Revisions(v)
	return v.Published > highest && a.Data.Revision >= v.Published && history.Compare(history.Of(&a.Data), datasource.AsCopy(v)) == history.Other
}

// withFinalArchives returns a View in which each final archive stands for its member. It returns v if the source cannot take part in a proof.
func withFinalArchives(v *restore.View) *restore.View {
	with := *datasource.WithArchiveAsMember(v)
	counts := func(a *v1alpha1.RestoreArchive, counted []v1alpha1.RestoreData) bool {
		isSameVoter := func(d v1alpha1.RestoreData) bool { return d.MemberID == a.Data.MemberID && !history.IsEmpty(&d) }
		return restore.IsTrue(a.Final) && datasource.IsArchiveRestorable(a) && !slices.ContainsFunc(counted, isSameVoter)
	}
	if a := datasource.RequestedArchive(v); datasource.IsExternal(&with) || (a != nil && (!counts(a, v.Data) || hasUnrelatedMember(v))) {
		return v
	}
	with.Request.Member = datasource.MemberData(&with).Member
	for _, a := range datasource.OtherArchives(v) {
		if counts(a, with.Data) && history.Compare(history.Of(&a.Data), datasource.AsCopy(v)).IsRanked() {
			with.Data = append(slices.Clip(with.Data), datasource.ArchiveAsMember(a))
		}
	}
	return &with
}

// hasUnrelatedMember reports whether a member has writes of which it is unknown whether the requested archive continues their history.
func hasUnrelatedMember(v *restore.View) bool {
	return slices.ContainsFunc(v.Data, func(d v1alpha1.RestoreData) bool {
		return history.IsReadable(&d) && history.MaxRevision(&d) > 1 && history.Compare(history.Of(&d), datasource.AsCopy(v)) == history.Unknown
	})
}
