package history

import (
	"cmp"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A restore must notice a split cluster, because choosing the newest log would silently drop the writes of the other side. Equal IDs do not
// rule out a split. This file therefore looks for pairs of logs that raft cannot have produced in one cluster.

// History is the data of members whose logs continue each other, with the best data first. Members that lost their volumes and bootstrapped again
// have their own history, often under the same cluster ID and member IDs.
type History []*v1alpha1.RestoreData

// Group sorts the readable data into histories. The history with the highest revision comes first, because terms and indexes are comparable only
// within one history.
func Group(data []v1alpha1.RestoreData) []History {
	all := Select(data, IsReadable)
	slices.SortStableFunc(all, func(a, b *v1alpha1.RestoreData) int { return cmp.Compare(MaxRevision(b), MaxRevision(a)) })
	var histories []History
	for _, d := range all {
		apart := func(o *v1alpha1.RestoreData) bool { return Contradicts(all, d, o) || Contradicts(all, o, d) }
		if i := slices.IndexFunc(histories, func(h History) bool { return !slices.ContainsFunc(h, apart) }); i >= 0 {
			histories[i] = append(histories[i], d)
		} else {
			histories = append(histories, History{d})
		}
	}
	for _, h := range histories {
		slices.SortFunc(h, func(a, b *v1alpha1.RestoreData) int {
			return cmp.Or(compareAsSource(b, a), model.CompareNatural(a.Member, b.Member))
		})
	}
	return histories
}

// IsSplit reports whether the members' data has more than one history.
func IsSplit(data []v1alpha1.RestoreData) bool { return len(Group(data)) > 1 }

// OtherSides returns the histories of a split cluster that do not have the source, which may be nil. It returns nil if the cluster is not split.
func OtherSides(data []v1alpha1.RestoreData, source *v1alpha1.RestoreData) []History {
	histories := Group(data)
	if len(histories) < 2 {
		return nil
	}
	return slices.DeleteFunc(histories, func(h History) bool { return slices.Contains(h, source) })
}

// ListVoters returns the data of the voters in a member list. Empty members and the sides of a split that do not have the source are left out,
// because those members no longer have the writes that they acknowledged.
func ListVoters(data []v1alpha1.RestoreData, source, list *v1alpha1.RestoreData) History {
	otherSide := slices.Concat(OtherSides(data, source)...)
	return Select(data, func(d *v1alpha1.RestoreData) bool {
		listed := !isTrue(d.Removed) && d.ClusterID == list.ClusterID && MayBeVoter(d, list.Voters)
		return listed && !IsEmpty(d) && !slices.Contains(otherSide, d)
	})
}

// Contradicts reports whether raft cannot have produced a in the cluster that wrote b. The argument all is the readable data of all members.
func Contradicts(all History, a, b *v1alpha1.RestoreData) bool {
	haveForked, _ := CompareContents(a, b)
	switch {
	// Origin is a checksum of the log's first request, which distinguishes two bootstraps with the same IDs.
	case AreDifferent(a.ClusterID, b.ClusterID), AreDifferent(a.Origin, b.Origin), hasOverwritten(a, b):
		return true
	// A member without a log forms no side of a split, because its other keys may be only damage.
	case haveForked && a.Entries != "" && b.Entries != "":
		return true
	case isTrue(a.Served) && isTrue(b.Served):
		return !MayBeVoter(b, a.Voters) // Only the member list shows --force-new-cluster, which keeps the IDs and the log.
	// Damaged data does not show how many entries its database has applied.
	case !isComparable(a) || !isComparable(b) || a.Recovery+b.Recovery != "":
		return false
	case AppliedIndex(a) >= AppliedIndex(b):
		// In one history, applying entries never lowers the revision, and each entry adds at most one revision.
		return a.Revision < b.Revision || model.Outruns(a.Revision-b.Revision, AppliedIndex(a)-AppliedIndex(b))
	case !lacksAppliedEntry(a, b):
		return false
	case a.Term > b.Term:
		return true // The leader of a later term has every committed entry.
	}
	// A log that has lost its beginning cannot be compared with a new log. However, a quorum cannot lack an entry that b has applied.
	lagging := slices.DeleteFunc(slices.Clone(all), func(o *v1alpha1.RestoreData) bool {
		// Count only members that may have started again: they serve, or their log still has its beginning while the log of b does not.
		young := isTrue(o.Served) || (o.Origin != "" && b.Origin == "")
		return !young || !lacksAppliedEntry(o, b) || AreDifferent(o.ClusterID, b.ClusterID)
	})
	// A member that starts again gets its first ID, which b no longer lists if the member was replaced. That replacement would have needed a
	// quorum of the first voters too.
	return isQuorumOf(lagging, b.Voters) || (len(a.Voters) > 1 && isQuorumOf(lagging, a.Voters))
}

// isQuorumOf reports whether enough of some members are among the voters. A member that serves always counts.
func isQuorumOf(members History, voters []v1alpha1.RestoreVoter) bool {
	members = slices.DeleteFunc(slices.Clone(members), func(o *v1alpha1.RestoreData) bool { return !isTrue(o.Served) && !MayBeVoter(o, voters) })
	return len(voters) > 0 && len(members) >= model.Quorum(len(voters))
}

// hasOverwritten reports whether a leader of a later term has written to a's log at an index where b has a committed entry. That happens when members
// that have lost their data elect a lagging member.
func hasOverwritten(a, b *v1alpha1.RestoreData) bool {
	return slices.ContainsFunc(a.Terms, func(later v1alpha1.RestoreTerm) bool {
		return slices.ContainsFunc(b.Terms, func(t v1alpha1.RestoreTerm) bool { return later.Term > t.Term && later.First <= t.Last })
	})
}

// WasBypassed reports whether a may have more writes than b, because a later leader of the same cluster lacked entries that a has committed.
func WasBypassed(a, b *v1alpha1.RestoreData) bool {
	isOneCluster := !AreDifferent(a.ClusterID, b.ClusterID) && !AreDifferent(a.Origin, b.Origin)
	return isOneCluster && hasOverwritten(b, a) && MaxRevision(a) > b.Revision
}

// lacksAppliedEntry reports whether the log of a ends before an entry that b has applied.
func lacksAppliedEntry(a, b *v1alpha1.RestoreData) bool {
	// A running member reports only its commit index. Without a quorum, the member's log may extend beyond that index.
	return a.Index > 0 && a.Index < AppliedIndex(b) && (!IsFromLiveStatus(a) || isTrue(a.Served))
}

// HaveServedTogether reports whether two members served as one cluster during the survey.
func HaveServedTogether(a, b *v1alpha1.RestoreData) bool {
	served := isTrue(a.Served) && isTrue(b.Served)
	sameCluster := a.ClusterID != "" && a.ClusterID == b.ClusterID && !AreDifferent(a.Origin, b.Origin)
	return served && sameCluster && MayBeVoter(a, b.Voters) && MayBeVoter(b, a.Voters)
}

// AreDifferent reports whether two values are both known, and are not equal.
func AreDifferent[T ~string](a, b T) bool { return a != "" && b != "" && a != b }
