package membership

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A split shows in one of five ways: different or duplicate IDs, clones of one member, member lists that exclude each other, a logged
// cluster ID mismatch, or flags that name no peers. Each side of a split can look healthy and accept writes that cannot be merged later, so
// a split is always critical.

// compareIDs compares the member IDs and cluster IDs of the members.
func (cp *Comparer) compareIDs() {
	clusters := map[string][]string{}
	ids := map[string][]string{}
	for _, m := range cp.state.Members {
		// An outdated status can be from before the cluster was rebuilt, and so proves no split.
		if m.Vote == tally.VoteUnknown {
			continue
		}
		// A Lease proves no split either if it is from before a restart, or if the sidecar has stopped.
		if id, ok := m.ClusterID.Get(); ok && cp.isIDCurrent(*m.Member, m.ClusterID.Source) {
			clusters[id] = append(clusters[id], m.Name)
		}
		if id, ok := m.ID.Get(); ok && cp.isIDCurrent(*m.Member, m.ID.Source) {
			ids[id] = append(ids[id], m.Name)
		}
	}
	if len(clusters) > 1 {
		var parts []string
		for _, id := range phrase.SortedKeys(clusters) {
			parts = append(parts, fmt.Sprintf("cluster ID %s: %s", id, strings.Join(clusters[id], ", ")))
		}
		cp.state.IsSplit, cp.hasSeveralClusters = true, true
		cp.markMinority(clusters)
		cp.found.Add(finding.ClusterSplit, finding.Critical, "", "members belong to different etcd clusters: "+strings.Join(parts, "; "), cp.adviseOnSplit())
	}
	for _, id := range phrase.SortedKeys(ids) {
		if names := ids[id]; len(names) > 1 && !cp.hasClones {
			cp.found.Add(finding.DuplicateMemberID, finding.Critical, "", fmt.Sprintf("%s have the same member ID %s: they run on copies of the same data, or one has published the other's status", strings.Join(names, " and "), id), advice.Do("do not change anything until you know which "+
				"member's peer URL is listed with that ID. The other member runs on a copy. Replace the volume with the copy while the remaining members have quorum"))
			cp.state.IsSplit = true
		}
	}
}

// adviseOnSplit returns the advice for a split. The advice must not favour the majority, which may have started empty.
func (cp *Comparer) adviseOnSplit() advice.Steps {
	const next = "do not change anything until you know which cluster has the data. There is no automatic repair"
	// The commands below need a workload whose data is on PVCs.
	if !cp.HasWorkload() || cp.HasMember(facts.HasDataOffClaim) {
		return advice.Do(next)
	}
	return cp.advisor.OriginalData.ReplaceLoneMember().Or(advice.Lead(next+". To compare the data of the clusters, and to choose one", cp.advisor.Restoration.Restore("")))
}

// isIDCurrent reports whether an ID from this source is current.
func (cp *Comparer) isIDCurrent(m model.Member, s model.Source) bool {
	if s == model.SourceObserver || s == model.SourceAgent {
		return cp.isPublishedIDCurrent(m)
	}
	if s != model.SourceMemberLease {
		return true
	}
	lease := m.Lease.Value
	return !cp.FreshnessUnknown && !lease.IsZero() && cp.Now.Sub(lease) <= facts.LeaseStaleAfter && !lease.Before(m.PodState.Value.Etcd.Since)
}

// isPublishedIDCurrent reports whether the IDs in an EtcdMember describe the member's current data. A publisher repeats the last IDs while
// etcd does not respond. Such IDs count only if the volume has stayed, and only against a member that responds.
func (cp *Comparer) isPublishedIDCurrent(m model.Member) bool {
	hasResponded := func(o model.Member) bool {
		ready := o.Ready.Value
		isSilent := ready.Status == "Unknown" || ready.Reason == v1alpha1.ReadyReasonNotAnswering || ready.Reason == v1alpha1.ReadyReasonNotStarted
		return o.ClusterID.Source == model.SourceLive || (!isSilent && !o.Published.Value.Before(o.Claim.Value.Created))
	}
	claim := m.Claim.Value
	mayHaveOtherData := m.NoClaim || claim.RestoredBy != "" || claim.Created.After(m.Ready.Value.Since) || cp.MayTaskHaveEmptied(m)
	return hasResponded(m) || (!mayHaveOtherData && cp.HasMember(hasResponded))
}

// markMinority marks the members outside the majority's cluster as unhealthy. Without a majority, it marks the members of all clusters.
func (cp *Comparer) markMinority(clusters map[string][]string) {
	most, total := "", 0
	for id, names := range clusters {
		total += len(names)
		if len(names) > len(clusters[most]) {
			most = id
		}
	}
	if len(clusters[most]) < model.Quorum(total) {
		most = ""
	}
	for i := range cp.state.Members {
		m := &cp.state.Members[i]
		id := m.ClusterID.Value
		if _, counted := clusters[id]; !counted || id == most || m.Vote == tally.VoteUnknown || !cp.isIDCurrent(*m.Member, m.ClusterID.Source) {
			continue
		}
		m.Health, m.Reason, m.Message = tally.Unhealthy, string(finding.ClusterSplit), "belongs to cluster "+id
		if most != "" {
			m.Message += ", but most members belong to " + most
		}
	}
}

// reportClones reports members that share an ID and list only themselves, and returns whether there are any. etcd derives such an ID from
// its defaults, for example if a snapshot is restored on each machine without --initial-cluster.
func (cp *Comparer) reportClones() bool {
	byID := map[string][]*tally.Member{}
	for i := range cp.state.Members {
		m := &cp.state.Members[i]
		if alone := len(m.Live.Value.List) == 1 || (cp.IsFromEtcdFiles() && m.Role == tally.RoleLeader); alone && m.ID.Source == model.SourceLive {
			byID[m.ID.Value] = append(byID[m.ID.Value], m)
		}
	}
	for _, id := range phrase.SortedKeys(byID) {
		if len(byID[id]) < 2 {
			continue
		}
		var each []string
		for _, m := range byID[id] {
			m.SetHealth(tally.Unhealthy, string(finding.ClusterSplit), "is a separate cluster")
			name := m.Name
			if revision, known := m.Revision.Get(); known {
				name += fmt.Sprint(" at revision ", revision)
			}
			each = append(each, name)
		}
		cp.state.IsSplit, cp.hasSeveralClusters, cp.hasClones = true, true, true
		brief := fmt.Sprintf("%d separate clusters of one member", len(each))
		cp.found.Add(finding.ClusterSplit, finding.Critical, "", brief+", all with member ID "+id+", as after separate restores: "+strings.Join(each, ", "), cp.adviseOnSplit())
		cp.found.SetBrief(brief)
	}
	return cp.hasClones
}

// reportDisjointLists reports serving members that do not list each other, and returns whether there are any. A serving member knows the
// current member list, so such members belong to two clusters. The cluster IDs can still be equal, because --force-new-cluster keeps the
// ID.
func (cp *Comparer) reportDisjointLists() bool {
	lists := func(a, b tally.Member) bool {
		return slices.ContainsFunc(a.Live.Value.List, func(l model.Listed) bool { return l.ID == b.ID.Value })
	}
	var serving []int
	for i, m := range cp.state.Members {
		if m.Live.Value.Serves && m.Live.Value.List != nil && m.ID.Source == model.SourceLive {
			serving = append(serving, i)
		}
	}
	views := map[string][]string{}
	found := false
	for _, a := range serving {
		for _, b := range serving {
			x, y := cp.state.Members[a], cp.state.Members[b]
			if a != b && x.ClusterID.Value == y.ClusterID.Value && !lists(x, y) {
				found = true
			}
		}
		m := cp.state.Members[a]
		views[fingerprintList(m.Live.Value.List)] = append(views[fingerprintList(m.Live.Value.List)], m.Name)
	}
	if !found {
		return false
	}
	var parts []string
	for _, view := range phrase.SortedKeys(views) {
		parts = append(parts, strings.Join(views[view], ", "))
	}
	most := 0
	for _, names := range views {
		most = max(most, len(names))
	}
	for _, i := range serving {
		m := &cp.state.Members[i]
		if n := len(views[fingerprintList(m.Live.Value.List)]); n < most || n < model.Quorum(len(serving)) {
			m.Health, m.Reason, m.Message = tally.Unhealthy, string(finding.ClusterSplit), "has a different member list than other healthy members"
		}
	}
	cp.state.IsSplit, cp.hasSeveralClusters = true, true
	cp.found.Add(finding.ClusterSplit, finding.Critical, "", "healthy members do not list each other, so there are several clusters with the same ID: "+strings.Join(parts, "; "), cp.adviseOnSplit())
	return true
}

// reportSecondCluster reports members with newer volumes that serve, if a log shows that a member which fails belongs to another cluster.
func (cp *Comparer) reportSecondCluster() {
	for _, m := range cp.state.Members {
		// Logs are the last resort. compareIDs has already handled a member whose cluster ID is known.
		if cp.state.IsSplit || !m.PodState.Known() || m.PodState.Value.Etcd.Ready || m.ClusterID.Known() {
			continue
		}
		younger := cp.FindNewcomers(*m.Member)
		if of, text := facts.FindClusterMismatch(append(younger, *m.Member)); text != "" && len(younger) > 0 {
			cp.state.IsSplit = true
			cp.found.Add(finding.ClusterSplit, finding.Critical, "", phrase.JoinNames(younger)+" have formed a second cluster on newer volumes, and the old data is on "+m.Name+". The log of "+of+" says: "+text, cp.advisor.OriginalData.KeepOnlyCopy(*m.Member))
			cp.found.SetBrief(phrase.JoinNames(younger) + " have formed a second cluster")
		}
	}
}

// reportIndependentMembers reports pods that each start a cluster of their own. Such pods do not vote for each other.
func (cp *Comparer) reportIndependentMembers() {
	if len(cp.state.Members) < 2 || slices.ContainsFunc(cp.state.Members, mayHavePeers) {
		return
	}
	var serving []string
	serves := func(m tally.Member) bool {
		return m.IsReady() || (m.Health == tally.Unknown && m.PodState.Value.Etcd.Ready && cp.DescribeLostNode(*m.Member) == "")
	}
	for _, m := range cp.state.Members {
		if serves(m) {
			serving = append(serving, m.Name)
		}
	}
	switch {
	case len(serving) > 1:
		cp.state.IsSplit, cp.hasSeveralClusters = true, true
		cp.found.Add(finding.ClusterSplit, finding.Critical, "", strings.Join(serving, ", ")+" are independent single members, not a cluster. "+
			"Their flags name no peers, so each member has separate data, and a Service sends clients to any of them",
			advice.Do("do not delete any pod. Save a snapshot of each member, and then form one cluster (--initial-cluster) from the snapshot with the right "+
				"data. To save a snapshot", cp.advisor.Connection.SaveSnapshot(*cp.state.Members[slices.IndexFunc(cp.state.Members, serves)].Member)))
		cp.found.SetBrief(plural.Of(len(serving), "independent single member") + ", each with separate data")
		// These findings are consequences of the same mistake, and their advice assumes that there once was one cluster.
		cp.found.Last().Supersedes = []finding.Code{
			finding.ClusterSplit, finding.DuplicateMemberID, finding.SeveralLeaders, finding.NotProven, finding.NotInMembership, finding.MembershipDiffers,
		}
	case len(serving) == 1 && cp.Cluster.Unmanaged != "":
		for i := range cp.state.Members {
			if m := &cp.state.Members[i]; !m.IsReady() {
				m.Vote = tally.VoteNone // This pod is the predecessor or the successor of the serving pod.
			}
		}
	}
}

// mayHavePeers reports whether a member may belong to a cluster of several members. Flags describe only the first start, so what the member
// has answered or published outranks them. An agent supplies the peers at the start.
func mayHavePeers(m tally.Member) bool {
	knowsPeers := len(m.Live.Value.List) > 1 || len(m.Voters.Value) > 1 || m.SubState.Value == string(v1alpha1.SubStateFollower)
	return knowsPeers || !m.PodState.Value.Alone || m.Published.Source == model.SourceAgent
}
