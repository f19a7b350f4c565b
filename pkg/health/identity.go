package health

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// identity compares the member IDs and cluster IDs of the members.
func (j *membershipJudge) identity() {
	clusters := map[string][]string{}
	ids := map[string][]string{}
	for _, m := range j.report.Members {
		// The last status of a publisher that has gone can be from before the cluster was rebuilt: it proves no
		// split.
		if m.vote == voteUnknown {
			continue
		}
		// Neither does a Lease from before a restart, or of a sidecar that has stopped.
		if id, ok := m.ClusterID.Get(); ok && j.present(m.Member, m.ClusterID.Source) {
			clusters[id] = append(clusters[id], m.Name)
		}
		if id, ok := m.ID.Get(); ok && j.present(m.Member, m.ID.Source) {
			ids[id] = append(ids[id], m.Name)
		}
	}
	if len(clusters) > 1 {
		var parts []string
		for _, id := range sortedKeys(clusters) {
			parts = append(parts, fmt.Sprintf("%s: %s", id, strings.Join(clusters[id], ", ")))
		}
		j.splitFound, j.severalClusters = true, true
		j.apart(clusters)
		j.find(ClusterSplit, Critical, "", "members belong to different etcd clusters: "+strings.Join(parts, "; "), j.splitAdvice())
	}
	for _, id := range sortedKeys(ids) {
		if names := ids[id]; len(names) > 1 && !j.cloned {
			j.find(DuplicateMemberID, Critical, "", fmt.Sprintf("%s have the same member ID %s: they run on copies of the same data, or one has published the other's status", strings.Join(names, " and "), id), advice.Do("change nothing until you know which member's peer URL is listed with that ID; the other one runs on a copy: replace its volume while the rest hold quorum"))
			j.splitFound = true
		}
	}
}

// splitAdvice must not favour the majority, which may have started empty.
func (j *membershipJudge) splitAdvice() advice.Steps {
	const next = "change nothing until you know which cluster has the data; there is no automatic repair"
	if !j.hasWorkload() || j.anyMember(offClaim) {
		return advice.Do(next)
	}
	return j.recovery.replaceLoneMember().Or(advice.Lead(next+". To compare their data", j.restore("plan restore", "")))
}

// present reports whether an ID from this source is current.
func (j *membershipJudge) present(m model.Member, s model.Source) bool {
	if s != model.SourceMemberLease {
		return true
	}
	lease := m.Lease.Value
	return !j.FreshnessUnknown && !lease.IsZero() && j.Now.Sub(lease) <= LeaseStaleAfter && !lease.Before(m.PodState.Value.Etcd.Since)
}

// apart marks the healthy members that belong to another cluster than most.
func (j *membershipJudge) apart(clusters map[string][]string) {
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
	for i := range j.report.Members {
		m := &j.report.Members[i]
		id := m.ClusterID.Value
		if _, counted := clusters[id]; !counted || id == most || m.vote == voteUnknown || !j.present(m.Member, m.ClusterID.Source) {
			continue
		}
		m.Health, m.Reason, m.Message = MemberUnhealthy, string(ClusterSplit), "belongs to cluster "+id
		if most != "" {
			m.Message += ", and most members to " + most
		}
	}
}

// clones finds members with one ID that each list only themselves. etcd derives that ID from its defaults, as when a snapshot is restored on each
// machine without --initial-cluster.
func (j *membershipJudge) clones() bool {
	byID := map[string][]*MemberReport{}
	for i := range j.report.Members {
		m := &j.report.Members[i]
		if alone := len(m.Live.Value.List) == 1 || (j.saved() && m.Role == roleLeader); alone && m.ID.Source == model.SourceLive {
			byID[m.ID.Value] = append(byID[m.ID.Value], m)
		}
	}
	for _, id := range sortedKeys(byID) {
		if len(byID[id]) < 2 {
			continue
		}
		var each []string
		for _, m := range byID[id] {
			m.set(MemberUnhealthy, string(ClusterSplit), "is a cluster of its own")
			name := m.Name
			if revision, known := m.Revision.Get(); known {
				name += fmt.Sprint(" at revision ", revision)
			}
			each = append(each, name)
		}
		j.splitFound, j.severalClusters, j.cloned = true, true, true
		brief := fmt.Sprintf("%d separate clusters of one member", len(each))
		j.find(ClusterSplit, Critical, "", brief+", all with member ID "+id+", as after separate restores: "+strings.Join(each, ", "), j.splitAdvice())
		j.brief(brief)
	}
	return j.cloned
}

// strangers finds healthy members that do not list each other. A member that answers a linearizable read is a voter
// of a cluster with quorum, and knows its membership. Two that do not list each other belong to two clusters, even
// with the same ID: --force-new-cluster keeps the ID.
func (j *membershipJudge) strangers() bool {
	lists := func(a, b MemberReport) bool {
		return slices.ContainsFunc(a.Live.Value.List, func(l model.Listed) bool { return l.ID == b.ID.Value })
	}
	var serving []int
	for i, m := range j.report.Members {
		if m.Live.Value.Serves && m.Live.Value.List != nil && m.ID.Source == model.SourceLive {
			serving = append(serving, i)
		}
	}
	views := map[string][]string{}
	found := false
	for _, a := range serving {
		for _, b := range serving {
			x, y := j.report.Members[a], j.report.Members[b]
			if a != b && x.ClusterID.Value == y.ClusterID.Value && !lists(x, y) {
				found = true
			}
		}
		m := j.report.Members[a]
		views[listText(m.Live.Value.List)] = append(views[listText(m.Live.Value.List)], m.Name)
	}
	if !found {
		return false
	}
	var parts []string
	for _, view := range sortedKeys(views) {
		parts = append(parts, strings.Join(views[view], ", "))
	}
	most := 0
	for _, names := range views {
		most = max(most, len(names))
	}
	for _, i := range serving {
		m := &j.report.Members[i]
		if n := len(views[listText(m.Live.Value.List)]); n < most || n < model.Quorum(len(serving)) {
			m.Health, m.Reason, m.Message = MemberUnhealthy, string(ClusterSplit), "its member list differs from that of other healthy members"
		}
	}
	j.splitFound, j.severalClusters = true, true
	j.find(ClusterSplit, Critical, "", "healthy members do not list each other, so there are several clusters with the same ID: "+strings.Join(parts, "; "), j.splitAdvice())
	return true
}

// leader finds the leader. A former leader that is cut off still reports itself as leader: the higher term counts,
// and of two Leases the one renewed later.
func (j *membershipJudge) leader() {
	var leaders []*MemberReport
	for i := range j.report.Members {
		if m := &j.report.Members[i]; m.Role == roleLeader && m.vote == voteUp {
			leaders = append(leaders, m)
		}
	}
	compare := func(a, b *MemberReport) int {
		return cmp.Or(cmp.Compare(b.RaftTerm.Or(0), a.RaftTerm.Or(0)), b.Lease.Value.Compare(a.Lease.Value))
	}
	slices.SortStableFunc(leaders, compare)
	if j.cloned || (j.saved() && len(leaders) == 0) {
		return
	}
	if j.severalClusters {
		defer func() { j.report.Leader = "" }() // each cluster can have a leader
	}
	switch len(leaders) {
	case 0:
		if j.sources() > 0 {
			j.report.Leader = j.sourceLeader()
			return
		}
		// Pods alone never show a leader. Those of druid have Leases that do.
		mute := j.report.Key.Kind != model.KindEtcd && !slices.ContainsFunc(j.report.Members, func(m MemberReport) bool {
			showsRole := m.Basis != model.SourcePod && m.Basis != model.SourceNode && m.Basis != ""
			return m.HasEtcdMember || showsRole
		})
		if n, known := j.report.Wanted.Get(); len(j.report.Members) > 0 && (!known || n > 0) && !mute {
			severity := Warning
			if slices.ContainsFunc(j.report.Members, func(m MemberReport) bool {
				return (m.Basis == model.SourcePod || m.Live.Value.Denied) && m.vote == voteUp
			}) {
				severity = Notice // there is a leader, or etcd would not serve; Leases show it up to 10 s late, and a denied status not at all
			}
			j.find(NoLeaderKnown, severity, "", "no healthy member reports itself as leader", nil)
		}
	case 1:
		j.report.Leader = leaders[0].Name
		for i := range j.report.Members {
			if m := &j.report.Members[i]; m.Role == roleLeader && m.vote != voteUp && m.SubState.Source != model.SourceLive {
				m.Role = "" // it led when its status was last published
			}
		}
	default:
		if j.saved() && !j.membershipKnown && !j.splitFound {
			j.splitFound = true // only etcdctl's JSON has the IDs of clusters
			j.find(ClusterSplit, Critical, "", leaders[0].Name+" and "+leaders[1].Name+" both lead: they are separate clusters, unless the files are of different times", j.splitAdvice())
		} else if terms := leaders[0].RaftTerm.Known() && leaders[1].RaftTerm.Known(); terms {
			j.find(SeveralLeaders, Notice, "", fmt.Sprintf("%s and %s both report themselves as leader, in terms %d and %d", leaders[0].Name, leaders[1].Name, leaders[0].RaftTerm.Value, leaders[1].RaftTerm.Value), nil)
		} else {
			j.find(SeveralLeaders, Notice, "", fmt.Sprintf("the Leases of %s and %s both have role Leader, renewed %s and %s ago", leaders[0].Name, leaders[1].Name, age(j.Now, leaders[0].Lease.Value), age(j.Now, leaders[1].Lease.Value)), askLive("find the leader with --live"))
		}
		if compare(leaders[0], leaders[1]) < 0 {
			j.report.Leader = leaders[0].Name
		}
		for _, m := range leaders {
			if m.Name != j.report.Leader && m.Basis == model.SourcePod {
				m.Role = "" // the other Lease is newer
			}
		}
	}
}
