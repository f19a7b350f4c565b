package quorum

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/remedy"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A wrong "quorum is lost" can lead a user to restore a cluster that still serves, and a wrong "held" hides an outage. This file therefore
// counts unknown members both ways, and leaves the quorum unknown if the result depends on them.

// Count says why the quorum of one cluster is in its state. The numbers are in state.Cluster.Quorum.
type Count struct {
	*facts.Facts
	state     *tally.Cluster
	diagnoser *diagnosis.Diagnoser
	advisor   *remedy.Advisor
	found     finding.List
	// unknownMembers has the names of the members whose vote is unknown.
	unknownMembers []string

	// IsNew is true if the cluster has never formed.
	IsNew bool
	// IsStarting is true if all members are starting, and none has failed.
	IsStarting bool
	// Electing is the number of voters that respond and have no leader, if these voters are enough to elect one. Otherwise it is 0.
	Electing int
	// UnknownReason says why quorum is unknown, if "may be lost" would mislead. Otherwise it is zero.
	UnknownReason finding.Finding
	// ScaledDown is the finding about a StatefulSet that was scaled down below its quorum. It is nil for other clusters.
	ScaledDown *finding.Finding
	// IsUnexplained is true if the only advice is to find out whether the unknown members serve.
	// askUnknown sets this field, so the value is final only after Explain.
	IsUnexplained bool
}

// Decide counts the votes, and records the quorum in s.
func Decide(s *tally.Cluster, dg *diagnosis.Diagnoser, adv *remedy.Advisor) Count {
	qc := Count{Facts: dg.Facts, state: s, diagnoser: dg, advisor: adv, found: finding.NewList(adv.Filter)}
	qc.countVotes()
	qc.detectNeverFormed()
	qc.detectUnknownReason()
	qc.detectScaleDown()
	return qc
}

// countVotes counts the voters, and the healthy ones among them.
func (qc *Count) countVotes() {
	qc.countLostMembers()
	if qc.state.IsMemberListKnown {
		qc.countByList()
	} else {
		qc.countWithoutList()
		qc.recountWithoutLaggingStatuses()
	}
	// No member serves during an election, but enough responding voters can end the election at any moment.
	if n := qc.state.CountLeaderless(qc.Now); qc.state.Quorum.State == tally.QuorumIsLost && n > 0 && n >= qc.state.Quorum.Needed {
		qc.state.Quorum.State, qc.Electing = tally.QuorumIsUnknown, n
	}
	// If this etcd stores the Kubernetes cluster's own objects, a renewed node Lease is a committed write, which proves a quorum.
	if q := &qc.state.Quorum; q.State == tally.QuorumIsUnknown && q.Healthy+q.Unknown >= q.Needed && qc.HasStoredNodeLease() {
		q.State = tally.QuorumHeld
	}
	if qc.IsFromEtcdFiles() && qc.state.Quorum.Healthy > 0 {
		qc.state.Quorum.State = tally.QuorumHeld // One serving member proves the quorum, even without the member list.
	}
	if qc.state.IsSplit {
		// Voters of different clusters do not add up to a quorum.
		qc.state.Quorum.State = tally.QuorumIsUnknown
	}
}

// countWithoutList counts voters if no member has reported the member list. The number of voters is then between the
// members that have started and all members but the learners.
func (qc *Count) countWithoutList() {
	q := &qc.state.Quorum
	// surely is the lower bound, and q.Voters is the upper bound. Quorum is lost only if even the smallest cluster would lack votes.
	surely := 0
	for i := range qc.state.Members {
		m := &qc.state.Members[i]
		if m.Vote == tally.VoteNone {
			continue
		}
		q.Voters++
		if m.SourceCluster {
			// While etcd-druid removes the source cluster's members, this member may already be gone.
			if !qc.IsScaling(model.BootstrapMembersRemoval) {
				surely++
			}
			continue
		}
		// A member that is not desired and does not serve may have been removed from the member list.
		if m.Vote == tally.VoteUp || (qc.hasBeenVoter(*m.Member) && !m.IsSurplus) {
			surely++
		}
		switch m.Vote {
		case tally.VoteUp:
			q.Healthy++
		case tally.VoteDown, tally.VoteNone:
		case tally.VoteUnknown:
			q.Unknown++
			qc.unknownMembers = append(qc.unknownMembers, m.Name)
		}
	}
	q.Needed = model.Quorum(q.Voters)
	least := model.Quorum(surely)
	if n := qc.CountSourceMembers(); n > 0 {
		qc.decideWithSourceCluster(n, least)
		return
	}
	switch {
	case q.Voters > 0 && q.Healthy >= q.Needed:
		q.State = tally.QuorumHeld
	case q.Unknown == 0 && q.Healthy > 0 && q.Healthy >= least:
		// All possible voters are known, and one has responded to a linearizable read, which needs a quorum.
		q.State = tally.QuorumHeld
		// The healthy members are too few for the upper bound, so the report shows the lower bound, which agrees with a held quorum.
		q.Voters, q.Needed = surely, least
	case q.Healthy+q.Unknown < least && !qc.state.MayHaveMoreVoters:
		q.State = tally.QuorumIsLost
	default:
		q.State = tally.QuorumIsUnknown
	}
}

// recountWithoutLaggingStatuses counts again if quorum seems lost although a member serves, which means that some status is outdated. A member with a
// ready pod may have returned, or been promoted, since its status was published.
func (qc *Count) recountWithoutLaggingStatuses() {
	if q := qc.state.Quorum; q.State != tally.QuorumIsLost || q.Healthy == 0 {
		return
	}
	for i := range qc.state.Members {
		m := &qc.state.Members[i]
		restsOnStatus := m.Published.Known() && m.Basis == m.Published.Source
		// If the failure began after the pod became ready, the pod's readiness is what lags.
		mayBeBack := m.Vote == tally.VoteDown && !m.Ready.Value.Since.After(m.PodState.Value.ReadySince)
		if restsOnStatus && m.PodState.Value.Etcd.Ready && (mayBeBack || m.Vote == tally.VoteNone) {
			m.Vote = tally.VoteUnknown
		}
	}
	qc.state.Quorum, qc.unknownMembers = tally.Quorum{}, nil
	qc.countWithoutList()
}

// countByList counts the voters in the member list.
func (qc *Count) countByList() {
	q := &qc.state.Quorum
	for _, m := range qc.state.Members {
		if !m.IsListed || m.Vote == tally.VoteNone {
			continue
		}
		q.Voters++
		if m.SourceCluster {
			continue
		}
		switch m.Vote {
		case tally.VoteUp:
			q.Healthy++
		case tally.VoteDown, tally.VoteNone:
		case tally.VoteUnknown:
			q.Unknown++
			qc.unknownMembers = append(qc.unknownMembers, m.Name)
		}
	}
	q.Needed = model.Quorum(q.Voters)
	if n := qc.CountSourceMembers(); n > 0 {
		qc.decideWithSourceCluster(n, q.Needed)
		return
	}
	switch {
	case q.Healthy >= q.Needed, q.Healthy > 0 && qc.MemberList() != nil:
		// One linearizable read proves a quorum, even if the other members cannot be reached from here. With a list that
		// was saved beside the objects, no member was read.
		q.State = tally.QuorumHeld
	case q.Healthy == 0 && q.Unknown < q.Needed:
		q.State = tally.QuorumIsLost
	default:
		q.State = tally.QuorumIsUnknown
	}
}

// hasBeenVoter reports whether a member has certainly been a voter. The state Initializing counts, because a restarted voter first
// validates its data.
func (qc *Count) hasBeenVoter(m model.Member) bool {
	state := v1alpha1.MemberState(m.State.Or(""))
	statePublished := m.HasEtcdMember && !facts.IsObserverBlind(m) && !facts.IsAwaitingObserver(m)
	switch {
	case qc.IsFromEtcdFiles():
		return true
	case state == v1alpha1.StateStarted, state == v1alpha1.StateInitializing, m.LeaseRole.Known():
		return true // A published status or etcd-druid's sidecar shows that the member has joined.
	case qc.isLostVoter(m), slices.Contains(qc.Cluster.Operator.Voters, m.Name):
		return true
	case statePublished || qc.Cluster.Key.Kind == model.KindEtcd:
		// A status or a Lease would show that the member had joined, so the weaker signs below do not count.
		return false
	}
	// The pod was ready once, which needed a read from a quorum.
	p := m.PodState.Value
	if p.ReadsWhenReady && facts.HasBeenReady(p) {
		return true
	}
	// The PVCs of a bootstrap are created together.
	// A PVC that is as old as a long-running cluster therefore belongs to a founding member, which was a voter from the start.
	c, began := m.Claim.Value, qc.CreationTime()
	awaitsPod := m.NoPod || p.Phase == "Pending"
	return awaitsPod && c.Phase == "Bound" && qc.DataSince(c).Sub(began) < facts.ReplacedClaimGap && qc.Now.Sub(qc.DataSince(c)) > facts.ReplacedClaimGap
}

// decideWithSourceCluster decides the quorum of a cluster that has joined a source cluster. The source cluster's members vote, but cannot
// be evaluated from here. A serving member still proves a quorum of all voters.
func (qc *Count) decideWithSourceCluster(sources, least int) {
	q := &qc.state.Quorum
	own := q.Voters - sources
	switch {
	case q.Healthy > 0 && (q.Unknown == 0 || qc.state.IsMemberListKnown || q.Healthy >= model.Quorum(own)):
		// Without the member list, a status can lag behind. A healthy minority beside unknown members is then not enough.
		q.State = tally.QuorumHeld
	case q.Healthy+q.Unknown+sources < least && !qc.state.MayHaveMoreVoters:
		q.State = tally.QuorumIsLost
	default:
		q.State = tally.QuorumIsUnknown
	}
}

// countLostMembers counts the members without data as down, if they leave no quorum. Such a member may run, but it cannot bring the cluster back.
func (qc *Count) countLostMembers() {
	if !qc.HasWorkload() || !qc.diagnoser.IsQuorumDataLost() {
		return
	}
	for i := range qc.state.Members {
		if m := &qc.state.Members[i]; m.Vote == tally.VoteUnknown && qc.diagnoser.HasNoData(*m.Member) {
			m.Vote = tally.VoteDown
		}
	}
}

// isLostVoter reports whether a member without data is certainly still in the member list. A preStop hook may have removed it.
func (qc *Count) isLostVoter(m model.Member) bool {
	if qc.HasMember(func(o model.Member) bool { return o.PodState.Value.Etcd.LeavesOnStop }) {
		return false
	}
	if !m.PodState.Known() && !m.Claim.Known() {
		// There is no object to diagnose. Under OrderedReady, a deleted pod and its PVC are not recreated while an earlier pod is unready.
		// Only the flags of the other pods then show that the member was a voter.
		return qc.diagnoser.HasServedWith(m.Name) && qc.diagnoser.IsQuorumDataLost()
	}
	return qc.diagnoser.HasNoData(m) && qc.diagnoser.WasMember(m)
}
