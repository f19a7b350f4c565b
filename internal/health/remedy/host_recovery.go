package remedy

import (
	"cmp"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/manual"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// This file chooses the procedure for members on hosts that have lost quorum, or have split into several clusters.

// HostRecovery advises members on hosts that have lost quorum or have split.
type HostRecovery struct {
	*facts.Facts
	diagnoser  *diagnosis.Diagnoser
	hosts      *Hosts
	membership *Membership
}

// restoreHost returns the procedure for the only known member, whose data is unusable.
func (hr *HostRecovery) restoreHost(m model.Member) advice.Steps {
	const others = "find out whether other members serve ('etcdctl endpoint health', on their machines)"
	c := hr.hosts.DescribeHosts()
	steps := c.Restore(hr.hosts.DescribeHost(m))
	first := "no other member has the data. Do not delete anything. Restore a snapshot. "
	switch {
	case len(m.PodState.Value.PeerNames()) > 1 || hr.diagnoser.Diagnose(m).Name != diagnosis.DataDamaged:
		// The input may show only one machine of a larger cluster. Peers in the flags suggest that. So does any cause other than damaged
		// files, such as a removed member or a cluster ID mismatch, because those errors involve other members. If the other members still
		// serve, a restore would create a second cluster, while a rejoin loses nothing.
		return advice.Lead("keep the member's data, and "+others+". If no other member serves, see 'explain QuorumLost'. ",
			advice.Lead("Only if the other members serve, ", hr.membership.rejoinHost(m)).Later())
	case (hr.Offline || m.PodState.Source == model.SourceLog) && !m.PodState.Value.Alone:
		first = "do not delete anything. The first member's flags never name members that joined later, so restore a snapshot only if you know that there " +
			"are no other members. "
		steps = slices.Insert(steps, 0, c.AskOthers(". If any other member exists and is not permanently lost, STOP after this step, because the next steps "+
			"would create a second cluster"))
	}
	return advice.Lead(first+inOrder, steps)
}

// askOthers returns the advice to query the other members before anything is restored. It returns nil unless etcd files say nothing about
// some member.
func (hr *HostRecovery) askOthers() advice.Steps {
	unseen := func(m model.Member) bool { return !m.PodState.Known() && (!m.Live.Known() || m.Live.Value.NotAsked) }
	if !hr.IsFromEtcdFiles() || !hr.HasMember(unseen) {
		return nil
	}
	return advice.Lead("keep the member's data. Do not restore anything, because the cluster has other members, which may still serve requests", advice.Steps{hr.hosts.DescribeHosts().AskOthers(", which gives the next steps")})
}

// RegainQuorum returns the advice for members on hosts that have lost quorum.
func (hr *HostRecovery) RegainQuorum() advice.Steps {
	members, repairs := hr.Cluster.Members, hr.hosts.DescribeHosts()
	sound := slices.DeleteFunc(slices.Clone(members), hr.diagnoser.IsDataGone)
	switch {
	case len(members) == 1 && len(sound) == 0:
		return hr.restoreHost(members[0])
	case len(sound) == 0:
		return advice.Lead("no member has intact data. Do not delete anything. Restore a snapshot. "+inOrder, repairs.Restore(hr.hosts.DescribeHost(members[0])))
	case len(members) == 1 && !hr.mayLackPeers(members[0]):
		// A single member with intact data waits for no other member, so forcing a new cluster would not help.
		return advice.Do("keep the member's data, and follow the findings below to make the member serve again")
	}
	first, next := "bring the other members back with their own data, which loses nothing. ", "Only if too many members are permanently lost, force a new cluster from "
	if len(sound) < model.Quorum(len(members)) {
		first = "too few members have readable data for a quorum. A failed disk or mount can come back, so first check the failed members' machines. "
		next = "Only if their data is permanently lost, force a new cluster from "
	}
	// A new cluster is forced only after the user has failed to bring the stopped members back, so the candidates are the members that still
	// run. A stopped member can have newer data, but its machine may be lost, and its index cannot be queried. Such a member is named only
	// if no other member has data.
	left := slices.DeleteFunc(slices.Clone(sound), func(m model.Member) bool { return !hr.CanRespond(m) && len(sound) > 1 })
	from, name := manual.Member{}, "the remaining member (if several remain, choose the member whose log shows the highest raft term and index)"
	// RaftIndex is the committed index. Committed entries are the same on all members, and --force-new-cluster drops all later entries, so
	// the highest index keeps the most writes, whatever the term. If an index is unknown, the user must choose.
	ranked := len(left) == 1 || !slices.ContainsFunc(left, func(m model.Member) bool { return !m.RaftIndex.Known() })
	if len(left) > 0 && ranked {
		newest := slices.MaxFunc(left, func(a, b model.Member) int { return cmp.Compare(a.RaftIndex.Value, b.RaftIndex.Value) })
		from, name = hr.hosts.DescribeHost(newest), newest.Name
	}
	next += name + ". Writes that have not reached that member are lost. etcd also drops the last writes that the member has not recorded as committed. " +
		"The rescue command finds those writes in a copy of the data that you make beforehand. " + inOrder
	if hr.Distribution() == nil {
		next += ". With k3s or RKE2, use 'server --cluster-reset' in place of etcd's flag"
	}
	return advice.Lead(first, advice.Lead(next, repairs.Force(from)).Later())
}

// mayLackPeers reports whether the only member that is known may wait for others.
func (hr *HostRecovery) mayLackPeers(m model.Member) bool {
	if list := hr.MemberList(); list != nil {
		return len(list) > 1
	}
	return !m.PodState.Known() || hr.diagnoser.IsMissingPeers(m) || hr.diagnoser.Diagnose(m).Name == diagnosis.PeersUnreachable
}

// ReuniteHosts returns the procedure for machines that serve as several clusters.
func (hr *HostRecovery) ReuniteHosts() advice.Steps {
	c := hr.hosts.DescribeHosts()
	// The user chooses one of the snapshots that SaveEach saves. Chosen omits the step of Restore that creates a snapshot from a member's files.
	c.Chosen = true
	steps := append(c.SaveEach(), c.Restore(manual.Member{})...)
	return advice.Lead("do not delete anything until you know which cluster has the real data. "+
		"Save the data of every cluster, choose one cluster, and join the other members to that cluster. "+inOrder, steps)
}
