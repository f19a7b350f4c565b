package loss

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Omission describes data that the restored cluster will or may lack.
type Omission struct {
	// Copy has the data. Its ID is empty if the source itself is incomplete or in doubt.
	Copy history.Copy
	// Writes is the number of writes that are certainly missing. It is 0 if the number is unknown.
	Writes int64
	// What describes the data in a sentence. Short names the data, and continues "leaves out".
	What, Short string
	// Remedy tells the user how to keep the data, other than by a source from the list of choices. It may be empty.
	Remedy string
	// IsPublished is true if only a published revision shows the data.
	IsPublished bool
}

// IsOfMembers reports whether an omission concerns the members' own data, and not an archive or a backup.
func (o Omission) IsOfMembers() bool { return o.Copy.Kind == history.Volume }

// Find returns what a source leaves out of some copies, and of everything else that is known about the cluster's data. It also returns the
// members' volumes that are compared after the stop.
func Find(v *restore.View, source history.Copy, copies []history.Copy) (all []Omission, open []history.Copy) {
	left := history.ListUncontained(source, copies)
	// The last written copy of each kind comes first, because the highest revision may belong to an earlier installation.
	slices.SortStableFunc(left, func(a, b history.Copy) int {
		return cmp.Or(cmp.Compare(a.Kind, b.Kind), b.LastWritten().Compare(a.LastWritten()), cmp.Compare(b.Revision, a.Revision))
	})
	all = findInSource(v, source)
	for _, c := range left {
		if history.AwaitsStop(source, c) {
			open = append(open, c)
		} else {
			all = append(all, describe(v, source, c, left))
		}
	}
	return append(all, findInPublishedRevision(v, source, all)...), open
}

// findInSource returns what no restore of the source can bring back. A value can change on a disk while every page stays valid, so voters with
// other hashes count too, unless a majority agrees with the source (safety.RuleCompareData).
func findInSource(v *restore.View, source history.Copy) (all []Omission) {
	const remedy = "restore a snapshot with --from"
	switch {
	case restore.IsTrue(source.Inconsistent):
		all = append(all, Omission{What: "any key in " + source.Name + " may be missing or old", Short: "the keys that the damage has destroyed", Remedy: remedy})
	case source.Recovery == v1alpha1.RecoveryPartial:
		all = append(all, Omission{What: source.Name + " may have had later writes than can be recovered", Short: "the writes that cannot be recovered", Remedy: remedy})
	}
	for _, d := range v.Data {
		if restore.IsTrue(d.V2Keys) && !restore.IsTrue(d.Superseded) {
			all = append(all, Omission{What: d.Member + " has keys of etcd's v2 API, which remain only on the old volumes", Short: "the keys of the v2 API"})
		}
	}
	data, member := v.Data, source.Member
	if source.Kind != history.Volume {
		data, member = withMember(data, *source.RestoreData, source.Name)
	}
	if differing, agree := compareVoters(data, restore.DataOf(data, member)); agree < model.Quorum(len(source.Voters)) {
		all = append(all, differing...)
	}
	return all
}

// withMember returns the members' data with another copy, as if that copy were one more member. It also returns that member's name.
func withMember(data []v1alpha1.RestoreData, d v1alpha1.RestoreData, name string) ([]v1alpha1.RestoreData, string) {
	d.Member = name
	return append(slices.Clip(data), d), name
}

// IsDisputed reports whether any voter has other keys or values than a member's data. Even a minority may have acknowledged writes that the other
// voters have lost.
func IsDisputed(data []v1alpha1.RestoreData, source *v1alpha1.RestoreData) bool {
	differing, _ := compareVoters(data, source)
	return len(differing) > 0
}

// compareVoters returns an omission for each voter whose hash differs from the source, and counts the voters that agree.
func compareVoters(data []v1alpha1.RestoreData, source *v1alpha1.RestoreData) (all []Omission, agree int) {
	if len(source.Hashes) == 0 {
		return nil, 0
	}
	for _, d := range history.ListVoters(data, source, source) {
		switch revision, equal := history.CompareHashes(source, d); {
		case equal:
			agree++
		// Revision 0 means that the two members have no hash at a common revision. Such a voter neither agrees nor differs.
		case revision > 0:
			all = append(all, Omission{
				What:  fmt.Sprintf("%s and %s have different keys or values at revision %d, so one of the two members is corrupt", source.Member, d.Member, revision),
				Short: "the different values on " + d.Member,
			})
		}
	}
	return all, agree
}

// findInPublishedRevision returns an omission if a member or the backup sidecar has published a higher revision than the source has. Published
// revisions outlive the volumes, and can be the only evidence of writes whose data is gone.
func findInPublishedRevision(v *restore.View, source history.Copy, listed []Omission) []Omission {
	highest := history.MaxRevision(source.RestoreData)
	o := Omission{
		Writes: countMissingWrites(source, v.Published), What: fmt.Sprintf("the cluster is known to have reached revision %d", v.Published),
		Short: fmt.Sprintf("the writes up to revision %d", v.Published), Remedy: "restore a later snapshot with --from if there is one", IsPublished: true,
	}
	coversIt := func(o Omission) bool {
		return o.Copy.ID != "" && currentRevision(v, o.Copy) >= v.Published && history.AreSeparate(source, o.Copy)
	}
	switch {
	// Zero means that the source's revision is not known yet, for example before a worker has read the snapshot. A later decision compares again.
	case highest == 0 || v.Published <= highest:
		return nil
	// The revision may belong to another history that is listed already.
	case slices.ContainsFunc(listed, coversIt):
		return nil
	// The members have accepted writes since the task began to build the data. Those writes may still be on a volume, where a new survey would find
	// them. A return expects such writes.
	case v.NewestAtRebuild > 0 && !v.StopsQuorum() && v.Published > v.NewestAtRebuild:
		o.What = fmt.Sprintf("the cluster has reached revision %d, but had only revision %d when the data was read", v.Published, v.NewestAtRebuild)
		o.Remedy = "run the command again"
	case !v.PublishedAt.IsZero():
		o.What += " by " + restore.FormatTime(v.PublishedAt)
	}
	return []Omission{o}
}

// currentRevision returns the highest revision that a copy can reach. A member that serves has kept writing since the survey.
func currentRevision(v *restore.View, c history.Copy) int64 {
	revision := history.MaxRevision(c.RestoreData)
	if live := v.Live[c.Member]; c.Kind == history.Volume && live.Answers {
		return max(revision, live.Revision)
	}
	return revision
}
