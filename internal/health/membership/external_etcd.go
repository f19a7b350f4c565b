package membership

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/manual"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A user may point a command at etcd's gRPC proxy, or at a Kubernetes cluster whose etcd runs on other machines. A verdict on that input
// would say nothing about the real members, so this file tells the user how to query those members instead.

// reasonProxy is the reason of an endpoint or pod that only forwards requests to members.
const reasonProxy = "Proxy"

func isProxy(m model.Member) bool { return m.Live.Value.Proxy || m.PodState.Value.Proxy }

// FindExternalEtcd handles input that only leads to an etcd, such as a proxy, or a client that names etcd's URLs. There are no members to
// evaluate then, so it returns the report's message and its only finding. For any other input, found is nil.
func (cp *Comparer) FindExternalEtcd() (summary string, found []finding.Finding) {
	members := cp.Cluster.Members
	proxies := len(members) > 0 && !slices.ContainsFunc(members, func(m model.Member) bool { return !isProxy(m) })
	switch {
	case proxies:
		summary = "this is etcd's gRPC proxy, not a member"
		message := summary + ". The proxy shows nothing about the members"
		if l := members[0].Live.Value; l.Serves {
			message += ", except that they serve a linearizable read"
		} else if l.ServeErr != "" {
			message += ", but a linearizable read through the proxy fails: " + l.ServeErr
		}
		for _, m := range members {
			cp.state.Members = append(cp.state.Members, tally.Member{Member: &m, Health: tally.Unknown, Reason: reasonProxy, Message: summary, Vote: tally.VoteNone})
		}
		cp.found.Findings = append(cp.found.Findings, finding.Finding{Code: finding.MemberNotAsked, Severity: finding.Warning, Message: message,
			Steps: advice.Do("query the members at their own URLs, which are in the proxy's --endpoints", advice.Plugin("doctor --endpoints URL,URL,URL"))})
	case cp.Cluster.Unmanaged == model.NotInPods && len(members) == 0:
		summary = cp.Cluster.Outside.Sign
		cp.found.Add(finding.MemberNotAsked, finding.Warning, "", summary+", at "+strings.Join(cp.Cluster.Outside.Endpoints, ", "), cp.askOutside())
	default:
		return "", nil
	}
	cp.state.Quorum.State = tally.QuorumIsUnknown
	return summary, cp.found.Take()
}

// askOutside returns the advice to query members that do not run in pods.
func (cp *Comparer) askOutside() advice.Steps {
	o := cp.Cluster.Outside
	urls := cmp.Or(strings.Join(o.Endpoints, ","), "https://HOST:2379")
	command := advice.Plugin("doctor").With("--endpoints", urls).OnNode()
	switch {
	case o.CA != "":
		return advice.Do("query the members, as root on a node that has these files", command.With(manual.TLSFlags(o.CA, o.Cert, o.Key)))
	case cp.Distribution() == distribution.Talos:
		return advice.Do("query the members with 'talosctl etcd status', or with their certificates (--cacert, --cert, --key)", command)
	case strings.Contains(urls, "https:"):
		return advice.Do("query the members with their certificates (--cacert, --cert, --key)", command)
	}
	return advice.Do("query the members", command)
}
