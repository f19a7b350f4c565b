package membership

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/remedy"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Roles are observed at different times, so after an election no member or several members may appear to lead. This file chooses the leader
// that the report shows, without mistaking outdated roles for an outage.

// leadSeparately reports whether two leaders are too many for one cluster: they are not connected, they have published one term, or both have led for longer than an
// outdated role can last.
func (cp *Comparer) leadSeparately(a, b *tally.Member) bool {
	// Metrics show neither a term nor a cluster ID, but the members of one cluster are connected.
	if a.Live.Value.OverHTTP && b.Live.Value.OverHTTP {
		return !slices.Contains(a.Live.Value.ActivePeers, b.ID.Value)
	}
	isLasting := true
	for _, m := range []*tally.Member{a, b} {
		isPublished := m.Basis == model.SourceObserver || m.Basis == model.SourceAgent
		n := len(m.Transitions)
		wasElected := n > 0 && m.Transitions[n-1].SubState == string(tally.RoleLeader)
		if !isPublished || cp.FreshnessUnknown || m.Ready.Value.Status != "True" || !wasElected {
			return false
		}
		isLasting = isLasting && cp.Now.Sub(m.Transitions[n-1].Time) > 2*facts.StaleAfter+facts.ObserverRefresh+m.SamplingInterval
	}
	return isLasting || (a.RaftTerm.Known() && a.RaftTerm.Value == b.RaftTerm.Value && a.ClusterID.Value == b.ClusterID.Value)
}

// findLeader records the leader, and reports if there is none or more than one. A former leader that is cut off still claims the role, so
// the higher term wins, and then the newer Lease.
func (cp *Comparer) findLeader() {
	var leaders []*tally.Member
	for i := range cp.state.Members {
		if m := &cp.state.Members[i]; m.Role == tally.RoleLeader && m.Vote == tally.VoteUp {
			leaders = append(leaders, m)
		}
	}
	compare := func(a, b *tally.Member) int {
		return cmp.Or(cmp.Compare(b.RaftTerm.Or(0), a.RaftTerm.Or(0)), b.Lease.Value.Compare(a.Lease.Value))
	}
	slices.SortStableFunc(leaders, compare)
	// Each clone leads its own cluster, which ClusterSplit reports. Logs and saved output need not include the leader.
	if cp.hasClones || (cp.IsFromEtcdFiles() && len(leaders) == 0) {
		return
	}
	if cp.hasSeveralClusters {
		defer func() { cp.state.Leader = "" }() // Each cluster can have a leader.
	}
	switch len(leaders) {
	case 0:
		// The leader may be in the source cluster, so it is normal that no member here leads.
		if cp.CountSourceMembers() > 0 {
			cp.state.Leader = cp.findSourceLeader()
			return
		}
		// Pods alone never show a leader, but etcd-druid's Leases do.
		// mute is true if no source could show a role, so that a missing leader means nothing.
		mute := cp.Cluster.Key.Kind != model.KindEtcd && !slices.ContainsFunc(cp.state.Members, func(m tally.Member) bool {
			showsRole := m.Basis != model.SourcePod && m.Basis != model.SourceNode && m.Basis != ""
			return m.HasEtcdMember || showsRole
		})
		// A member that the user may not query can be the leader.
		mute = mute || slices.ContainsFunc(cp.state.Members, func(m tally.Member) bool { return m.Live.Value.Forbidden })
		if n, known := cp.Cluster.Wanted.Get(); len(cp.state.Members) > 0 && (!known || n > 0) && !mute {
			severity, next := finding.Warning, advice.Do("follow the other findings first. The members elect a leader automatically when a majority of them run and reach each other").That(advice.Refers)
			// A member serves only while there is a leader. Leases and published roles lag behind an election, and a denied status shows no role.
			if slices.ContainsFunc(cp.state.Members, func(m tally.Member) bool { return m.Vote == tally.VoteUp }) {
				if cp.HasAdvancingTask() {
					return // Tasks move the leadership on purpose.
				}
				severity = finding.Notice
				next = advice.Do("this notice needs no action. A member is ready, so there is probably a leader whose role has not been reported").Then(remedy.AskLive("Add --live to see the leader"))
			}
			cp.found.Add(finding.NoLeaderKnown, severity, "", "no healthy member reports itself as leader", next)
		}
	case 1:
		cp.state.Leader = leaders[0].Name
		for i := range cp.state.Members {
			if m := &cp.state.Members[i]; m.Role == tally.RoleLeader && m.Vote != tally.VoteUp && m.SubState.Source != model.SourceLive {
				m.Role = "" // The member was the leader when the status was last published.
			}
		}
	default:
		// Without IDs or a member list, two leaders are the only sign of a split. Otherwise split.go decides, and one role is merely
		// outdated.
		if cp.IsFromEtcdFiles() && !cp.state.IsMemberListKnown && !cp.state.IsSplit {
			cp.state.IsSplit = true // Only etcdctl's JSON output has cluster IDs.
			cp.found.Add(finding.ClusterSplit, finding.Critical, "", leaders[0].Name+" and "+leaders[1].Name+" are both leaders: they are separate clusters, "+
				"unless the files are from different times", cp.adviseOnSplit())
		} else if !cp.state.IsSplit && cp.leadSeparately(leaders[0], leaders[1]) {
			cp.state.IsSplit = true
			cp.found.Add(finding.ClusterSplit, finding.Critical, "", leaders[0].Name+" and "+leaders[1].Name+" both serve as leaders: they are separate clusters",
				cp.adviseOnSplit())
			return
		} else if leaders[0].Live.Value.OverHTTP {
			cp.found.Add(finding.SeveralLeaders, finding.Notice, "", leaders[0].Name+" and "+leaders[1].Name+" both report themselves as leader",
				advice.Do("check again in a minute, because this is normal just after an election"))
		} else if terms := leaders[0].RaftTerm.Known() && leaders[1].RaftTerm.Known(); terms {
			cp.found.Add(finding.SeveralLeaders, finding.Notice, "", fmt.Sprintf("%s and %s both report themselves as leader, in terms %d and %d", leaders[0].Name, leaders[1].Name, leaders[0].RaftTerm.Value, leaders[1].RaftTerm.Value),
				advice.Do("check again in a minute, because this is normal just after an election. If this notice stays, follow the other findings"))
		} else {
			next := cp.advisor.Filter.KeepPossible(remedy.AskLive("find the leader with --live")).
				Or(advice.Do("check again in a minute, because this is normal just after an election. If this notice stays, read the log of the backup sidecar of " + leaders[1].Name))
			cp.found.Add(finding.SeveralLeaders, finding.Notice, "", fmt.Sprintf("the Leases of %s and %s both have role Leader, renewed %s and %s ago", leaders[0].Name, leaders[1].Name, phrase.Age(cp.Now, leaders[0].Lease.Value), phrase.Age(cp.Now, leaders[1].Lease.Value)), next)
		}
		// If the terms and the Leases are equal, nothing shows which role is outdated, so the report names no leader.
		if compare(leaders[0], leaders[1]) < 0 {
			cp.state.Leader = leaders[0].Name
		}
		// A member that was evaluated by its pod has its role from the Lease, which lags behind an election. Only such a role is cleared.
		for _, m := range leaders {
			if m.Name != cp.state.Leader && m.Basis == model.SourcePod {
				m.Role = "" // Another member has won, or no leader could be chosen.
			}
		}
	}
}

// findSourceLeader returns the member of the source cluster that the serving members follow. It returns an empty string if no such leader
// is known.
func (cp *Comparer) findSourceLeader() string {
	for _, source := range cp.state.Members {
		if source.SourceCluster && source.ID.Known() && slices.ContainsFunc(cp.state.Members, func(m tally.Member) bool {
			return m.Vote == tally.VoteUp && m.Live.Value.Leader == source.ID.Value
		}) {
			return source.Name
		}
	}
	return ""
}
