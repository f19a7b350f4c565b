package core

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/memberchange"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// stall explains why a scaled-in member is still in etcd's membership.
type stall struct {
	reason, message string
	// isTransient is true if the removal is in progress, and nothing is wrong.
	isTransient bool
}

// ownPort matches the local address in a connection error. The port differs each time, and would cause a status update every few seconds.
var ownPort = regexp.MustCompile(`\b(tcp|udp) \S+->`)

func newStall(reason, format string, a ...any) *stall {
	return &stall{reason: reason, message: "scaled in, but still in etcd's membership: " + ownPort.ReplaceAllString(fmt.Sprintf(format, a...), "$1 ")}
}

// removableID returns the ID of a scaled-in member that can be removed from etcd's membership now, or the reason why the member cannot be
// removed. Both results are empty if the member is not in the member list. surplus lists all scaled-in members, including target.
func removableID(c *model.Cluster, spec *ClusterSpec, target *v1alpha1.EtcdMember, surplus []v1alpha1.EtcdMember) (string, *stall) {
	desired, list, why := agreedList(c, spec, target)
	if why != nil {
		return "", why
	}
	entry, why := entryOf(list, desired, target, surplus)
	if why != nil || entry == nil {
		return "", why
	}
	// The caller has checked that the member's pod is gone. agreedList has checked that all desired members are healthy voters.
	voters := memberchange.Voters(list)
	if (memberchange.Removal{QuorumWithout: memberchange.QuorumWithout(len(desired), voters)}).Check() != nil {
		return "", noQuorum(spec, target, voters)
	}
	return entry.ID, nil
}

func noQuorum(spec *ClusterSpec, target *v1alpha1.EtcdMember, voters int) *stall {
	if voters == 2 {
		return newStall(reasonNoQuorum, "with 2 voters, both must run to remove one. Scale out again, run '%s', and then scale in immediately",
			advice.Etcdctl("member remove", string(target.Status.ID)))
	}
	return newStall(reasonNoQuorum, "the desired members (%d) are not a quorum of %d voters. Scale out again, then scale in by fewer members", spec.Replicas, voters)
}

// agreedList returns the names of the desired members by ID, and the member list on which they agree. Each desired member must be a healthy
// voter. A member that cannot be observed counts as unhealthy (safety rules 2 and 7).
func agreedList(c *model.Cluster, spec *ClusterSpec, target *v1alpha1.EtcdMember) (desired map[string]string, list []model.Listed, why *stall) {
	desired = map[string]string{}
	var first *model.Member
	for _, name := range spec.Members() {
		m := c.Member(name.Name)
		if m == nil {
			return nil, nil, newStall(reasonCantAsk, "member %s has no EtcdMember", name.Name)
		}
		if why := checkHealthyVoter(m, spec, target); why != nil {
			return nil, nil, why
		}
		first = cmp.Or(first, m)
		switch {
		case !memberchange.Equal(first.Live.Value.List, m.Live.Value.List):
			return nil, nil, newStall(reasonMembershipDiffers, "%s and %s report different member lists", first.Name, m.Name)
		case first.ClusterID.Value != m.ClusterID.Value:
			return nil, nil, newStall(reasonMembershipDiffers, "%s and %s are in different clusters", first.Name, m.Name)
		case desired[m.ID.Value] != "":
			return nil, nil, newStall(reasonMembershipDiffers, "%s and %s have the same ID", desired[m.ID.Value], m.Name)
		}
		desired[m.ID.Value] = m.Name
	}
	if first == nil {
		return nil, nil, newStall(reasonCantAsk, "the StatefulSet requests no members, so no member can be queried")
	}
	return desired, first.Live.Value.List, nil
}

// checkHealthyVoter returns a stall if a desired member is not a healthy voter or reports an alarm, and nil otherwise.
func checkHealthyVoter(m *model.Member, spec *ClusterSpec, target *v1alpha1.EtcdMember) *stall {
	l := m.Live.Value
	entry := slices.IndexFunc(l.List, func(e model.Listed) bool { return e.ID == m.ID.Value })
	health := memberchange.Member{
		Unknown: !m.Live.Known() || l.NotAsked || l.Denied, Answers: l.Err == "", Votes: !l.Learner, Serves: l.Serves,
		ListedAsVoter: entry >= 0 && !l.List[entry].Learner,
	}.Health()
	switch voters := memberchange.Voters(l.List); {
	case health == memberchange.NotAsked:
		return newStall(reasonCantAsk, "member %s cannot be queried: %s", m.Name, l.Err)
	case health == memberchange.NotAnswering:
		return newStall(reasonNotHealthy, "member %s does not respond: %s", m.Name, l.Err)
	case health == memberchange.Learner:
		return newStall(reasonNotHealthy, "member %s is a learner", m.Name)
	case health == memberchange.NotServing && !memberchange.QuorumWithout(spec.Replicas, voters):
		return noQuorum(spec, target, voters) // The lack of quorum is why the member does not serve.
	case health == memberchange.NotServing:
		return newStall(reasonNotHealthy, "member %s does not serve: %s", m.Name, l.ServeErr)
	case len(l.Alarms) > 0:
		return newStall(reasonNotHealthy, "member %s reports alarm %s", m.Name, l.Alarms[0].Type)
	case health == memberchange.Healthy:
		return nil
	case l.List == nil:
		return newStall(reasonMembershipDiffers, "member %s does not report the member list: %s", m.Name, l.ListErr)
	case entry < 0:
		return newStall(reasonMembershipDiffers, "the member list lacks a desired member")
	default:
		return newStall(reasonMembershipChanges, "member %s is a learner in the member list", m.Name)
	}
}

// entryOf returns the member list entry of a scaled-in member, or nil if there is none. Every other entry must belong to a desired or
// scaled-in member, because no member may join during a removal (safety rule 2).
func entryOf(list []model.Listed, desired map[string]string, target *v1alpha1.EtcdMember, surplus []v1alpha1.EtcdMember) (*model.Listed, *stall) {
	gone := make([]*model.Member, 0, len(surplus))
	for _, m := range surplus {
		member := &model.Member{Name: m.Name, Pod: m.Spec.PodName}
		if m.Status.ID != "" {
			member.ID = model.Fact[string]{Value: string(m.Status.ID), Source: model.SourceAgent}
		}
		gone = append(gone, member)
	}
	var found *model.Listed
	for i := range list {
		e := &list[i]
		if desired[e.ID] != "" {
			continue
		}
		match := model.MatchEntry(*e, gone)
		switch {
		case !match.Found():
			return nil, newStall(reasonMembershipChanges, "the member list has %s (%s), which the StatefulSet has never requested", displayName(*e), e.ID)
		case gone[match.Member].Name != target.Name:
		case found != nil:
			return nil, newStall(reasonMembershipDiffers, "the member list has two entries for this member, %s and %s. Remove the wrong entry with etcdctl member remove", found.ID, e.ID)
		default:
			found = e
		}
	}
	return found, nil
}

func displayName(e model.Listed) string {
	return cmp.Or(e.Name, "a member that was never started")
}
