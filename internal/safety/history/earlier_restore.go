package history

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Bump is the amount by which a restore raises the revision.
const Bump int64 = 1_000_000_000

// MarkSuperseded marks the data that an earlier restore to fewer members has left behind. Without the mark, that data would count as the other side
// of a split.
//
// The member that the user has named with --from member=NAME is never marked. Marked data cannot be the source, so the user could otherwise not return to
// the data from before that restore.
func MarkSuperseded(data []v1alpha1.RestoreData, named string) {
	for i := range data {
		d := &data[i]
		if d.Member != named && slices.ContainsFunc(data, func(by v1alpha1.RestoreData) bool { return hasSuperseded(&by, d) }) {
			// Alarmed and Recovery are erased because IsReadable and IsRecoverable accept those fields even for superseded data. With Alarmed, the data
			// would still form a side of a split. With Recovery, the data could still be chosen as the source, or provide the WAL for a snapshot.
			d.Superseded, d.Alarmed, d.Recovery, d.Message = new(true), nil, "", "the data is left over from before an earlier restore"
		}
	}
}

// hasSuperseded reports whether the first data results from a restore, and the cluster of the old data cannot have accepted a write since.
func hasSuperseded(restored, old *v1alpha1.RestoreData) bool {
	lists := func(member string) bool {
		return slices.ContainsFunc(restored.Voters, func(v v1alpha1.RestoreVoter) bool { return v.Name == member })
	}
	leftBehind := slices.DeleteFunc(slices.Clone(old.Voters), func(v v1alpha1.RestoreVoter) bool { return lists(v.Name) })
	// If the members that were left out have served or could form a quorum, they may have their own writes. That is a real split.
	if isTrue(old.Served) || len(old.Voters) == 0 || len(leftBehind) >= model.Quorum(len(old.Voters)) {
		return false
	}
	// A restore leaves three signs: a new cluster ID, a jump in the revision, and a member list without the old member.
	return restored.ClusterID != old.ClusterID && MayHaveRestoreBetween(MaxRevision(old), restored.Revision) && lists(restored.Member) && !lists(old.Member)
}

// MayHaveRestoreBetween reports whether a restore may explain the gap between two revisions. The gap is then not a number of writes.
// A restore adds Bump. Half of that amount suffices here, because the old cluster may have advanced too.
func MayHaveRestoreBetween(earlier, later int64) bool { return later-earlier > Bump/2 }
