package model

import (
	"net/url"
	"slices"
	"strings"
)

// Match says which member an entry of etcd's member list belongs to, or why it belongs to none.
type Match struct {
	Kind MatchKind
	// Member is the index of the member that the entry belongs to. For EntryOfOtherID, the index refers to the member that has the entry's
	// name or host but runs with another ID. For EntryUnmatched, the index is -1.
	Member int
}

// MatchKind is how an entry was matched.
type MatchKind string

const (
	// EntryByID means that the member itself responds with the entry's ID.
	EntryByID MatchKind = "ByID"
	// EntryByName means that the member has the entry's name. The peer URL is then ignored.
	EntryByName MatchKind = "ByName"
	// EntryByHost means that the workload specifies one of the entry's URLs for the member, or that the host of a URL is the member's pod
	// or address. This match is needed because an entry has no name until etcd has started.
	EntryByHost MatchKind = "ByHost"
	// EntryByLastID means that the entry has the ID that was last published for the member.
	EntryByLastID MatchKind = "ByLastID"
	// EntryOfOtherID means that a member has the entry's name or host, but responds with another ID. Either the entry dates from before the
	// member lost its data, or the entry belongs to a member that is about to start on that host.
	EntryOfOtherID MatchKind = "OfOtherID"
	// EntryUnmatched means that no member has the entry's ID, name or host.
	EntryUnmatched MatchKind = "Unmatched"
)

// Found reports whether the entry belongs to a member.
func (m Match) Found() bool { return m.Kind != EntryOfOtherID && m.Kind != EntryUnmatched }

// MatchEntry finds the member that an entry of etcd's member list belongs to. The criteria, in order of precedence, are the ID that the
// member itself reports, the entry's name, the host of the entry's URLs, and the last published ID. A started member keeps its name
// regardless of the peer URL, so a peer URL alone never overrides a name.
func MatchEntry(entry Listed, members []*Member) Match {
	find := func(is func(*Member) bool) int { return slices.IndexFunc(members, is) }
	// If a member has itself reported a different ID, a matching name or host is not enough.
	answers := func(m *Member) bool { return m.ID.Source == SourceLive }

	if i := find(func(m *Member) bool { return answers(m) && m.ID.Value == entry.ID }); i >= 0 {
		return Match{EntryByID, i}
	}
	other := -1
	if i := find(func(m *Member) bool {
		return entry.Name != "" && (m.Name == entry.Name || m.Pod == entry.Name || m.ListedAs == entry.Name)
	}); i >= 0 {
		if !answers(members[i]) {
			return Match{EntryByName, i}
		}
		other = i
	}
	for _, raw := range slices.Concat(entry.PeerURLs, entry.ClientURLs) {
		i := find(func(m *Member) bool { return slices.Contains(m.URLs, raw) })
		if i < 0 {
			host, pod := hostOf(raw)
			i = find(func(m *Member) bool { return (pod != "" && m.Pod == pod) || (host != "" && m.Address == host) })
		}
		if i >= 0 && other < 0 {
			if !answers(members[i]) {
				return Match{EntryByHost, i}
			}
			other = i
		}
	}
	if i := find(func(m *Member) bool { return !answers(m) && m.ID.Known() && m.ID.Value == entry.ID }); i >= 0 {
		return Match{EntryByLastID, i}
	}
	if other >= 0 {
		return Match{EntryOfOtherID, other}
	}
	return Match{EntryUnmatched, -1}
}

// hostOf returns the host of a URL and the host's first label. If the host is a pod's DNS name, the first label is the pod's name.
func hostOf(raw string) (host, pod string) {
	u, err := url.Parse(raw)
	if err != nil {
		return "", ""
	}
	pod, _, _ = strings.Cut(u.Hostname(), ".")
	return u.Hostname(), pod
}
