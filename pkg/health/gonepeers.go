package health

import (
	"cmp"
	"net"
	"net/url"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/logs"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/manual"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Deleting a node or a pod does not remove its member. Without the member list, only the logs of the others show that.

// missedPeers has a message for each peer that a member keeps trying to reach where its log ends.
func missedPeers(m model.Member) (missed []model.LogEntry) {
	for _, l := range m.Logs {
		if !l.Previous && l.Container == m.PodState.Value.Etcd.Name {
			missed = append(missed, logs.MissedPeers(l.Entries)...)
		}
	}
	return slices.DeleteFunc(missed, func(e model.LogEntry) bool { return e.Repeats+1 < oftenLogged })
}

// gonePeers reports the peers that ready members miss, and that are none of the pods. It returns whether there are any.
func (j *quorumJudge) gonePeers() bool {
	r := &j.report
	ownSet := r.Key.Kind == model.KindStatefulSet && len(r.MemberTasks) == 0 && len(r.Members) == j.size()
	allPods := ownSet || (r.Unmanaged == model.StaticPods && len(r.PodlessNodes) == 0)
	if j.membershipKnown || !allPods || j.advisor.someDown() || j.splitFound {
		return false
	}
	gone := map[string]model.LogEntry{}
	for _, m := range r.Cluster.Members {
		for _, e := range missedPeers(m) {
			if j.Now.Sub(e.Time) < stillLogged && !j.anyMember(func(o model.Member) bool { return mayBe(o, e.Peer) }) {
				gone[e.Peer.ID] = e
			}
		}
	}
	for _, id := range sortedKeys(gone) {
		const remove = "bring it back, and restart no other member until then. Only if it is gone for good, remove its member before you add another"
		peer := gone[id].Peer
		host, _, _ := net.SplitHostPort(peer.Address) // a name that does not resolve has no port
		next := advice.Lead(remove, j.connect("remove-member", id)).That(advice.DiscardsData)
		switch {
		case len(r.Members) < model.Quorum(len(r.Members)+len(gone)):
			next = advice.Lead("bring it back: the others are no quorum without it. Ask them", j.connect("doctor", "--live"))
		case j.onHosts():
			next = advice.Lead(remove, j.advisor.hosts().Remove(manual.Member{ID: id, Address: host}))
		}
		brief := "member " + id + advice.Prefixed(" at ", cmp.Or(host, peer.Address)) + " has no pod"
		j.find(MembersMissing, Warning, "", brief+", and is still in the member list: the others log: "+gone[id].Text, next)
		j.brief(brief)
	}
	return len(gone) > 0
}

// mayBe reports whether a member can be a peer that another one has logged. No member misses itself.
func mayBe(m model.Member, peer model.LoggedPeer) bool {
	if slices.ContainsFunc(missedPeers(m), func(e model.LogEntry) bool { return e.Peer.ID == peer.ID }) {
		return false
	}
	first, _, _ := strings.Cut(m.PodState.Value.Host.PeerURLs, ",")
	u, err := url.Parse(first)
	return err != nil || net.ParseIP(u.Hostname()) == nil || strings.Contains(m.PodState.Value.Host.PeerURLs, peer.Address)
}
