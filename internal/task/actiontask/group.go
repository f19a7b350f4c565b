package actiontask

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/etcdmember/kubectl-etcdmember/internal/member/action"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A client changes one EtcdMember at a time, so the requests of a group arrive one after another. If the first request started a task at once,
// the leader could go first.

// gatherFor is how long a group waits for a further member. The status has times in whole seconds, so at least five seconds pass.
const gatherFor = 6 * time.Second

// group has the members whose actions share a task. The group of a Defragment has one member.
type group []*v1alpha1.EtcdMember

// groupsOf returns the groups of the unfinished actions, oldest first. Of actions with the same age, the leader's is last.
func groupsOf(members []*v1alpha1.EtcdMember, now time.Time) []group {
	leads := func(m *v1alpha1.EtcdMember) int {
		if m.Status.SubState == v1alpha1.SubStateLeader {
			return 1
		}
		return 0
	}
	var groups []group
	for _, m := range slices.SortedStableFunc(slices.Values(members), func(a, b *v1alpha1.EtcdMember) int {
		return cmp.Or(queuedAt(a, now).Compare(queuedAt(b, now)), leads(a)-leads(b))
	}) {
		if !action.AwaitsTask(m) {
			continue
		}
		if i := slices.IndexFunc(groups, func(g group) bool { return requestSameRoll(g[0], m) || requestSameArchive(g[0], m) }); i >= 0 {
			groups[i] = append(groups[i], m)
		} else {
			groups = append(groups, group{m})
		}
	}
	return groups
}

// requestSameRoll reports whether two members request a RollVolume with the same ID and settings. Their deadlines may differ.
func requestSameRoll(a, b *v1alpha1.EtcdMember) bool {
	x, y := a.Spec.Action, b.Spec.Action
	if x == nil || y == nil || x.RollVolume == nil {
		return false
	}
	return x.ID == y.ID && equality.Semantic.DeepEqual(withStoredSoak(x.RollVolume), withStoredSoak(y.RollVolume))
}

// requestSameArchive reports whether two members request an Archive with the same mode. The deadlines must be equal too, because the earliest
// deadline would end the whole task.
func requestSameArchive(a, b *v1alpha1.EtcdMember) bool {
	x, y := a.Spec.Action, b.Spec.Action
	return x.Archive != nil && equality.Semantic.DeepEqual(x.Archive, y.Archive) && x.NotAfter.Equal(y.NotAfter)
}

func isAnswered(m *v1alpha1.EtcdMember) bool {
	return m.Status.Action != nil && m.Status.Action.ID == m.Spec.Action.ID
}

// queuedAt returns when a member's action was first answered, or now if it was not answered yet.
func queuedAt(m *v1alpha1.EtcdMember, now time.Time) time.Time {
	if m.Spec.Action != nil && isAnswered(m) && m.Status.Action.StartedAt != nil {
		return m.Status.Action.StartedAt.Time
	}
	return now
}

// isGathering reports whether more of the cluster's members may be about to join the group.
func (g group) isGathering(members []*v1alpha1.EtcdMember, now time.Time) bool {
	isRecent := func(m *v1alpha1.EtcdMember) bool { return now.Sub(queuedAt(m, now)) < gatherFor }
	return g[0].Spec.Action.Type != v1alpha1.MemberActionDefragment && len(g) < len(members) && slices.ContainsFunc(g, isRecent)
}

// findFailed returns a member whose request for the group's roll has failed, or nil. It prefers the member that has caused the other failures.
func (g group) findFailed(members []*v1alpha1.EtcdMember) (failed *v1alpha1.EtcdMember) {
	for _, m := range members {
		hasFailed := requestSameRoll(g[0], m) && isAnswered(m) && m.Status.Action.State == v1alpha1.OutcomeFailed
		if hasFailed && (failed == nil || failed.Status.Action.Reason == action.ReasonOtherMemberFailed) {
			failed = m
		}
	}
	return failed
}
