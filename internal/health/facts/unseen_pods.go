package facts

import (
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Without Kubernetes objects, members count as services of machines. Their addresses can show that they run in a workload's pods instead.

const (
	// serviceAddress matches the name of a Service, or of a pod behind a Service, in any cluster domain. The group is the namespace.
	serviceAddress = `[a-z0-9]\.([a-z0-9-]+)\.svc\b`
	// shortPodAddress matches POD.SERVICE. The groups are the StatefulSet's name, and the Service's name.
	shortPodAddress = `\b([a-z][a-z0-9-]*)-\d+\.([a-z][a-z0-9-]*)(?:\.[a-z0-9-]+)?:\d`
)

// FindUnseenPods reports whether members that are known only by their endpoints or logs run in a workload's pods. The namespace is empty
// if it is unknown.
func (fs *Facts) FindUnseenPods() (namespace string, found bool) {
	if fs.Cluster.Unmanaged != model.ByEndpoints || fs.Distribution() != nil {
		return "", false
	}
	// Client URLs do not count, because a Service can lead to machines.
	var peers []string
	for _, entry := range fs.MemberList() {
		peers = append(peers, entry.PeerURLs...)
	}
	for _, m := range fs.Cluster.Members {
		peers = append(peers, m.PodState.Value.Host.PeerURLs)
		for _, l := range m.Logs {
			for _, e := range l.Entries {
				peers = append(peers, e.Peer.Address)
			}
		}
	}
	all := strings.Join(peers, " ")
	if name := phrase.Regexp(serviceAddress).FindStringSubmatch(all); name != nil {
		return name[1], true
	}
	isOwnService := func(name []string) bool { return strings.HasPrefix(name[2], name[1]) }
	hasPodName := fs.HasMember(func(m model.Member) bool { return m.Pod != "" && m.PodState.Source == model.SourceLog })
	return "", hasPodName || slices.ContainsFunc(phrase.Regexp(shortPodAddress).FindAllStringSubmatch(all, -1), isOwnService)
}
