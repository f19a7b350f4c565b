package builder

import (
	"cmp"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These facts decide about a repair. They say which members have lost their data, which member has started a cluster of its own, and which members may
// have the only original data.

// markLostData marks the members whose etcd crashes on a PVC that has replaced the one with their data. It needs the member list.
func (b *viewBuilder) markLostData() {
	for i := range b.Members {
		m := &b.Members[i]
		hasStartedBefore := m.Listed == view.Voter || !b.Membership.Known
		// A member that has never started has had no data to lose. The member in progress gets a new PVC on purpose.
		if m.Answers || m.Pod.Ready || !hasStartedBefore || m.Record.Phase == v1alpha1.TaskMemberInProgress {
			continue
		}
		from := b.findObserved(m.Name)
		crashes := m.Pod.Class == view.PodDead || from.PodState.Value.Etcd.Restarts > 0
		// A late PVC was created after the cluster's first start. If the pod has served from that PVC, the member has received its data since then,
		// and crashes for another reason.
		if crashes && b.cluster.HasLateClaim(from) && hasNeverServed(from.PodState.Value, from.Claim.Value) {
			// An empty volume is not full, so copying to a larger volume would not help.
			m.LostData, m.OutOfRoom = true, false
		}
	}
}

// hasNeverServed reports whether a pod was created together with its PVC, and has not been ready for longer than a start takes.
func hasNeverServed(pod model.Pod, claim model.Claim) bool {
	// The caller only passes pods that are not ready. ReadySince is the last transition of the Ready condition, so here it means "unready since".
	return pod.Created.Sub(claim.Created) < time.Minute && pod.ReadySince.Sub(pod.Created) < time.Minute
}

// markOriginalData marks the members that may have writes which are lost elsewhere, because other members have started empty.
func (b *viewBuilder) markOriginalData() {
	for _, name := range b.cluster.EmptyMajority().Older {
		b.Member(name).MayHaveOriginalData = true
	}
	serves := func(name string) bool { return b.Member(name) != nil && b.Member(name).Serves }
	for _, name := range safety.FindBypass(b.cluster, cmp.Or(b.Membership.Voters, b.Wanted), b.Now, serves).Down {
		if m := b.Member(name); m != nil {
			m.WasBypassed = !m.Serves // A member that serves has the leader's data already.
		}
	}
}

// findSignOfDifference says why the members may have different data. It returns an empty string if there is no such sign.
func (b *viewBuilder) findSignOfDifference() string {
	for _, m := range b.Members {
		from := b.findObserved(m.Name)
		switch last := b.cluster.LastComparison(from); {
		case slices.ContainsFunc(from.Live.Value.Alarms, func(a model.Alarm) bool { return a.Type == "CORRUPT" }):
			return "the alarm CORRUPT is raised"
		case last != nil && last.Result != model.ComparisonEqual:
			return "an earlier comparison has found a difference"
		case m.MayHaveOriginalData:
			return "a majority of the members started empty"
		case m.Ahead:
			return m.Name + " has revisions that other members lack"
		}
	}
	return ""
}

// findAloneMember returns the only member that responds with another cluster ID than the serving others. It returns nil if there is no such member.
func findAloneMember(c *model.Cluster) *model.Member {
	sides := map[string][]*model.Member{}
	for i := range c.Members {
		if m := &c.Members[i]; m.ClusterID.Source == model.SourceLive {
			sides[m.ClusterID.Value] = append(sides[m.ClusterID.Value], m)
		}
	}
	var alone *model.Member
	othersServe := false
	for _, side := range sides {
		if len(side) == 1 {
			alone = side[0]
		} else {
			othersServe = slices.ContainsFunc(side, func(m *model.Member) bool { return m.Live.Value.Serves })
		}
	}
	// With more than two clusters, or without a serving group of members, it is unclear which side is the real cluster.
	if len(sides) != 2 || !othersServe {
		return nil
	}
	return alone
}

// dropResponse returns the cluster as if the member did not respond. The member's ID, member list and leader are those of another cluster.
func dropResponse(c *model.Cluster, name string) *model.Cluster {
	without := *c
	without.Members = slices.Clone(c.Members)
	m := without.Member(name)
	m.Live.Value = model.Live{Reached: true, Err: "the member has started a cluster of its own, with ID " + m.ClusterID.Value}
	m.ID, m.ClusterID, m.Alarms = model.Fact[string]{}, model.Fact[string]{}, model.Fact[[]string]{}
	return &without
}

// markAloneMember notes the member that has started a cluster of its own, if there is one.
func (b *viewBuilder) markAloneMember(alone *model.Member) {
	// A new etcd cluster starts at revision 1, so a higher revision means that a client has written.
	const emptyRevision = 1
	if alone != nil {
		b.Membership.Alone = alone.Name
		b.Member(alone.Name).MayHaveOwnWrites = alone.Revision.Source != model.SourceLive || alone.Revision.Value > emptyRevision
	}
}
