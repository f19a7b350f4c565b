package agent

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/membership"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// empty decides for a member that has no data.
func empty(s *startupState) step {
	noPermit := func(format string, args ...any) step {
		return step{do: doWait, at: lifecycle.New, reason: v1alpha1.ReasonNoPermit, message: fmt.Sprintf(format, args...)}
	}
	if s.cluster == nil && !s.alone {
		return step{do: doFindCluster}
	}
	confirmed := s.cluster != nil && s.cluster.confirmed
	if f := s.record.Bootstrap; f != nil && s.mayBootstrap() {
		// The bootstrap was interrupted before etcd wrote a log: it continues.
		if s.permitUsed == f.Permit && (!confirmed || s.listedUnstarted()) {
			return step{do: doBootstrap, permit: f.Permit, members: f.InitialCluster}
		}
		if s.api == apiAway && !confirmed {
			return noPermit("the bootstrap was interrupted, and the API server can't be reached to verify its permit")
		}
	}
	if confirmed {
		return join(s)
	}
	p := s.permit
	if p != nil && p.Permit == s.void {
		return noPermit("%s", s.whyVoid)
	}
	switch {
	case s.api == apiAway:
		return noPermit("the data directory is empty, and the API server can't be reached to read the bootstrap permit")
	case s.api == apiNone:
		return noPermit("the data directory is empty, and this pod has no EtcdMember: create it with: %s", adoptCommand(s.namespace))
	case p == nil:
		return noPermit("the data directory is empty, and spec.bootstrap has no permit to bootstrap a cluster; %s", s.noCluster())
	case s.permitUsed == p.Permit || (s.permitUsed != "" && s.clusterID != ""):
		return noPermit("the data directory is empty, and permit %s has been used: a second cluster is never bootstrapped; %s", s.permitUsed, s.noCluster())
	case !s.mayBootstrap():
		return noPermit("the data directory is empty, and the member was in cluster %s: a second cluster is never bootstrapped; %s", s.knownCluster(), s.noCluster())
	case !slices.Contains(p.InitialCluster, s.name):
		return noPermit("spec.bootstrap names %s, but this member is %s", strings.Join(p.InitialCluster, ", "), s.name)
	}
	return step{do: doUsePermit, permit: p.Permit, members: p.InitialCluster}
}

// mayBootstrap says whether the member has never been in a cluster, by the volume and by the API.
func (s *startupState) mayBootstrap() bool { return s.knownCluster() == "" }

func (s *startupState) knownCluster() v1alpha1.EtcdID {
	if m := s.record.Marker; m != nil && m.ClusterID != "" {
		return m.ClusterID
	}
	return s.clusterID
}

// notEmpty says why another initial member may have data, by what it has published since it got the permit. Empty: it has none. A cluster that
// was never published may have lost some of its volumes: members without data must not start a second cluster beside the rest of it. m is nil
// if there is no such EtcdMember.
func notEmpty(name string, permit v1alpha1.UID, m *v1alpha1.EtcdMember) string {
	switch {
	case m == nil:
		return "EtcdMember " + name + " is gone: the permit needs all initial members"
	case m.Status.BootstrapPermitUsed == permit:
		return "" // It had none then.
	case len(m.Status.Transitions) == 0 || m.Spec.Bootstrap == nil || m.Spec.Bootstrap.Permit != permit || m.Status.ObservedGeneration < m.Generation:
		return "waiting until " + name + " reports that it has no data: its pod must run"
	case m.Status.ClusterID != "" || !saysEmpty(m.Status.Transitions):
		return fmt.Sprintf("%s may have data of a cluster, and a second one is never bootstrapped beside it; it is %s: %s", name, history(m.Status.Transitions).Last(), readyMessage(m))
	default:
		return ""
	}
}

// saysEmpty says whether a member has only ever been New, and for lack of data. A member that was in another state has had data, even if that is
// gone.
func saysEmpty(h history) bool {
	if slices.ContainsFunc(h, func(t v1alpha1.Transition) bool { return t.State != v1alpha1.StateNew }) {
		return false
	}
	return len(h) > 0 && (h[len(h)-1].Reason == v1alpha1.ReasonNoPermit || h[len(h)-1].Reason == v1alpha1.ReasonClusterScaledUp)
}

func readyMessage(m *v1alpha1.EtcdMember) string {
	if c := meta.FindStatusCondition(m.Status.Conditions, v1alpha1.ConditionReady); c != nil {
		return c.Message
	}
	return "no reason is published"
}

// noCluster is why there is no cluster to join.
func (s *startupState) noCluster() string {
	if s.cluster == nil || len(s.cluster.asked) == 0 {
		return "no other member is known"
	}
	return s.cluster.whyUnconfirmed
}

// listedUnstarted says whether the membership has this member as a voter that has never started: an initial member that is late. The ID must be
// that of the permit: with another one the others have bootstrapped with another token, and this member would start a cluster of its own.
func (s *startupState) listedUnstarted() bool {
	return slices.ContainsFunc(s.cluster.members, func(m etcd.Member) bool {
		return unstarted(m) && !m.Learner && m.ID == s.initialID && sameURLs(m.PeerURLs, s.peerURLs)
	})
}

// unstarted says whether the member has never started: only then it publishes its client URLs. An initial member has its name before that.
func unstarted(m etcd.Member) bool { return len(m.ClientURLs) == 0 }

// join decides for an empty member whose cluster has a leader.
func join(s *startupState) step {
	pending := step{at: lifecycle.Pending, reason: v1alpha1.ReasonWaitingToJoinAsLearner}
	if known := s.knownCluster(); known != "" && known != idOf(s.cluster.clusterID) {
		gone := "its EtcdMember, which owns nothing, and create it again"
		if m := s.record.Marker; m != nil && m.ClusterID != "" {
			gone = "its claim, its pod, and " + gone // The volume's marker has the cluster, too.
		}
		return step{do: doWait, at: lifecycle.New, reason: v1alpha1.ReasonVolumeMismatch,
			message: fmt.Sprintf("this member was in cluster %s, but the members that answer belong to cluster %s: it does not join another cluster; if that one replaces the old one, for example after a restore: delete %s", known, s.cluster.clusterID, gone)}
	}
	p := s.permit
	usable := p != nil && p.Permit != s.void && s.permitUsed != p.Permit
	if usable && s.mayBootstrap() && s.listedUnstarted() && slices.Contains(p.InitialCluster, s.name) {
		return step{do: doUsePermit, permit: p.Permit, members: p.InitialCluster}
	}
	if id := s.record.Joining; id != "" {
		for _, m := range s.cluster.members {
			// A voter has had the leader's log, which is gone.
			if idOf(m.ID) == id && unstarted(m) && m.Learner {
				pending.do = doStart
				return pending
			}
		}
		pending.do = doForgetJoining
		return pending
	}
	if need := model.CopyRoom(s.cluster.dbSize); s.available >= 0 && s.available < need {
		pending.message = fmt.Sprintf("the data volume has %s left, and a copy of the cluster's data needs %s: remove data that is kept aside on it, see docs/look-up/member-start.md, or grow it", quantity(s.available), quantity(need))
		return pending
	}
	switch obstacle, i := membership.CheckAdd(listed(s.cluster.members), s.name, s.peerURLs); obstacle {
	case membership.OldEntry:
		pending.do, pending.id = doRemove, s.cluster.members[i].ID
		pending.message = fmt.Sprintf("member %s is this member from before it lost its data", pending.id)
	case membership.OtherLearner:
		m := s.cluster.members[i]
		name := m.Name
		if unstarted(m) {
			name = "not started yet, at " + strings.Join(m.PeerURLs, " and ")
		}
		pending.message = fmt.Sprintf("one learner at a time: waiting until %s (%s) is promoted; if it is gone for good, remove it: %s",
			m.ID, name, advice.Etcdctl("member remove", fmt.Sprint(m.ID)))
	case membership.NoObstacle:
		pending.do = doAdd
	}
	return pending
}

// listed is a member list as the rules of the membership take it.
func listed(members []etcd.Member) []model.Listed {
	list := make([]model.Listed, len(members))
	for i, m := range members {
		list[i] = model.Listed{ID: m.ID.String(), Name: m.Name, PeerURLs: m.PeerURLs, ClientURLs: m.ClientURLs, Learner: m.Learner}
	}
	return list
}

func sameURLs(a, b []string) bool {
	return slices.Equal(slices.Sorted(slices.Values(a)), slices.Sorted(slices.Values(b)))
}

func overlap(a, b []string) bool {
	return slices.ContainsFunc(a, func(u string) bool { return slices.Contains(b, u) })
}
