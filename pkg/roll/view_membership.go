package roll

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// answers are what the members say of their cluster.
type answers struct {
	// clusters are the members by the cluster ID that they answer with.
	clusters map[string][]string
	// lists are the different member lists of the voters that answer linearizable reads, who are these voters, and leaders the IDs
	// that they name as leader. Only such voters are up to date.
	lists   map[string][]model.Listed
	who     []string
	leaders map[string]bool
	// why says why a member list is missing.
	why string
}

func (l *viewBuilder) answers() answers {
	a := answers{clusters: map[string][]string{}, lists: map[string][]model.Listed{}, leaders: map[string]bool{}}
	unasked := "" // often a missing right of ours
	for i := range l.cluster.Members {
		m := &l.cluster.Members[i]
		live, asked := m.Live.Get()
		if !asked || live.Err != "" {
			if unasked == "" && (live.NotAsked || live.Refused) {
				unasked = m.Name + " could not be asked: " + live.Err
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
			a.why = m.Name + " did not return it" + advice.Prefixed(": ", live.ListErr)
			continue
		}
		a.who = append(a.who, m.Name)
		a.lists[fingerprint(live.List)] = live.List
	}
	a.why = cmp.Or(a.why, "no member answers linearizable reads"+advice.Prefixed("; ", unasked))
	return a
}

// membership is known where all voters that are up to date return the same member list.
func (l *viewBuilder) membership() {
	a, m := l.answers(), &l.Membership
	m.Split = split(a.clusters, string(l.task.Status.ClusterID))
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
		l.list(list)
	}
	if len(a.leaders) > 1 {
		return
	}
	for i := range l.Members {
		if o := &l.Members[i]; o.ID != "" && a.leaders[o.ID] {
			m.Leader = o.Name
		}
	}
}

// split says which members belong to which cluster, where there is more than one, or another one than the task began on.
func split(clusters map[string][]string, began string) string {
	var parts []string
	for _, id := range slices.Sorted(maps.Keys(clusters)) {
		parts = append(parts, strings.Join(clusters[id], ", ")+" in "+id)
	}
	switch {
	case len(clusters) > 1:
		return strings.Join(parts, "; ")
	case len(clusters) == 1 && began != "" && clusters[began] == nil:
		return parts[0] + ", but the task began on " + began
	}
	return ""
}

// fingerprint is equal for equal member lists.
func fingerprint(list []model.Listed) string {
	var entries []string
	for _, e := range list {
		urls := slices.Sorted(slices.Values(e.PeerURLs))
		entries = append(entries, fmt.Sprintf("%s %t %s", e.ID, e.Learner, strings.Join(urls, ",")))
	}
	slices.Sort(entries)
	return strings.Join(entries, ";")
}

// list gives each member its entry in the member list. Entries of no desired member are strangers.
func (l *viewBuilder) list(entries []model.Listed) {
	members := make([]*model.Member, len(l.Members))
	for i := range l.Members {
		members[i] = l.withJoinURLs(l.observed(l.Members[i].Name))
	}
	strangers := &l.Membership.Strangers
	for _, e := range entries {
		if e.Learner {
			l.Membership.Learners++
		} else {
			l.Membership.Voters++
		}
		match := model.MatchEntry(e, members)
		if match.Member < 0 {
			*strangers = append(*strangers, cmp.Or(e.Name, e.ID))
			continue
		}
		switch m := &l.Members[match.Member]; {
		case members[match.Member].SourceCluster:
			m.enter(e) // it votes, and is no stranger: druid removes it when the Etcd no longer specifies it
		case !m.Wanted:
			*strangers = append(*strangers, cmp.Or(e.Name, e.ID))
			m.enter(e)
		case !match.Found(), m.Listed != NotListed:
			// A former member of this name, which never comes back: its pod runs another one now.
			*strangers = append(*strangers, fmt.Sprintf("%s (%s)", cmp.Or(e.Name, m.Name), e.ID))
		default:
			m.enter(e)
		}
	}
}

// observed is what is known of a member. Of one that only the workload or the task names, that is its name.
func (l *viewBuilder) observed(name string) *model.Member {
	for i := range l.cluster.Members {
		if m := &l.cluster.Members[i]; m.Name == name {
			return m
		}
	}
	return &model.Member{Name: name, Pod: name}
}

// enter records a member's entry in the member list.
func (m *Member) enter(e model.Listed) {
	m.Join.PeerURLs = e.PeerURLs
	if !m.Answers {
		m.ID = e.ID
	}
	switch started := e.Name != "" && len(e.ClientURLs) > 0; {
	case e.Learner && started:
		m.Listed = Learner
	case e.Learner:
		m.Listed = UnstartedLearner
	case started || m.Answers:
		m.Listed = Voter
	default:
		m.Listed = Unstarted
	}
}
