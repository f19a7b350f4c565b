package builder

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// responses contains what the members report about their cluster. Quorum is computed from etcd's member list, but a lagging or disconnected
// member can return an old list. The responses are therefore compared before one is trusted.
type responses struct {
	// clusters lists the members by the cluster ID that they report.
	clusters map[string][]string
	// These fields only cover voters that serve linearizable reads, because only those are up to date. lists has their distinct member lists, who has
	// their names, and leaders has the IDs that they report as leader.
	lists   map[string][]model.Listed
	who     []string
	leaders map[string]bool
	// why says why a member list is missing.
	why string
}

func (b *viewBuilder) collectResponses() responses {
	a := responses{clusters: map[string][]string{}, lists: map[string][]model.Listed{}, leaders: map[string]bool{}}
	unasked := "" // The cause is often a missing permission.
	for i := range b.cluster.Members {
		m := &b.cluster.Members[i]
		live, asked := m.Live.Get()
		if !asked || live.Err != "" {
			if unasked == "" && (live.NotAsked || live.Refused) {
				unasked = m.Name + " could not be queried: " + live.Err
			}
			if live.Serves {
				a.why = cmp.Or(a.why, m.Name+" serves, but did not return its status: "+live.Err)
			}
			continue
		}
		if m.ClusterID.Source == model.SourceLive {
			a.clusters[m.ClusterID.Value] = append(a.clusters[m.ClusterID.Value], m.Name)
		}
		if !live.Serves || live.Learner {
			continue
		}
		a.leaders[live.Leader] = true
		if live.List == nil {
			a.why = m.Name + " did not return the member list" + advice.Prefixed(": ", live.ListErr)
			continue
		}
		a.who = append(a.who, m.Name)
		a.lists[fingerprint(live.List)] = live.List
	}
	a.why = cmp.Or(a.why, "no member responds to linearizable reads"+advice.Prefixed("; ", unasked))
	return a
}

// addMembership adds the member list and the leader. The list is known if all voters that are up to date return the same list.
func (b *viewBuilder) addMembership() {
	a, m := b.collectResponses(), &b.Membership
	m.Split = describeSplit(a.clusters, string(b.task.Status.ClusterID))
	if len(a.clusters) == 1 {
		m.ClusterID = slices.Collect(maps.Keys(a.clusters))[0]
	}
	switch len(a.lists) {
	case 0:
		m.Why = a.why
		return
	case 1:
		m.Known = true
	default:
		m.Why = strings.Join(a.who, ", ") + " return different lists"
		return
	}
	for _, list := range a.lists {
		b.matchEntries(list)
	}
	if len(a.leaders) > 1 {
		// The voters disagree, as they can during an election. The leader stays unknown, which makes the task wait.
		return
	}
	for i := range b.Members {
		if o := &b.Members[i]; o.ID != "" && a.leaders[o.ID] {
			m.Leader = o.Name
		}
	}
}

// describeSplit says which members belong to which cluster. It returns an empty string if there is only one cluster, and the task began on that
// cluster.
func describeSplit(clusters map[string][]string, began string) string {
	var parts []string
	for _, id := range slices.Sorted(maps.Keys(clusters)) {
		parts = append(parts, strings.Join(clusters[id], ", ")+" with cluster ID "+id)
	}
	switch {
	case len(clusters) > 1:
		return strings.Join(parts, "; ")
	case len(clusters) == 1 && began != "" && clusters[began] == nil:
		return parts[0] + ", but the task began on cluster ID " + began
	}
	return ""
}

// fingerprint returns a string that is equal for equal member lists.
func fingerprint(list []model.Listed) string {
	var entries []string
	for _, e := range list {
		urls := slices.Sorted(slices.Values(e.PeerURLs))
		entries = append(entries, fmt.Sprintf("%s %t %s", e.ID, e.Learner, strings.Join(urls, ",")))
	}
	slices.Sort(entries)
	return strings.Join(entries, ";")
}

// matchEntries gives each member its entry in the member list. Entries that belong to no desired member go into Membership.Strangers.
func (b *viewBuilder) matchEntries(entries []model.Listed) {
	members := make([]*model.Member, len(b.Members))
	for i := range b.Members {
		members[i] = b.withJoinURLs(b.findObserved(b.Members[i].Name))
	}
	strangers := &b.Membership.Strangers
	for _, e := range entries {
		if e.Learner {
			b.Membership.Learners++
		} else {
			b.Membership.Voters++
		}
		match := model.MatchEntry(e, members)
		if match.Member < 0 {
			*strangers = append(*strangers, cmp.Or(e.Name, e.ID))
			continue
		}
		switch m := &b.Members[match.Member]; {
		case members[match.Member].SourceCluster:
			setEntry(m, e) // This voter is expected. etcd-druid removes the entry when the Etcd no longer specifies the member.
		case !m.Wanted:
			// A scale-in has left the entry behind. A voter counts towards the size of the quorum until its entry is removed.
			*strangers = append(*strangers, cmp.Or(e.Name, e.ID))
			setEntry(m, e)
		case !match.Found(), m.Listed != view.NotListed:
			// The entry belongs to an earlier member of this name, which never comes back because the pod runs another member.
			*strangers = append(*strangers, fmt.Sprintf("%s (%s)", cmp.Or(e.Name, m.Name), e.ID))
		default:
			setEntry(m, e)
		}
	}
}

// setEntry records a member's entry in the member list.
func setEntry(m *view.Member, e model.Listed) {
	m.Join.PeerURLs = e.PeerURLs
	if !m.Answers {
		m.ID = e.ID
	}
	// etcd fills in the name and the client URLs when a member first starts.
	switch started := e.Name != "" && len(e.ClientURLs) > 0; {
	case e.Learner && started:
		m.Listed = view.Learner
	case e.Learner:
		m.Listed = view.UnstartedLearner
	case started || m.Answers:
		m.Listed = view.Voter
	default:
		m.Listed = view.Unstarted
	}
}
