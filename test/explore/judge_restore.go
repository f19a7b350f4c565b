package explore

import (
	"regexp"
	"slices"
	"strings"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/client/pkg/v3/types"
	"go.etcd.io/etcd/server/v3/etcdserver/api/membership"
	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// judgeRestoreResult requires that clients can connect after a successful restore, and that the result tells the user what is left to do.
func (r *run) judgeRestoreResult(out output) {
	says := func(words string) bool {
		return strings.Contains(strings.Join(strings.Fields(out.stdout+out.stderr), " "), words)
	}
	pods, err := r.core.Pods(r.ns).List(r.ctx, every)
	r.must(pods, err)
	members := slices.DeleteFunc(pods.Items, func(p corev1.Pod) bool { return p.Labels["app"] != setName })
	// A pod that is not ready now was not ready when the task ended.
	isUnreachable := len(members) > 0 && !slices.ContainsFunc(members, func(p corev1.Pod) bool { return lab.Ready(&p) })
	if isUnreachable {
		r.fault(Untrue, "the restore has succeeded, but no pod is ready: %s", out.stdout)
	}
	startsAsNew := r.Members > 1 && !r.Has("agents", "druid")
	if startsAsNew && !says("nothing was restored") && !says("initial-cluster-state=existing") && !r.hasBootstrapIDs() {
		r.fault(Untrue, "empty members can form a cluster, and the restore does not advise the state existing: %s", out.stdout)
	}
}

// hasBootstrapIDs reports whether every member has the ID that etcd would give to that member in a new cluster.
func (r *run) hasBootstrapIDs() bool {
	r.members[0].ActiveConnection().ResetConnectBackoff()
	list, err := r.members[0].MemberList(r.ctx)
	r.must(list, err)
	return !slices.ContainsFunc(list.Members, func(m *pb.Member) bool {
		return uint64(membership.NewMember(m.Name, types.MustNewURLs(m.PeerURLs), "etcd-cluster", nil).ID) != m.ID
	})
}

var offeredRestore = regexp.MustCompile(`with 'kubectl etcdmember (restore [^']*)'`)

// chooseSource returns the command that a tired user takes from a refusal, or nil. That is the first command, unless the user has named an archive
// in order to return to earlier data. The user accepts a loss only if the scenario has caused one.
func (r *run) chooseSource(refused []string, out output) []string {
	named := slices.IndexFunc(refused, func(arg string) bool { return strings.HasPrefix(arg, "--from=archive=") })
	for _, offer := range offeredRestore.FindAllStringSubmatch(out.stderr, -1) {
		command := strings.Fields(offer[1])
		hasLoss := named >= 0 || r.behind > 0 || strings.Contains(out.stderr, "(SplitCluster)")
		switch {
		case named >= 0 && !slices.Contains(command, strings.TrimPrefix(refused[named], "--from=")):
		case slices.Contains(command, "--allow-data-loss") && !hasLoss:
			return nil
		default:
			return command
		}
	}
	return nil
}

// memberNodes returns the nodes that have a member, each node once.
func (r *run) memberNodes() (nodes []string) {
	members, _ := r.pods()
	for _, pod := range members {
		nodes = append(nodes, pod.Spec.NodeName)
	}
	slices.Sort(nodes)
	return slices.Compact(nodes)
}

// judgeSpread requires that members on separate local volumes stay on separate nodes. Where volumes can move, the scheduler alone places the members.
func (r *run) judgeSpread() {
	wereSeparate := len(r.nodes) == r.Members
	if !wereSeparate && r.Has("no-spread") && r.step.Expect != "" {
		r.t.Errorf("the members began on the nodes %v, so the restore did not have to keep them apart", r.nodes)
	}
	if now := r.memberNodes(); wereSeparate && len(now) < r.Members && !r.Has("movable", "paths-by-claim", "immediate") {
		r.fault(Changed, "the members were on the nodes %v, and now share the nodes %v", r.nodes, now)
	}
}
