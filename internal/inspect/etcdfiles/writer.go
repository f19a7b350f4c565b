package etcdfiles

import (
	"cmp"
	"net"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/logs"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// The end of a log rarely says which member wrote it, and the members that serve log the most about a member that is down. This file
// weighs the evidence for the writer of a log.

// writer is what a log and its file name show of the member that wrote the log.
type writer struct {
	Log
	logs.Origin
}

// identity is what a member can be recognized by.
type identity struct {
	name, id string
	// addresses are the HOST:PORT of the member's URLs.
	addresses []string
	// hosts are the hosts of those addresses, unless another member may have the same host.
	hosts  []string
	serves bool
}

// identify returns the identities of the members, in the same order. The list can be nil.
func identify(members []model.Member, list []model.Listed) []identity {
	all, users := make([]identity, len(members)), map[string]int{}
	for i, m := range members {
		live := m.Live.Value
		who := identity{name: m.Name, id: m.ID.Value, serves: live.Serves || (m.DBSize.Known() && live.Err+live.ServeErr == "")}
		urls := []string{live.Endpoint}
		if at := slices.IndexFunc(list, func(l model.Listed) bool { return l.ID == who.id }); at >= 0 {
			urls = slices.Concat(urls, list[at].PeerURLs, list[at].ClientURLs)
		}
		for _, url := range urls {
			name, _, err := net.SplitHostPort(host(url))
			if err != nil || (isLocal(url) && url != live.Endpoint) {
				continue
			}
			who.addresses = append(who.addresses, host(url))
			if !isLocal(url) && !slices.Contains(who.hosts, name) {
				who.hosts = append(who.hosts, name)
				users[name]++
			}
		}
		all[i] = who
	}
	for i := range all {
		all[i].hosts = slices.DeleteFunc(all[i].hosts, func(name string) bool { return users[name] > 1 })
	}
	return all
}

func (w writer) baseName() string {
	return strings.TrimSuffix(filepath.Base(w.File), filepath.Ext(w.File))
}

// podFolder matches the path of a log in a report, if the pod has the name of a StatefulSet's pod. The groups are the namespace and the pod.
var podFolder = regexp.MustCompile(`(?:^|/)logs/([^/]+)/([^/]+-\d+)/[^/]+\.log$`)

// pod returns the pod that the file's path names, or an empty string. The pods in kube-system are named after their machines.
func (w writer) pod() string {
	if found := podFolder.FindStringSubmatch(filepath.ToSlash(w.File)); found != nil && found[1] != "kube-system" {
		return found[2]
	}
	return ""
}

// name returns a name for a writer that is not a known member.
func (w writer) name() string {
	return cmp.Or(w.Name, w.pod(), w.ID, w.Machine, strings.ReplaceAll(w.baseName(), " ", "-"))
}

// findProven returns the index of the member that the evidence shows to be the writer, or -1. isComplete is true if there are no other members.
func (w writer) findProven(members []identity, isComplete bool) int {
	isLastLeft := func(identity) bool { return isComplete && len(members) > 1 && w.Name+w.ID == "" }
	// The strongest evidence comes first. A user may name a file after the member that the log is about.
	for _, isWriter := range []func(identity) bool{w.hasSameID, w.hasSameName, w.hasSameAddress, w.isNamedAfter, isLastLeft} {
		var found []int
		for i, m := range members {
			if isWriter(m) && (w.hasSameID(m) || !w.namesAsPeer(m)) {
				found = append(found, i)
			}
		}
		if len(found) == 1 {
			return found[0]
		}
	}
	return -1
}

// findLikely returns the index of the only member, or of the only member that does not serve if the log shows a failure of its writer. Otherwise
// it returns -1.
func (w writer) findLikely(members []identity) (member int, isAssumed bool) {
	mayFail := func(m identity) bool { return !m.serves || len(members) == 1 }
	i := slices.IndexFunc(members, mayFail)
	if i < 0 || slices.ContainsFunc(members[i+1:], mayFail) || w.namesAsPeer(members[i]) {
		return -1, false
	}
	if len(members) == 1 {
		return i, false
	}
	state, _ := logs.End(w.Entries)
	hasError := slices.ContainsFunc(w.Entries, func(e model.LogEntry) bool { return e.Level >= model.LogError })
	if state == logs.Working || (state == logs.Unclear && !hasError) {
		return -1, false
	}
	return i, true
}

func (w writer) hasSameID(m identity) bool { return w.ID != "" && m.id == w.ID }

func (w writer) hasSameName(m identity) bool { return w.Name != "" && m.name == w.Name }

func (w writer) hasSameAddress(m identity) bool {
	isAdvertised := func(url string) bool { return slices.Contains(m.addresses, host(url)) }
	// Every member may advertise a loopback address, so such an address identifies only a member of which nothing else is known.
	hasClientURL := isAdvertised(w.ClientURLs) && (!isLocal(w.ClientURLs) || m.name == host(w.ClientURLs))
	return hasClientURL || isAdvertised(w.PeerURLs) || slices.Contains(m.hosts, w.Address)
}

// isNamedAfter reports whether the file or the machine has the member's name.
func (w writer) isNamedAfter(m identity) bool {
	return slices.ContainsFunc([]string{m.name, distribution.K3s.NodeOf(m.name)}, func(name string) bool {
		before, endsWithName := strings.CutSuffix(w.baseName(), name)
		return name == w.Machine || (endsWithName && (before == "" || strings.ContainsAny(before[len(before)-1:], "-_.@ ")))
	})
}

// namesAsPeer reports whether the log shows the member as a peer of the writer. A member does not name itself as its peer.
func (w writer) namesAsPeer(m identity) bool {
	return slices.Contains(w.Peers, m.id) || slices.ContainsFunc(w.Entries, func(e model.LogEntry) bool {
		name, _, err := net.SplitHostPort(e.Peer.Address)
		if err != nil {
			name = e.Peer.Address // A name that does not resolve has no port.
		}
		return name != "" && (e.Peer.ID == m.id || slices.Contains(m.addresses, e.Peer.Address) || slices.Contains(m.hosts, name))
	})
}
