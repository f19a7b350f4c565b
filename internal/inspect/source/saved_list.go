package source

import (
	"net/url"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Only etcd's member list shows a voter that has no pod. Users therefore save the list beside their objects. The list does
// not name its cluster, so this file finds the cluster by the peer URLs.

// placeMemberList records the member list from the files, if the list belongs to exactly one cluster. It reports whether
// the list is used.
func (f *fileSink) placeMemberList(list []model.Listed) bool {
	if len(list) == 0 {
		return false
	}
	s := f.set
	var named, matching []model.Key
	for _, name := range f.Names {
		named = append(named, model.Key{Namespace: f.Namespace, Kind: model.KindStatefulSet, Name: name})
	}
	problems := s.Problems // The caller's own call of Clusters adds the same problems again.
	for _, c := range s.Clusters(named...) {
		if (f.Namespace == "" || f.Namespace == c.Key.Namespace) && isListOf(&c, list) {
			matching = append(matching, c.Key)
		}
	}
	if s.Problems = problems; len(matching) == 1 {
		s.savedLists = map[model.Key][]model.Listed{matching[0]: list}
	}
	return len(matching) == 1
}

// withSavedLists adds the member list from the files to its cluster.
func (s *Set) withSavedLists(clusters []model.Cluster) []model.Cluster {
	for i := range clusters {
		if list := s.savedLists[clusters[i].Key]; list != nil {
			clusters[i].SavedList = list
		}
	}
	return clusters
}

// isListOf reports whether a member list has a peer URL of the cluster, and one of each member that is ready. A list that
// lacks a ready member is truncated or outdated. A list that repeats a name combines the lists of several clusters or times.
func isListOf(c *model.Cluster, list []model.Listed) (isMatch bool) {
	for _, m := range c.Members {
		entries := 0
		for _, e := range list {
			if e.Name != "" && e.Name == m.Name {
				entries++
			}
		}
		isListed := slices.ContainsFunc(list, func(e model.Listed) bool {
			return slices.ContainsFunc(e.PeerURLs, func(raw string) bool { return isPeerURLOf(c, &m, raw) })
		})
		if entries > 1 || (!isListed && m.PodState.Value.Etcd.Ready) {
			return false
		}
		isMatch = isMatch || isListed
	}
	return isMatch
}

// isPeerURLOf reports whether a URL is in the member's settings, or has a DNS name of the member's pod.
func isPeerURLOf(c *model.Cluster, m *model.Member, raw string) bool {
	if slices.Contains(m.URLs, raw) || slices.Contains(strings.Split(m.PodState.Value.Host.PeerURLs, ","), raw) {
		return true
	}
	u, err := url.Parse(raw)
	if err != nil || m.Pod == "" {
		return false
	}
	// The name is POD.SERVICE.NAMESPACE.svc.DOMAIN, and may end after any of these parts.
	labels := strings.Split(u.Hostname(), ".")
	for i, want := range []string{m.Pod, c.Access.Service, c.Key.Namespace} {
		if i < len(labels) && want != "" && labels[i] != want {
			return false
		}
	}
	return true
}
