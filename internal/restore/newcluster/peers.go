package newcluster

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Restored members find each other through the member list in their new data. With wrong peer URLs in that list, the members cannot form a
// quorum.

// Peers returns the members of a cluster that is restored from a member's data. The peer URLs come from the members' settings, or else from the
// source's member list. The result ok is false if neither provides the URLs of some member.
func Peers(v *restore.View, source *v1alpha1.RestoreData) (all []restore.Peer, ok bool) {
	var voters []restore.Peer
	for _, voter := range source.Voters {
		voters = append(voters, restore.Peer{Name: voter.Name, PeerURLs: voter.PeerURLs})
	}
	all = listPeers(v)
	for i := range all {
		if all[i].PeerURLs = v.Members[i].PeerURLs; !hasDistinctPeerURLs(v) {
			all[i].PeerURLs = restore.URLsOf(all[i].Name, all, voters)
		}
		if len(all[i].PeerURLs) == 0 {
			return nil, false
		}
	}
	return all, true
}

// PeersForExternalSource returns the members of a cluster that is restored from an external source. Peer URLs are set only if the cluster is fresh
// and its settings can be read. Otherwise, the workers derive the URLs from the snapshot's member list, and thereby reject a snapshot of another
// cluster.
func PeersForExternalSource(v *restore.View) []restore.Peer {
	all := listPeers(v)
	for i := range all {
		switch {
		// The settings are unreadable or ambiguous, so only the snapshot's member list can provide the URLs.
		case !hasDistinctPeerURLs(v):
		case v.IsFresh():
			all[i].PeerURLs = v.Members[i].PeerURLs
		default:
			all[i].Advertised = v.Members[i].PeerURLs
		}
	}
	return all
}

// listPeers returns the members of the restored cluster without peer URLs.
func listPeers(v *restore.View) (all []restore.Peer) {
	for _, m := range v.Members {
		p := restore.Peer{Name: m.Name}
		if m.NameOfPod() != m.Name {
			p.Pod = m.NameOfPod()
		}
		all = append(all, p)
	}
	return all
}

// hasDistinctPeerURLs reports whether every member's settings have peer URLs that no other member has. These URLs are preferred, because a stored
// member list can be older than a change of port or scheme.
func hasDistinctPeerURLs(v *restore.View) bool {
	var all []string
	for _, m := range v.Members {
		if len(m.PeerURLs) == 0 || slices.ContainsFunc(m.PeerURLs, func(u string) bool { return slices.Contains(all, u) }) {
			return false
		}
		all = append(all, m.PeerURLs...)
	}
	return true
}
