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
// a history that the user has abandoned. Data cannot always tell these cases apart, so every archive that is ahead of the source is an omission.

// findInArchives returns an omission for each archive that is ahead of the source, the last written first. The highest revision may
// belong to an earlier installation.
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
			all = append(all, o)
		}
	}
	return all
}

// findInArchive returns the zero value unless an archive is ahead of the source. An unread archive counts with its recorded revision.
func findInArchive(v *restore.View, a *v1alpha1.RestoreArchive) Omission {
	source, archive, name := datasource.AsCopy(v), history.Of(&a.Data), datasource.DescribeArchive(a)
	isUnread, relation := a.Data.State == v1alpha1.RestoreDataUnknown, history.Compare(archive, source)
	// The revision of a running member is unknown if the member does not respond, and its files could not be read.
	isAhead := history.IsAhead(archive, source) || source.Revision == 0
	o := Omission{Archive: UnrankedArchive, Short: "the data of archive " + a.Name}
	switch {
	case relation == history.Newer:
		o.Archive, o.Short = NewerArchive, "later writes in archive "+a.Name
		o.What = fmt.Sprintf("%s has revision %d, and is newer than %s", name, a.Data.Revision, datasource.Name(v))
		if hasOneHistory(v, a) {
			o.Writes = countMissingWrites(v, a.Data.Revision)
		}
	case isUnread && (isAhead || (a.Data.Revision == 0 && !hasEveryWrite(v))):
		o.Archive = UnreadArchive
		o.What = fmt.Sprintf("%s was not read (%s), and may have later writes than %s", name, a.Data.Message, datasource.Name(v))
	case !isUnread && (isAhead || isWorkVolume(v, source)):
		// A published revision beyond the source suggests that the other history is the cluster's own.
		if relation == history.Other && !isPublishedRevisionOf(v, a) {
			o.Archive = ForeignArchive
		}
		o.What = fmt.Sprintf("%s has revision %d, and may have writes that %s lacks", name, a.Data.Revision, datasource.Name(v))
	}
	return o
}

// FindInEarlierClaims returns an omission for the PVCs of a renamed volume claim template. They count like an unread archive without a record.
func FindInEarlierClaims(v *restore.View) []Omission {
	if len(v.EarlierClaims) == 0 || (datasource.Exists(v) && hasEveryWrite(v)) {
		return nil
	}
	claims := plural.Enumerate(v.EarlierClaims)
	return []Omission{{
		Archive: UnreadArchive, Short: "the unread data on " + claims,
		What:   "the PVCs of an earlier volumeClaimTemplate were not read, and may have later writes: " + claims,
		Remedy: "recreate the StatefulSet with the template's earlier name",
	}}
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

// hasEveryWrite reports whether the source is proven complete. Members that have started empty prove nothing about the data before that start.
func hasEveryWrite(v *restore.View) bool {
	return history.MaxRevision(datasource.AsCopy(v).RestoreData) > 1 && IsProvenComplete(v)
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
