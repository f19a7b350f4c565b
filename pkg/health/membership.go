package health

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// membershipJudge checks that the members are one cluster, with one member list and one leader.
type membershipJudge struct {
	*recorder
	ages     *claimAges
	advisor  *advisor
	recovery *recovery
	// oneMachine: all peers connect through the loopback of one machine, as members for development do.
	oneMachine bool
	// cloned: several clusters of one have the same member ID.
	cloned bool
}

// membership compares the members with etcd's member list, as the member with the most reliable view reports it.
func (j *membershipJudge) membership() {
	r := &j.report
	reference := j.bestView()
	if j.clones() || reference < 0 {
		return
	}
	from := r.Members[reference]
	j.compareLists(from)
	if j.strangers() {
		return
	}

	j.oneMachine = r.Unmanaged == model.ByEndpoints && !slices.ContainsFunc(from.Live.Value.List, func(e model.Listed) bool { return !slices.ContainsFunc(e.PeerURLs, local) })
	listed := make([]bool, len(r.Members))
	for _, entry := range from.Live.Value.List {
		match := j.match(entry)
		switch {
		case match.Found():
			listed[match.Member] = true
			j.entry(&r.Members[match.Member], entry)
		case !j.elsewhere(entry, from.ClusterID.Value): // else ClusterSplit reports it
			r.Members = append(r.Members, j.unmatched(entry, match, from.Name))
			listed = append(listed, true)
		}
	}
	for i := range listed {
		if !listed[i] {
			j.unlisted(&r.Members[i], from)
		}
	}
	slices.SortStableFunc(r.Members, func(a, b MemberReport) int { return model.CompareNatural(a.Name, b.Name) })
	j.waiting()
	j.membershipKnown = true
}

// bestView is the index of the member with the most reliable member list. -1: no member has reported one.
func (j *membershipJudge) bestView() int {
	best := -1
	for i, m := range j.report.Members {
		if m.Live.Value.List != nil && (best < 0 || newerView(m.Member, j.report.Members[best].Member)) {
			best = i
		}
	}
	return best
}

// unlisted judges a member that is not in the most reliable member list.
func (j *membershipJudge) unlisted(m *MemberReport, from MemberReport) {
	if m.Health != MemberMissing && m.ClusterID.Source == model.SourceLive && m.ClusterID.Value != from.ClusterID.Value {
		return // it belongs to another cluster
	}
	m.vote = voteNone
	answers := m.Live.Known() && m.Live.Value.Err == ""
	switch {
	case m.Health == MemberMissing:
	case m.SourceCluster:
		m.Message = "belongs to the source cluster, and is not in the membership"
	case j.leaving(m.Member):
		j.left(m, len(j.report.Findings))
	case m.Live.Value.Serves || answers:
		j.find(NotInMembership, Warning, m.Name, fmt.Sprintf("answers with ID %s, which %s does not list: the member was removed", m.ID.Or("unknown"), from.Name), advice.Do("a removed member can't rejoin with its data: replace its volume while the others hold quorum").That(advice.DiscardsData))
	default:
		m.set(MemberUnhealthy, string(MemberNotJoined), from.Name+" does not list it: the member has not joined, or was removed")
		next := advice.Do("find out why", j.logs(m.Pod, m.PodState.Value.Etcd.Name))
		if j.report.Key.Kind == model.KindEtcd {
			next = j.advisor.sidecar(m.Member) // it makes druid's members join
		}
		j.find(MemberNotJoined, Warning, m.Name, m.Message, next)
	}
}

// match finds the member that an entry of the member list belongs to.
func (j *membershipJudge) match(entry model.Listed) model.Match {
	members := make([]*model.Member, len(j.report.Members))
	for i := range members {
		members[i] = &j.report.Members[i].Member
	}
	return model.MatchEntry(entry, members)
}

// elsewhere reports whether the member with an entry's name answers as a member of another cluster.
func (j *membershipJudge) elsewhere(entry model.Listed, clusterID string) bool {
	return slices.ContainsFunc(j.report.Members, func(m MemberReport) bool {
		return entry.Name != "" && m.Name == entry.Name && m.ClusterID.Source == model.SourceLive && m.ClusterID.Value != clusterID
	})
}

// entry compares a member with its entry in the member list.
func (j *membershipJudge) entry(m *MemberReport, entry model.Listed) {
	m.listed = true
	if m.SourceCluster {
		m.ID = model.Known(entry.ID, model.SourceLive, j.Now)
	}
	switch {
	case entry.Name == "":
		m.Reason, m.Message = "Unstarted", "is in the member list, but has never started"
		m.Health = MemberUnhealthy
		effect := "it counts for the quorum like a member that is down"
		if entry.Learner {
			m.Health, m.vote = MemberSyncing, voteNone
			effect = "no other learner can be added until it votes"
		} else if m.vote != voteUp {
			m.vote = voteDown
		}
		j.find(MemberUnstarted, Warning, m.Name, fmt.Sprintf("is in the member list as %s%s, but has never started: %s", entry.ID, because(strings.Join(entry.PeerURLs, ", "), ""), effect), advice.Do("start it, and restart no other member until then; if its machine is gone: etcdctl member remove "+entry.ID))
	case m.Live.Known() && m.Live.Value.Err == "" && m.Live.Value.Learner != entry.Learner:
		word := map[bool]string{true: "a learner", false: "a voter"}
		j.find(LearnerMismatch, Warning, m.Name, fmt.Sprintf("reports itself as %s, but is in the member list as %s (etcd-io/etcd#18347, #21694)", word[m.Live.Value.Learner], word[entry.Learner]), j.advisor.restart(advice.Do("wait a minute; if it persists, restart it while the others hold quorum and none is a learner; as a last resort, replace its volume")))
	case entry.Learner && m.vote != voteUp:
		m.vote = voteNone
		if m.Health == MemberUnknown {
			m.Health, m.Reason, m.Message = MemberSyncing, string(v1alpha1.SubStateLearner), "does not vote yet"
		}
	}
	if entry.Learner {
		m.Role = cmp.Or(m.Role, string(v1alpha1.SubStateLearner))
	}
	// The member list has what the member advertises, even if it does not answer.
	if !m.PeerTLS.Known() || m.PeerTLS.Source != model.SourceLive {
		if tls, known := peerTLS(entry); known {
			m.PeerTLS = model.Known(tls, model.SourceLive, j.Now)
		}
	}
	for _, raw := range entry.PeerURLs {
		if len(j.report.Members) > 1 && local(raw) && !j.oneMachine {
			j.find(PeerURLUnexpected, Warning, m.Name, fmt.Sprintf("its peer URL is %s, which other members can't reach", raw), advice.Do("update its peer URL: until then no other member can join"))
		}
	}
}

// unmatched makes a row for an entry of the member list that belongs to no pod.
func (j *membershipJudge) unmatched(entry model.Listed, match model.Match, teller string) MemberReport {
	name := cmp.Or(entry.Name, entry.ID)
	if slices.ContainsFunc(j.report.Members, func(m MemberReport) bool { return m.Name == name }) {
		name = entry.ID // the name belongs to the member that runs now
	}
	why := "no pod has its name or the host of its peer URL"
	if match.Kind == model.EntryOfOtherID {
		why = j.report.Members[match.Member].Name + " now runs with another ID"
	}
	m := MemberReport{
		Member: model.Member{Name: name, ID: model.Known(entry.ID, model.SourceLive, j.Now)},
		Health: MemberUnhealthy, Reason: string(MemberWithoutPod), Message: "is in the member list, but " + why,
		Basis: model.SourceLive, listed: true, vote: voteUnknown, surplus: true,
	}
	if tls, known := peerTLS(entry); known {
		m.PeerTLS = model.Known(tls, model.SourceLive, j.Now)
	}
	switch {
	case entry.Learner:
		m.vote, m.Role = voteNone, string(v1alpha1.SubStateLearner)
	case j.report.PodsRead:
		m.vote = voteDown
	}
	j.find(MemberWithoutPod, Warning, name, fmt.Sprintf("%s lists it with ID %s, but %s: the entry is left over, and still counts for the quorum", teller, entry.ID, why), advice.Do("remove it from the membership only if it is gone for good"))
	return m
}

// compareLists compares the member lists that the members report.
func (j *membershipJudge) compareLists(reference MemberReport) {
	want := listText(reference.Live.Value.List)
	var differ []string
	for _, m := range j.report.Members {
		if l := m.Live.Value.List; l != nil && listText(l) != want {
			differ = append(differ, m.Name)
		}
	}
	if len(differ) > 0 {
		j.find(MembershipDiffers, Warning, "", fmt.Sprintf("%s and %s report different member lists", reference.Name, strings.Join(differ, ", ")), advice.Lead("compare them", j.connect("status", "--live -o json")))
	}
}

// waiting finds members that can't join because another is a learner: etcd allows one at a time. A voter that has never started blocks no
// other member.
func (j *membershipJudge) waiting() {
	blocker := ""
	for _, m := range j.report.Members {
		if m.listed && (m.Live.Value.Learner || m.Role == string(v1alpha1.SubStateLearner)) {
			blocker = m.Name
		}
	}
	for _, m := range j.report.Members {
		if blocker != "" && !m.listed && m.Name != blocker && m.Reason == string(MemberNotJoined) {
			j.find(LearnerBlocks, Notice, m.Name, "can't join until "+blocker+" is a voter: etcd allows one learner at a time", nil)
		}
	}
}

// newerView reports whether a's member list counts for more than b's: that of a member that serves, has the higher term, leads, and
// has applied more.
func newerView(a, b model.Member) bool {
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

// listText is equal for lists with the same members in the same roles.
func listText(list []model.Listed) string {
	var parts []string
	for _, e := range list {
		parts = append(parts, fmt.Sprint(e.ID, e.Learner))
	}
	slices.Sort(parts)
	return strings.Join(parts, " ")
}

// peerTLS reports whether all peer URLs of an entry are https. known is false if it has none.
func peerTLS(entry model.Listed) (tls, known bool) {
	for _, u := range entry.PeerURLs {
		if !strings.HasPrefix(u, "https://") {
			return false, true
		}
	}
	return len(entry.PeerURLs) > 0, len(entry.PeerURLs) > 0
}

// local reports whether a URL leads to the machine that uses it.
func local(raw string) bool {
	u, err := url.Parse(raw)
	if err != nil {
		return false
	}
	host := u.Hostname()
	return host == "localhost" || strings.HasPrefix(host, "127.") || host == "::1"
}
