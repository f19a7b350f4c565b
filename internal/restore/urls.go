package restore

import (
	"cmp"
	"maps"
	"net/url"
	"slices"
	"strings"
)

// A restore writes the full member list into the new data, so the restore needs the peer URLs of every member. The list in a snapshot can lack
// a member, or can belong to another cluster. Pods of a StatefulSet have URLs of one pattern, which helps in both cases.

// URLsOf returns a member's peer URLs according to a stored list of voters. If the list lacks the member, URLsOf takes another voter's
// URLs, and replaces the name of that voter or its pod. The argument all lists the cluster's members, because a stored name can be
// different or missing.
func URLsOf(member string, all []Peer, voters []Peer) []string {
	for _, v := range voters {
		if v.Name == member {
			return v.PeerURLs
		}
	}
	pod, own := member, map[string]string{} // The map own gives the replacement for each name.
	if i := slices.IndexFunc(all, func(p Peer) bool { return p.Name == member && p.Pod != "" }); i >= 0 {
		pod = all[i].Pod
	}
	for _, p := range all {
		own[p.Name], own[p.Pod] = member, pod
	}
	for _, v := range voters {
		joined, name := strings.Join(v.PeerURLs, ","), ""
		for _, n := range append(slices.Sorted(maps.Keys(own)), v.Name) {
			if len(n) > len(name) && strings.Contains(joined, n) { // Prefer main-10 to main-1.
				name = n
			}
		}
		if name == "" {
			continue
		}
		urls := slices.Clone(v.PeerURLs)
		for i := range urls {
			urls[i] = strings.ReplaceAll(urls[i], name, cmp.Or(own[name], member))
		}
		return urls
	}
	if len(all) == 1 && len(voters) == 1 { // A single member has no peers, and often keeps etcd's default name and URL.
		return voters[0].PeerURLs
	}
	return nil
}

// Foreign reports whether a peer URL names a pod of another StatefulSet or namespace. It returns false for a URL of an unknown form.
func Foreign(peerURL, member, namespace, service string) bool {
	u, err := url.Parse(peerURL)
	if err != nil || service == "" {
		return false
	}
	// The host is POD.SERVICE.NAMESPACE, or NAME.NAMESPACE if each pod has its own Service. A member's name can have a prefix.
	host := strings.Split(u.Hostname(), ".")
	// A host that does not begin with the pod's name may be any DNS name, so its other parts prove nothing about the Service or the namespace.
	if len(host) < 2 || (member != host[0] && !strings.HasSuffix(member, "-"+host[0])) || host[1] == namespace {
		return false
	}
	return host[1] != service || (len(host) > 2 && host[2] != namespace)
}
