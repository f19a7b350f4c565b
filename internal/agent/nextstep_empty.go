package agent

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/agent/volumerecord"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/memberchange"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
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
	if f := s.record.Bootstrap; f != nil && s.canBootstrap() {
		// Continue a bootstrap that was interrupted before etcd wrote a log.
		if s.permitUsed == f.Permit && (!confirmed || s.isListedAsUnstarted()) {
			return step{do: doBootstrap, permit: f.Permit, members: f.InitialCluster}
		}
		if s.api == apiUnreachable && !confirmed {
			return noPermit("the bootstrap was interrupted, and the API server can't be reached to verify its permit")
		}
	}
	if confirmed {
		return join(s)
	}
	p := s.permit
	if p != nil && p.Permit == s.invalidPermit {
		return noPermit("%s", s.whyPermitInvalid)
	}
	switch {
	case s.api == apiUnreachable:
		return noPermit("the data directory is empty, and the API server can't be reached to read the bootstrap permit")
	case s.api == apiNone:
		return noPermit("the data directory is empty, and this pod has no EtcdMember. Create one with: %s", adoptCommand(s.namespace))
	case p == nil:
		return noPermit("the data directory is empty, and spec.bootstrap has no permit to bootstrap a cluster. The member cannot join a cluster, because %s", s.whyNoCluster())
	case s.permitUsed == p.Permit || (s.permitUsed != "" && s.clusterID != ""):
		return noPermit("the data directory is empty, and permit %s has been used, so a second cluster is never bootstrapped. The member cannot rejoin, because %s",
			s.permitUsed, s.whyNoCluster())
	case !s.canBootstrap():
		return noPermit("the data directory is empty, and the member was in cluster %s, so a second cluster is never bootstrapped. The member cannot rejoin, because %s",
			s.knownCluster(), s.whyNoCluster())
	case !slices.Contains(p.InitialCluster, s.name):
		return noPermit("spec.bootstrap names %s, but this member is %s", strings.Join(p.InitialCluster, ", "), s.name)
	}
	return step{do: doUsePermit, permit: p.Permit, members: p.InitialCluster}
}

// canBootstrap reports whether the member has never been in a cluster, according to both the volume and the API.
func (s *startupState) canBootstrap() bool { return s.knownCluster() == "" }

func (s *startupState) knownCluster() v1alpha1.EtcdID {
	if m := s.record.Marker; m != nil && m.ClusterID != "" {
		return m.ClusterID
	}
	return s.clusterID
}

// whyNotEmpty explains why another initial member may have data, based on the status that the member published after getting the permit. It
// returns an empty string if the member has no data. m is nil if the EtcdMember does not exist.
//
// A cluster that never published a status may have lost some volumes. The empty members must not start a second cluster beside the
// remaining members.
func whyNotEmpty(name string, permit v1alpha1.UID, m *v1alpha1.EtcdMember) string {
	switch {
	case m == nil:
		return "EtcdMember " + name + " is gone: the permit needs all initial members"
	case m.Status.BootstrapPermitUsed == permit:
		return "" // The member had no data when the permit was used.
	case len(m.Status.Transitions) == 0 || m.Spec.Bootstrap == nil || m.Spec.Bootstrap.Permit != permit || m.Status.ObservedGeneration < m.Generation:
		return "waiting until " + name + " reports that it has no data. The pod of that member must be running"
	case m.Status.ClusterID != "" || !hasAlwaysBeenEmpty(m.Status.Transitions):
		return fmt.Sprintf("%s may have data of a cluster, and a second cluster is never bootstrapped. That member is %s: %s",
			name, history(m.Status.Transitions).Last(), readyMessage(m))
	default:
		return ""
	}
}

// hasAlwaysBeenEmpty reports whether a member has only ever been in state New, and is there for lack of data. A member that was in any other state
// has had data, even if the data is gone.
func hasAlwaysBeenEmpty(h history) bool {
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

// whyNoCluster explains why there is no cluster to join.
func (s *startupState) whyNoCluster() string {
	if s.cluster == nil || len(s.cluster.asked) == 0 {
		return "no other member is known"
	}
	return s.cluster.whyUnconfirmed
}

// isListedAsUnstarted reports whether this member is listed as a voter that has never started, which means a late initial member. The ID must
// be the one derived from the permit. A different ID means that the others bootstrapped with another token, and this member would start a
// separate cluster.
func (s *startupState) isListedAsUnstarted() bool {
	return slices.ContainsFunc(s.cluster.members, func(m etcd.Member) bool {
		return isUnstarted(m) && !m.Learner && m.ID == s.initialID && sameURLs(m.PeerURLs, s.peerURLs)
	})
}

// isUnstarted reports whether the member has never started. A member publishes client URLs at the first start. The name is no evidence,
// because an initial member has a name earlier.
func isUnstarted(m etcd.Member) bool { return len(m.ClientURLs) == 0 }

// join decides for an empty member whose cluster has a leader.
func join(s *startupState) step {
	pending := step{at: lifecycle.Pending, reason: v1alpha1.ReasonWaitingToJoinAsLearner}
	if known := s.knownCluster(); known != "" && known != volumerecord.IDOf(s.cluster.clusterID) {
		gone := "EtcdMember, and create the EtcdMember again. The EtcdMember owns no other objects"
		if m := s.record.Marker; m != nil && m.ClusterID != "" {
			gone = "PVC, pod and " + gone // The volume's marker also records the cluster ID.
		}
		return step{do: doWait, at: lifecycle.New, reason: v1alpha1.ReasonVolumeMismatch,
			message: fmt.Sprintf("this member was in cluster %s, but the members that respond belong to cluster %s. A member does not join another cluster. "+
				"Only if the new cluster replaces the old one, for example after a restore, delete this member's %s", known, s.cluster.clusterID, gone)}
	}
	p := s.permit
	usable := p != nil && p.Permit != s.invalidPermit && s.permitUsed != p.Permit
	if usable && s.canBootstrap() && s.isListedAsUnstarted() && slices.Contains(p.InitialCluster, s.name) {
		return step{do: doUsePermit, permit: p.Permit, members: p.InitialCluster}
	}
	if id := s.record.Joining; id != "" {
		for _, m := range s.cluster.members {
			// Only a learner may start empty. A voter has received the leader's log, and that copy is gone.
			if volumerecord.IDOf(m.ID) == id && isUnstarted(m) && m.Learner {
				pending.do = doStart
				return pending
			}
		}
		pending.do = doForgetJoining
		return pending
	}
	if need := model.CopyRoom(s.cluster.dbSize); s.available >= 0 && s.available < need {
		pending.message = fmt.Sprintf("the data volume has %s left, and a copy of the cluster's data needs %s. "+
			"Expand the volume, or remove data that is kept aside there as docs/reference/member-start.md describes", quantity(s.available), quantity(need))
		return pending
	}
	switch obstacle, i := memberchange.CheckAdd(listed(s.cluster.members), s.name, s.peerURLs); obstacle {
	case memberchange.OldEntry:
		pending.do, pending.id = doRemove, s.cluster.members[i].ID
		pending.message = fmt.Sprintf("member %s is this member's old entry, from before the data was lost", pending.id)
	case memberchange.OtherLearner:
		m := s.cluster.members[i]
		name := m.Name
		if isUnstarted(m) {
			name = "not started yet, at " + strings.Join(m.PeerURLs, " and ")
		}
		pending.message = fmt.Sprintf("waiting until %s (%s) is promoted, because only one learner at a time can join. "+
			"If that learner is permanently gone, remove it with: %s",
			m.ID, name, advice.Etcdctl("member remove", fmt.Sprint(m.ID)))
	case memberchange.NoObstacle:
		pending.do = doAdd
	}
	return pending
}

// listed converts a member list for package membership.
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
