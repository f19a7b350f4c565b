package health

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/manual"
	"github.com/etcdmember/kubectl-etcdmember/internal/plural"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Not every etcd is a StatefulSet whose pods form one cluster. The others are named as what they are, and get advice that fits them.

// reasonProxy is the reason of what was taken for a member, and only forwards to members.
const reasonProxy = "Proxy"

func isProxy(m model.Member) bool { return m.Live.Value.Proxy || m.PodState.Value.Proxy }

// noMembers judges what only leads to an etcd: proxies, and clients that name its URLs. It reports whether the cluster is nothing but that.
func (j *quorumJudge) noMembers() bool {
	r := &j.report
	members := r.Cluster.Members
	proxies := len(members) > 0 && !slices.ContainsFunc(members, func(m model.Member) bool { return !isProxy(m) })
	switch {
	case proxies:
		r.Message = "this is etcd's gRPC proxy, and no member"
		message := r.Message + ": it says nothing about the members behind it"
		if l := members[0].Live.Value; l.Serves {
			message += ", except that they answer a linearizable read"
		} else if l.ServeErr != "" {
			message += ", but a linearizable read through it fails: " + l.ServeErr
		}
		for _, m := range members {
			r.Members = append(r.Members, MemberReport{Member: m, Health: MemberUnknown, Reason: reasonProxy, Message: r.Message, vote: voteNone})
		}
		r.Findings = append(r.Findings, Finding{Code: MemberNotAsked, Severity: Warning, Message: message,
			Steps: new(advice.Do("ask the members at their own URLs, which are in the proxy's --endpoints", advice.Plugin("doctor --endpoints URL,URL,URL")))})
	case r.Unmanaged == model.NotInPods && len(members) == 0:
		r.Message = r.Outside.Sign
		j.find(MemberNotAsked, Warning, "", r.Message+", at "+strings.Join(r.Outside.Endpoints, ", "), j.askOutside())
	default:
		return false
	}
	r.Verdict, r.Reason, r.Quorum.State, r.Cluster.Members = Unknown, MemberNotAsked, QuorumIsUnknown, nil
	return true
}

// askOutside says how to ask members that run in no pod.
func (j *quorumJudge) askOutside() advice.Steps {
	o := j.report.Outside
	urls := cmp.Or(strings.Join(o.Endpoints, ","), "https://HOST:2379")
	command := advice.Plugin("doctor").With("--endpoints", urls).OnNode()
	switch {
	case o.CA != "":
		return advice.Do("ask the members, as root on a node that has these files", command.With(manual.TLSFlags(o.CA, o.Cert, o.Key)))
	case j.distribution() == distribution.Talos:
		return advice.Do("ask the members with 'talosctl etcd status', or with their certificates (--cacert, --cert, --key)", command)
	case strings.Contains(urls, "https:"):
		return advice.Do("ask the members, with their certificates (--cacert, --cert, --key)", command)
	}
	return advice.Do("ask the members", command)
}

// nodeMember judges a member that a node runs by itself.
func (j *memberJudge) nodeMember(m *MemberReport) vote {
	n := m.Node.Value
	m.Basis = model.SourceNode
	const gone = "bring the machine back, and restart no other server"
	switch {
	case n.Ready == "Unknown":
		v := j.unsure(NodeLost, m, string(NodeLost), "its node has not reported"+j.lasted(n.Since)+"; while its member is down and listed, no new one can join", advice.Do(gone))
		j.brief("its node has not reported" + j.lasted(n.Since))
		return v
	case n.Voter.Status == "False" && strings.Contains(n.Voter.Reason, "Learner"):
		return j.liveLearner(m)
	case n.Voter.Status == "False":
		return j.down(MemberNotServing, m, n.Voter.Reason, "its node reports that it is no healthy voter"+because(n.Voter.Reason, oneLine(n.Voter.Message)),
			advice.Do("read the log of the server on that node (journalctl -u k3s, or -u rke2-server), and restart no other server"))
	case n.Voter.Status == "True" && n.Ready == "True":
		m.set(MemberHealthy, "", "")
		return voteUp
	}
	m.set(MemberUnknown, string(NotProven), "its node reports, which proves nothing about its member")
	return voteUnknown
}

// shape reports what follows from the kind of cluster.
func (j *quorumJudge) shape() {
	if j.gonePeers() {
		return
	}
	switch j.report.Unmanaged {
	case model.NotInPods:
		j.find(MemberNotAsked, Notice, "", j.report.Outside.Sign+": only the nodes were judged", j.askOutside())
	case model.StaticPods:
		j.controlPlane()
	case model.OwnPods, model.ByEndpoints:
	}
	j.independent()
}

// controlPlane reports members that a cluster of static pods may still list, although they have no pod. Deleting a node removes its pod, and not its member.
func (j *quorumJudge) controlPlane() {
	r := &j.report
	if j.membershipKnown || len(r.Members) == 0 {
		return
	}
	// The member that has joined last names all that there were then.
	newest := slices.MaxFunc(r.Members, func(a, b MemberReport) int {
		return cmp.Or(cmp.Compare(min(len(a.PodState.Value.PeerNames()), 2), min(len(b.PodState.Value.PeerNames()), 2)), a.Created.Compare(b.Created))
	})
	gone := slices.Clone(r.PodlessNodes)
	for _, name := range newest.PodState.Value.PeerNames() {
		if !slices.Contains(gone, name) && !slices.ContainsFunc(r.Members, func(m MemberReport) bool {
			host, _, _ := strings.Cut(m.PodState.Value.Node, ".")
			namedAfterNode := host != "" && strings.HasPrefix(name, host)
			return namedAfterNode || m.Name == name || m.PodState.Value.Node == ""
		}) {
			gone = append(gone, name)
		}
	}
	n := len(r.Members)
	check := "see the member list, and remove an entry only if its machine is gone for good (remove-member), before you add a node"
	see := j.connect("doctor", "--live")
	spare := fmt.Sprintf("; %s survive the loss of no further one", plural.Of(n, "member"))
	if n != 2 {
		spare = ""
	}
	add := func(s Severity, message string, next advice.Steps) {
		// For files too: only the members can settle it.
		r.Findings = append(r.Findings, Finding{Code: MembersMissing, Severity: s, Message: message, Steps: &next})
	}
	listed := " has no pod, and may still be in the member list, where it counts for the quorum"
	switch {
	case len(r.PodlessNodes) > 0:
		add(Warning, "control-plane node "+strings.Join(r.PodlessNodes, ", ")+" runs no etcd pod, and may still be in the member list"+spare,
			advice.Lead("check the kubelet and etcd's manifest on that node, restart no other member, and see the member list", see))
	case len(gone) > 0 && n%2 == 0:
		add(Warning, strings.Join(gone, ", ")+listed+": --initial-cluster of "+newest.Name+" names it"+spare, advice.Lead(check, see))
	case len(gone) > 0 && n > 1:
		add(Notice, strings.Join(gone, ", ")+listed+": --initial-cluster of "+newest.Name+" names it, as it also does after a clean replacement", advice.Lead(check, see))
	case n == 2:
		add(Warning, "the control plane has only 2 members, one short of tolerating a failure", advice.Lead("add a third control-plane node, but first "+strings.TrimSuffix(check, ", before you add a node"), see))
	}
}

// independent judges pods of which each starts a cluster of its own. They do not vote for each other.
func (j *quorumJudge) independent() {
	r := &j.report
	if len(r.Members) < 2 || slices.ContainsFunc(r.Members, func(m MemberReport) bool {
		return !m.PodState.Value.Alone || len(m.Live.Value.List) > 1 || m.Published.Source == model.SourceAgent
	}) {
		return
	}
	var serving []string
	serves := func(m MemberReport) bool {
		return m.ready() || (m.Health == MemberUnknown && m.PodState.Value.Etcd.Ready && j.lostNode(m.Member) == "")
	}
	for _, m := range r.Members {
		if serves(m) {
			serving = append(serving, m.Name)
		}
	}
	switch {
	case len(serving) > 1:
		r.Findings = slices.DeleteFunc(r.Findings, func(f Finding) bool {
			return slices.Contains([]Code{ClusterSplit, DuplicateMemberID, SeveralLeaders, NotProven, NotInMembership, MembershipDiffers}, f.Code)
		})
		j.splitFound, j.severalClusters = true, true
		j.find(ClusterSplit, Critical, "", strings.Join(serving, ", ")+" are independent single members, and no cluster: their flags name no peers, so each has its own data, and a Service gives clients any of them",
			advice.Do("delete no pod, and save a snapshot of each; then form one cluster (--initial-cluster) from the right one", j.advisor.saveSnapshot(r.Members[slices.IndexFunc(r.Members, serves)].Member)))
		j.brief(plural.Of(len(serving), "independent single member") + ", each with its own data")
	case len(serving) == 1 && r.Unmanaged != "":
		for i := range r.Members {
			if m := &r.Members[i]; !m.ready() {
				m.vote = voteNone // the pod before or after the one that serves
			}
		}
	}
}
