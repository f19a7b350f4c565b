package loss

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A retained volume outlives its PVC, and can then have writes that no member has. Only an archive that is proven to be newer than the source is an
// omission. Other archives are only mentioned, so that an old or unreadable archive does not stand in the way of a restore.

// FindInArchives returns an omission for the best archive that is proven to be newer than the source.
func FindInArchives(v *restore.View) []Omission {
	for _, a := range datasource.OtherArchives(v) {
		if isProvenNewer(v, a) {
			return []Omission{{
				Writes: countMissingWrites(v, a.Data.Revision), What: describeArchive(a) + " is newer than " + datasource.Name(v),
				Remedy:      "restore that archive with " + datasource.ArchiveCommand(v, a).Quoted(),
				IsAvoidable: datasource.IsArchiveRestorable(a) || restore.IsTrue(a.VolumeSnapshot),
			}}
		}
	}
	return nil
}

func isProvenNewer(v *restore.View, a *v1alpha1.RestoreArchive) bool {
	certain, highest := datasource.Revisions(v)
	v, d := datasource.WithArchiveAsMember(v), &a.Data
	switch source := datasource.MemberData(v); {
	case highest == 0, history.MaxRevision(d) <= certain:
		return false
	case highest == 1:
		return d.Revision > highest // The source has no write at all.
	case !datasource.IsArchiveRestorable(a), source != nil && history.MaxRevision(source) > 1 && !datasource.HaveOneHistory(d, source):
		return false // The archive may be from an earlier installation, which had the same name and the same IDs.
	case d.Revision > highest, datasource.IsExternal(v):
		return d.Revision > highest
	case history.IsFromLiveStatus(source):
		// A running member reports its commit index, and a term that failed elections may have raised. Only the volume shows where the log ends.
		return source.DataPath != "" && d.Index > source.Index
	default:
		return history.CompareLogs(d, source) > 0
	}
}

// HasHigherArchive reports whether an archive has a higher revision than the source, or an unknown revision. The members may then have started
// empty, so a proof about their own history does not show that nothing is lost.
func HasHigherArchive(v *restore.View) bool {
	_, highest := datasource.Revisions(v)
	return slices.ContainsFunc(datasource.OtherArchives(v), func(a *v1alpha1.RestoreArchive) bool { return a.Data.Revision > highest || a.Data.Revision == 0 })
}

// MentionArchives names the archives that may have later writes than the source, although that is not proven, and the command that restores the
// best one. Without a source, all archives are named. MentionArchives returns an empty string if there is certainly no such archive.
func MentionArchives(v *restore.View) string {
	all, lead := datasource.OtherArchives(v), "the cluster's data may be in "
	if datasource.Exists(v) {
		_, highest := datasource.Revisions(v)
		all, lead = slices.DeleteFunc(all, func(a *v1alpha1.RestoreArchive) bool {
			return isProvenNewer(v, a) || (datasource.IsArchiveRestorable(a) && history.MaxRevision(&a.Data) <= highest && !isFromLaterCluster(v, a))
		}), "later writes may be in "
	}
	overlooked := advice.Prefixed("an archive with newer data may have been overlooked: ", v.ArchivesUnlisted)
	if len(all) == 0 {
		return overlooked
	}
	var names []string
	for _, a := range all {
		names = append(names, describeArchive(a))
	}
	return lead + strings.Join(names, " or ") + ". To restore that data, run " + datasource.ArchiveCommand(v, all[0]).Quoted() + advice.Prefixed("; ", overlooked)
}

// isFromLaterCluster reports whether an archive has another history than the source, and was written to later. A low revision then proves
// nothing, because a reinstalled cluster begins at revision 1.
func isFromLaterCluster(v *restore.View, a *v1alpha1.RestoreArchive) bool {
	if v = datasource.WithArchiveAsMember(v); datasource.IsExternal(v) {
		return false
	}
	source := datasource.MemberData(v)
	return source.WrittenAt.Before(a.Data.WrittenAt) && !datasource.HaveOneHistory(&a.Data, source)
}

func describeArchive(a *v1alpha1.RestoreArchive) string {
	state := fmt.Sprint("revision ", a.Data.Revision)
	switch {
	case a.Data.Revision == 0:
		state = "not read"
	case !datasource.IsArchiveRestorable(a):
		state = "not read, at least " + state
	}
	return fmt.Sprintf("archive %s of %s (%s)", a.Name, a.Data.Member, state)
}

// withFinalArchives returns a View in which each final archive stands for its member. It returns v if the source cannot take part in a proof.
func withFinalArchives(v *restore.View) *restore.View {
	with := *datasource.WithArchiveAsMember(v)
	counts := func(a *v1alpha1.RestoreArchive, counted []v1alpha1.RestoreData) bool {
		isSameVoter := func(d v1alpha1.RestoreData) bool { return d.MemberID == a.Data.MemberID && !history.IsEmpty(&d) }
		return restore.IsTrue(a.Final) && datasource.IsArchiveRestorable(a) && !slices.ContainsFunc(counted, isSameVoter)
	}
	if a := datasource.RequestedArchive(v); datasource.IsExternal(&with) || (a != nil && !counts(a, v.Data)) {
		return v
	}
	with.Request.Member = datasource.MemberData(&with).Member
	for _, a := range datasource.OtherArchives(v) {
		if counts(a, with.Data) {
			with.Data = append(slices.Clip(with.Data), datasource.ArchiveAsMember(a))
		}
	}
	return &with
}
