package membership

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// etcd computes the quorum from its member list, and not from the pods. After a failed join or a careless removal, the two differ. A
// voter's entry without a pod still counts for the quorum, and a pod without an entry has no vote. This file reports such differences, and
// corrects the votes.

// compareMemberList matches the members with the entries of the most reliable member list, and reports what has no match on either side.
func (cp *Comparer) compareMemberList() {
	from, isKnown := cp.findBestList()
	// Each clone lists only itself, so no list describes all members.
	if cp.reportClones() || !isKnown {
		return
	}
	cp.compareLists(from)
	// In a split, no list is the reference. Matching would report the other side as removed, and advise discarding its data.
	if cp.reportDisjointLists() {
		return
	}

	cp.isOneMachine = cp.Cluster.Unmanaged == model.ByEndpoints && !slices.ContainsFunc(from.Live.Value.List, func(e model.Listed) bool { return !slices.ContainsFunc(e.PeerURLs, isLoopback) })
	listed := make([]bool, len(cp.state.Members))
	for _, entry := range from.Live.Value.List {
		match := cp.matchEntry(entry)
		switch {
		case match.Found():
			listed[match.Member] = true
			cp.compareEntry(&cp.state.Members[match.Member], entry)
		case !cp.isEntryInOtherCluster(entry, from.ClusterID.Value): // Otherwise ClusterSplit reports the member.
			cp.state.Members = append(cp.state.Members, cp.reportUnmatchedEntry(entry, match, from.Name))
			listed = append(listed, true)
		}
	}
	for i := range listed {
		if !listed[i] {
			cp.reportUnlisted(&cp.state.Members[i], from)
		}
	}
	slices.SortStableFunc(cp.state.Members, func(a, b tally.Member) int { return model.CompareNatural(a.Name, b.Name) })
	cp.reportBlockedJoins()
	cp.state.IsMemberListKnown = true
}

// findBestList returns the member with the most reliable member list, and reports whether there is a list. For a list that
// was saved beside the objects, the result stands for etcdctl.
func (cp *Comparer) findBestList() (best tally.Member, isKnown bool) {
	for _, m := range cp.state.Members {
		if m.Live.Value.List != nil && (!isKnown || hasBetterList(*m.Member, *best.Member)) {
			best, isKnown = m, true
		}
	}
	if list := cp.Cluster.SavedList; !isKnown && list != nil {
		saved := model.Known(model.Live{List: list}, model.SourceMemberList, cp.Now)
		return tally.Member{Member: &model.Member{Name: "etcdctl", Live: saved}}, true
	}
	return best, isKnown
}

// reportUnlisted handles a member that is not in the member list, and so has no vote.
func (cp *Comparer) reportUnlisted(m *tally.Member, from tally.Member) {
	if m.Health != tally.Missing && m.ClusterID.Source == model.SourceLive && m.ClusterID.Value != from.ClusterID.Value {
		return // The member belongs to another cluster.
	}
	m.Vote = tally.VoteNone
	answers := m.Live.Known() && m.Live.Value.Err == ""
	switch {
	case m.Health == tally.Missing:
		// MembersMissing reports this member.
	case m.SourceCluster:
		m.Message = "belongs to the source cluster, and is not in the member list"
	case cp.IsLeaving(*m.Member):
		m.MarkLeaving()
	case answers && !from.Live.Value.Serves:
		// A member that does not serve may have missed the join, and the unlisted member may then have the newest data.
		cp.found.Add(finding.NotInMembership, finding.Warning, m.Name, fmt.Sprintf("responds with ID %s, which %s does not list: the member was removed, or that list is outdated", m.ID.Or("unknown"), from.Name),
			advice.Do("keep the member's data. Only a serving member has a reliable member list, so run doctor again when the cluster has quorum"))
	case m.Live.Value.Serves || answers:
		cp.found.Add(finding.NotInMembership, finding.Warning, m.Name, fmt.Sprintf("responds with ID %s, which %s does not list: the member was removed", m.ID.Or("unknown"), from.Name), advice.Do("a removed member cannot rejoin with the old data. "+
			"Replace the member's volume while the other members have quorum").That(advice.DiscardsData))
	default:
		m.SetHealth(tally.Unhealthy, string(finding.MemberNotJoined), from.Name+" does not list the member: the member has not joined, or was removed")
		next := advice.Do("find out why", cp.advisor.Commands.ReadLogs(m.Pod, m.PodState.Value.Etcd.Name))
		if cp.Cluster.Key.Kind == model.KindEtcd {
			next = cp.advisor.Druid.CheckSidecar(*m.Member) // The sidecar adds etcd-druid's members to the cluster.
		}
		cp.found.Add(finding.MemberNotJoined, finding.Warning, m.Name, m.Message, next)
	}
}

// matchEntry finds the member that an entry of the member list belongs to.
func (cp *Comparer) matchEntry(entry model.Listed) model.Match {
	members := make([]*model.Member, len(cp.state.Members))
	for i := range members {
		members[i] = cp.state.Members[i].Member
	}
	return model.MatchEntry(entry, members)
}

// isEntryInOtherCluster reports whether the member with an entry's name responds as a member of another cluster.
func (cp *Comparer) isEntryInOtherCluster(entry model.Listed, clusterID string) bool {
	return slices.ContainsFunc(cp.state.Members, func(m tally.Member) bool {
		return entry.Name != "" && m.Name == entry.Name && m.ClusterID.Source == model.SourceLive && m.ClusterID.Value != clusterID
	})
}

// compareEntry compares a member with its entry in the member list.
func (cp *Comparer) compareEntry(m *tally.Member, entry model.Listed) {
	m.IsListed = true
	if m.SourceCluster {
		m.CorrectFacts().ID = model.Known(entry.ID, model.SourceLive, cp.Now)
	}
	switch {
	case entry.Name == "":
		// An entry gets its name only when the member first starts.
		m.Reason, m.Message = "Unstarted", "is in the member list, but has never started"
		m.Health = tally.Unhealthy
		effect := "the entry counts for the quorum like a member that is down"
		if entry.Learner {
			m.Health, m.Vote = tally.Syncing, tally.VoteNone
			effect = "no other learner can be added until this learner is promoted"
		} else if m.Vote != tally.VoteUp {
			m.Vote = tally.VoteDown
		}
		next := advice.Do("start the member. Do not restart any other member until then. If the member's machine is gone, run: etcdctl member remove " + entry.ID).
			That(advice.RemovesMember)
		// Every join passes through this state.
		if cp.HasNewPod(*m.Member) || cp.HasAdvancingTask() {
			next = advice.Do("wait until the member has started. Do not restart any other member until then")
		}
		cp.found.Add(finding.MemberUnstarted, finding.Warning, m.Name, fmt.Sprintf("is in the member list as %s%s, but has never started: %s", entry.ID, phrase.InBrackets(strings.Join(entry.PeerURLs, ", "), ""), effect), next)
	case m.Live.Known() && m.Live.Value.Err == "" && m.Live.Value.Learner != entry.Learner:
		word := map[bool]string{true: "a learner", false: "a voter"}
		cp.found.Add(finding.LearnerMismatch, finding.Warning, m.Name, fmt.Sprintf("reports itself as %s, but is in the member list as %s (etcd-io/etcd#18347, #21694)", word[m.Live.Value.Learner], word[entry.Learner]), cp.advisor.Pods.GuardRestart(advice.Do("wait a minute. If the mismatch persists, restart "+
			"the member while the other members have quorum and none is a learner. As a last resort, replace the member's volume")))
	case entry.Learner && m.Vote != tally.VoteUp:
		// A learner that is down or unknown must not count against the quorum. A member that serves keeps its vote, because only a voter
		// responds to linearizable reads.
		m.Vote = tally.VoteNone
		if m.Health == tally.Unknown {
			m.Health, m.Reason, m.Message = tally.Syncing, string(v1alpha1.SubStateLearner), "does not vote yet"
		}
	}
	if entry.Learner {
		m.Role = cmp.Or(m.Role, string(v1alpha1.SubStateLearner))
	}
	// The member list has the advertised URLs even if the member does not respond.
	if !m.PeerTLS.Known() || m.PeerTLS.Source != model.SourceLive {
		if tls, known := hasPeerTLS(entry); known {
			m.CorrectFacts().PeerTLS = model.Known(tls, model.SourceLive, cp.Now)
		}
	}
	for _, raw := range entry.PeerURLs {
		// A loopback URL, which is etcd's default, is harmless for a single member and for members on one machine.
		if len(cp.state.Members) > 1 && isLoopback(raw) && !cp.isOneMachine {
			cp.found.Add(finding.PeerURLUnexpected, finding.Warning, m.Name, fmt.Sprintf("the peer URL is %s, which other members cannot reach", raw), advice.Do("update the member's peer URL ('etcdctl member update'). "+
				"Until then, no other member can join"))
		}
	}
}

// reportUnmatchedEntry reports an entry of the member list that belongs to no pod, and returns a row for that entry.
func (cp *Comparer) reportUnmatchedEntry(entry model.Listed, match model.Match, teller string) tally.Member {
	name := cmp.Or(entry.Name, entry.ID)
	if slices.ContainsFunc(cp.state.Members, func(m tally.Member) bool { return m.Name == name }) {
		name = entry.ID // The name belongs to the member that is running.
	}
	why := "no pod matches the member's name or peer URL"
	if match.Kind == model.EntryOfOtherID {
		why = cp.state.Members[match.Member].Name + " now runs with another ID"
	}
	m := tally.Member{
		Member: &model.Member{Name: name, ID: model.Known(entry.ID, model.SourceLive, cp.Now)},
		Health: tally.Unhealthy, Reason: string(finding.MemberWithoutPod), Message: "is in the member list, but " + why,
		Basis: model.SourceLive, IsListed: true, Vote: tally.VoteUnknown, IsSurplus: true,
	}
	if tls, known := hasPeerTLS(entry); known {
		m.CorrectFacts().PeerTLS = model.Known(tls, model.SourceLive, cp.Now)
	}
	harm := ", and still counts for the quorum"
	switch {
	case entry.Learner:
		m.Vote, m.Role = tally.VoteNone, string(v1alpha1.SubStateLearner)
		harm = ", and can prevent another learner from joining"
	case cp.Cluster.PodsRead:
		// The missing pod proves that the member is down only if the pods were read.
		m.Vote = tally.VoteDown
	}
	next := advice.Lead("remove the entry from the member list only if that member is permanently gone",
		cp.advisor.Connection.RunOnMembers("remove-member", entry.ID))
	ordinal, isPod := model.Ordinal(cp.Cluster.Key.Name, name)
	if isPod && ordinal < cp.Cluster.FirstOrdinal+cp.CountListedReplicas() {
		next = cp.offerScaleBack(next)
	}
	next = next.That(advice.RemovesMember)
	if isPod && cp.Cluster.NoSet && cp.Cluster.Key.Kind == model.KindStatefulSet {
		next = advice.Do("do not remove this member. Its pod is recreated when the StatefulSet exists again").That(advice.Refers)
	}
	state := "The entry is left over"
	// The operator manages the member list, and the member's PVC may exist although it was not read.
	if cp.Cluster.HasOperator() && match.Kind == model.EntryUnmatched {
		state, next = "The member is down", cp.advisor.Pods.BringPodBack()
	}
	cp.found.Add(finding.MemberWithoutPod, finding.Warning, name,
		fmt.Sprintf("%s lists the member with ID %s, but %s. %s%s", teller, entry.ID, why, state, harm), next)
	return m
}

// compareLists compares the member lists that the members report.
func (cp *Comparer) compareLists(reference tally.Member) {
	want := fingerprintList(reference.Live.Value.List)
	var differ []string
	for _, m := range cp.state.Members {
		if l := m.Live.Value.List; l != nil && fingerprintList(l) != want {
			differ = append(differ, m.Name)
		}
	}
	if len(differ) > 0 {
		cp.found.Add(finding.MembershipDiffers, finding.Warning, "", fmt.Sprintf("%s and %s report different member lists", reference.Name, strings.Join(differ, ", ")), advice.Lead("check again in a few seconds, because a member may be joining or leaving. If this finding stays, compare the member lists", cp.advisor.Connection.RunOnMembers("status", "--live -o json")))
	}
}

// reportBlockedJoins reports members that cannot join because etcd allows only one learner at a time. A voter that has never started blocks
// no other member.
func (cp *Comparer) reportBlockedJoins() {
	blocker := ""
	for _, m := range cp.state.Members {
		if m.IsListed && (m.Live.Value.Learner || m.Role == string(v1alpha1.SubStateLearner)) {
			blocker = m.Name
		}
	}
	for _, m := range cp.state.Members {
		if blocker != "" && !m.IsListed && m.Name != blocker && m.Reason == string(finding.MemberNotJoined) {
			cp.found.Add(finding.LearnerBlocks, finding.Notice, m.Name, "can't join until "+blocker+" is a voter: etcd allows one learner at a time",
				advice.Do("wait until "+blocker+" is promoted. If that does not happen, follow the findings about "+blocker))
		}
	}
}

// hasBetterList reports whether the member list of a is more reliable than the list of b. It prefers, in this order, a serving member, the
// higher term, the leader, and the higher applied index.
func hasBetterList(a, b model.Member) bool {
	score := func(m model.Member) (serves, leads int, term, applied int64) {
		if m.Live.Value.Serves {
			serves = 1
		}
		if m.Live.Value.Leader != "" && m.Live.Value.Leader == m.ID.Value {
			leads = 1
		}
		return serves, leads, m.RaftTerm.Value, m.RaftAppliedIndex.Value
	}
	as, al, at, aa := score(a)
	bs, bl, bt, ba := score(b)
	return cmp.Or(cmp.Compare(as, bs), cmp.Compare(at, bt), cmp.Compare(al, bl), cmp.Compare(aa, ba)) > 0
}

// fingerprintList returns a text that is equal for lists with the same members in the same roles.
func fingerprintList(list []model.Listed) string {
	var parts []string
	for _, e := range list {
		parts = append(parts, fmt.Sprint(e.ID, e.Learner))
	}
	slices.Sort(parts)
	return strings.Join(parts, " ")
}

// hasPeerTLS reports whether all peer URLs of an entry use https. known is false if the entry has no URL.
func hasPeerTLS(entry model.Listed) (tls, known bool) {
	for _, u := range entry.PeerURLs {
		if !strings.HasPrefix(u, "https://") {
			return false, true
		}
	}
	return len(entry.PeerURLs) > 0, len(entry.PeerURLs) > 0
}

// isLoopback reports whether the host of a URL is a loopback address.
func isLoopback(raw string) bool {
	u, err := url.Parse(raw)
	if err != nil {
		return false
	}
	host := u.Hostname()
	return host == "localhost" || strings.HasPrefix(host, "127.") || host == "::1"
}
