package membership

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/remedy"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Members that each look healthy can still be too few, or belong to different clusters. This file has the entry points of the comparisons
// that find such problems, in the order in which the pipeline calls them.

// Comparer compares the members of one cluster. Each exported method returns the findings that it has made.
type Comparer struct {
	*facts.Facts
	state     *tally.Cluster
	diagnoser *diagnosis.Diagnoser
	advisor   *remedy.Advisor
	found     finding.List
	// isOneMachine is true if all peer URLs are loopback addresses, as in a cluster for development.
	isOneMachine bool
	// hasClones is true if several single-member clusters have the same member ID.
	hasClones bool
	// hasSeveralClusters is true if the members belong to more than one cluster, so that there is no single leader.
	hasSeveralClusters bool
}

// NewComparer returns a Comparer that records its conclusions in s.
func NewComparer(s *tally.Cluster, dg *diagnosis.Diagnoser, adv *remedy.Advisor) Comparer {
	return Comparer{Facts: dg.Facts, state: s, diagnoser: dg, advisor: adv, found: finding.NewList(adv.Filter)}
}

// CompleteMembers compares the members with the desired members and with etcd's member list. Afterwards, every member has a row.
func (cp *Comparer) CompleteMembers() []finding.Finding {
	cp.compareReplicas()
	cp.compareMemberList()
	cp.compareVoters()
	return cp.found.Take()
}

// CompareIdentities checks that the members form one cluster, and finds the leader.
func (cp *Comparer) CompareIdentities() []finding.Finding {
	cp.compareIDs()
	cp.reportSecondCluster()
	cp.findLeader()
	return cp.found.Take()
}

// InferMembership reports what logs, nodes and flags suggest about the member list: members without pods, or pods that form no cluster.
func (cp *Comparer) InferMembership() []finding.Finding {
	// The logs name the missing members, so the weaker guesses from nodes and flags are not needed.
	if cp.reportGonePeers() {
		return cp.found.Take()
	}
	switch cp.Cluster.Unmanaged {
	case model.NotInPods:
		cp.found.Add(finding.MemberNotAsked, finding.Notice, "", cp.Cluster.Outside.Sign+": only the nodes were checked", cp.askOutside())
	case model.StaticPods:
		cp.reportControlPlaneGaps()
	case model.OwnPods, model.ByEndpoints:
	}
	cp.reportIndependentMembers()
	return cp.found.Take()
}
