package membership

import (
	"cmp"
	"fmt"
	"net"
	"net/url"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/manual"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Deleting a node or a pod does not remove the member from etcd, where the member still counts for the quorum. Without the member list,
// only the logs and flags of the other members show such a member. The user must know about that member, because the cluster tolerates
// fewer failures than the pods suggest.

// reportGonePeers reports the peers that ready members cannot reach, and that match no pod. It returns whether there are any.
func (cp *Comparer) reportGonePeers() bool {
	ownSet := cp.Cluster.Key.Kind == model.KindStatefulSet && !cp.HasAdvancingTask() && len(cp.state.Members) == cp.Size()
	allPods := ownSet || (cp.Cluster.Unmanaged == model.StaticPods && len(cp.Cluster.PodlessNodes) == 0)
	// Unless all expected pods exist and are ready, the unreachable peer may simply be one of those pods.
	if cp.state.IsMemberListKnown || !allPods || cp.IsAnyMemberDown() || cp.state.IsSplit {
		return false
	}
	gone := map[string]model.LogEntry{}
	for _, m := range cp.Cluster.Members {
		for _, e := range diagnosis.ListMissedPeers(m) {
			if cp.Now.Sub(e.Time) < diagnosis.StillLoggedWithin && !cp.HasMember(func(o model.Member) bool { return mayBePeer(o, e.Peer) }) {
				gone[e.Peer.ID] = e
			}
		}
	}
	for _, id := range phrase.SortedKeys(gone) {
		const remove = "bring the member back. Do not restart any other member until then. Only if the member is permanently gone, remove it before you add another member"
		peer := gone[id].Peer
		host, _, _ := net.SplitHostPort(peer.Address) // A name that does not resolve has no port.
		next := advice.Lead(remove, cp.advisor.Connection.RunOnMembers("remove-member", id)).That(advice.DiscardsData)
		switch {
		case len(cp.state.Members) < model.Quorum(len(cp.state.Members)+len(gone)):
			// Removing a member needs a quorum too.
			next = advice.Lead("bring the member back, because the other members are too few for a quorum. Query the other members", cp.advisor.Connection.RunOnMembers("doctor", "--live"))
		case cp.IsOnHosts():
			next = advice.Lead(remove, cp.advisor.Hosts.DescribeHosts().Remove(manual.Member{ID: id, Address: host}))
		}
		brief := "member " + id + advice.Prefixed(" at ", cmp.Or(host, peer.Address)) + " has no pod"
		cp.found.Add(finding.MembersMissing, finding.Warning, "", brief+", but is still in the member list. The other members log: "+gone[id].Text, next)
		cp.found.SetBrief(brief)
	}
	return len(gone) > 0
}

// mayBePeer reports whether m can be the peer that another member has logged. A member never logs itself as unreachable.
func mayBePeer(m model.Member, peer model.LoggedPeer) bool {
	if slices.ContainsFunc(diagnosis.ListMissedPeers(m), func(e model.LogEntry) bool { return e.Peer.ID == peer.ID }) {
		return false
	}
	first, _, _ := strings.Cut(m.PodState.Value.Host.PeerURLs, ",")
	u, err := url.Parse(first)
	// A DNS name cannot be compared with the logged address. Assume a match then, so that the advice never removes a member that has a pod.
	return err != nil || net.ParseIP(u.Hostname()) == nil || strings.Contains(m.PodState.Value.Host.PeerURLs, peer.Address)
}

// reportControlPlaneGaps reports members that a cluster of static pods may still list although they have no pod, and a control plane of
// only two members.
func (cp *Comparer) reportControlPlaneGaps() {
	if cp.state.IsMemberListKnown || len(cp.state.Members) == 0 {
		return
	}
	// The flags of the member that joined last name all members of that time. The first member names only itself, even if its pod is the
	// newest. The limit of 2 therefore prefers all members that name a peer, and the creation time decides among them.
	newest := slices.MaxFunc(cp.state.Members, func(a, b tally.Member) int {
		return cmp.Or(cmp.Compare(min(len(a.PodState.Value.PeerNames()), 2), min(len(b.PodState.Value.PeerNames()), 2)), a.Created.Compare(b.Created))
	})
	gone := slices.Clone(cp.Cluster.PodlessNodes)
	for _, name := range newest.PodState.Value.PeerNames() {
		if !slices.Contains(gone, name) && !slices.ContainsFunc(cp.state.Members, func(m tally.Member) bool {
			host, _, _ := strings.Cut(m.PodState.Value.Node, ".")
			// Distributions name a member after its node, sometimes with a suffix. A pod whose node is unknown could be any member.
			namedAfterNode := host != "" && strings.HasPrefix(name, host)
			return namedAfterNode || m.Name == name || m.PodState.Value.Node == ""
		}) {
			gone = append(gone, name)
		}
	}
	n := len(cp.state.Members)
	check := "check the member list (use remove-member only for a machine that is permanently gone)"
	see := cp.advisor.Connection.RunOnMembers("doctor", "--live")
	spare := fmt.Sprintf(". With %s, the cluster cannot tolerate another failure", plural.Of(n, "member"))
	if n != 2 {
		spare = ""
	}
	add := func(s finding.Severity, message string, next advice.Steps) {
		// Keep the advice to query the members even for files, because nothing else can settle the question.
		cp.found.Findings = append(cp.found.Findings, finding.Finding{Code: finding.MembersMissing, Severity: s, Message: message, Steps: next})
	}
	listed := " has no pod, but may still be in the member list and count for the quorum"
	switch {
	case len(cp.Cluster.PodlessNodes) > 0:
		add(finding.Warning, "control-plane node "+strings.Join(cp.Cluster.PodlessNodes, ", ")+" runs no etcd pod, and may still be in the member list"+spare,
			advice.Lead("check the kubelet and etcd's manifest on that node. Do not restart any other member. Check the member list", see))
	case len(gone) > 0 && n%2 == 0:
		// Control planes normally have an odd size, so an even number of pods suggests that the member was lost and not replaced.
		add(finding.Warning, strings.Join(gone, ", ")+listed+": --initial-cluster of "+newest.Name+" names the member"+spare, advice.Lead("before you add a node, "+check, see))
	case len(gone) > 0 && n > 1:
		add(finding.Notice, strings.Join(gone, ", ")+listed+": --initial-cluster of "+newest.Name+" names the member, which is also the case after a clean replacement", advice.Lead("before you add a node, "+check, see))
	case n == 2:
		add(finding.Warning, "the control plane has only 2 members, and needs 3 to tolerate a failure", advice.Lead("add a third control-plane node, but first "+check, see))
	}
}
