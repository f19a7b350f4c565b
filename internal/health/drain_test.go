package health

import (
	"fmt"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/drain"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// onNodes has each member's pod run on a node of its own, n0 and so on, with a volume for any node and a budget that allows one eviction.
func onNodes(c *model.Cluster) {
	for i := range c.Members {
		m := &c.Members[i]
		m.PodState = known(model.Pod{Phase: "Running", Ready: "True", Node: fmt.Sprintf("n%d", i)})
		m.Claim = known(model.Claim{Name: "data-" + m.Name, Phase: "Bound", Volume: "pv-" + m.Name, ReclaimPolicy: "Delete"})
		m.Budgets = known([]model.PodBudget{{Name: "main", Allowed: 1}})
	}
}

func budgets(b ...model.PodBudget) func(*model.Member) {
	return func(m *model.Member) { m.Budgets = known(b) }
}

func boundToNode(m *model.Member) { m.Claim.Value.Node = m.PodState.Value.Node }

func failed(p *model.Pod) { p.Phase = "Failed" }

func TestDrain(t *testing.T) {
	here := func(m *model.Member) { m.PodState.Value.Node = "n0" }
	for name, tc := range map[string]struct {
		cluster model.Cluster
		answer  drain.Answer
		// codes are those of the reasons with that answer.
		codes string
		// says is a part of the reasons.
		says string
	}{
		"one of three healthy members": {cluster(3, onNodes), drain.Yes, "Quorum", "2 of 3 voters stay healthy, quorum 2"},
		"another member is down":       {cluster(3, onNodes, at(1, notServing("NotAnswering"))), drain.No, "Quorum", "quorum would be lost: only 1 of 3 voters stay healthy, quorum 2; main-1: "},
		"another one of five is down":  {cluster(5, onNodes, at(1, notServing("NotAnswering"))), drain.Yes, "Quorum", "3 of 5"},
		"another member is unknown":    {cluster(3, onNodes, at(1, publisherGone)), drain.Unknown, "Quorum", "quorum may be lost: only 1 of 3 voters stay healthy, quorum 2; main-1: "},
		"it is down itself":            {cluster(3, onNodes, at(0, notServing("NotAnswering"))), drain.Yes, "Quorum", "2 of 3"},
		"quorum is lost already":       {cluster(3, onNodes, at(1, notServing("NotAnswering")), at(2, notServing("NotAnswering"))), drain.No, "Quorum", "quorum is lost already"},
		"another member is a learner":  {cluster(3, onNodes, at(1, inState("Starting", "Learner"))), drain.No, "Quorum", "main-1: "},
		"a single member":              {cluster(1, onNodes), drain.No, "OnlyMember", "the cluster would be down until the pod runs again"},
		"two, one after the other":     {cluster(3, onNodes, at(1, here)), drain.Yes, "Quorum Quorum", "main-0 and main-1 are evicted one at a time"},
		"two, both at once":            {cluster(3, onNodes, at(1, here), at(0, budgets()), at(1, budgets())), drain.No, "Quorum Quorum", "main-0 and main-1 are on this node"},
		"two, and a loose budget":      {cluster(3, onNodes, at(1, here), at(1, budgets(model.PodBudget{Name: "main", Allowed: 2}))), drain.No, "Quorum Quorum", "first move them"},
		"two that can't move":          {cluster(3, onNodes, at(1, here), at(0, boundToNode)), drain.No, "Quorum Quorum", "main-0 and main-1 are on this node"},
		"two of five":                  {cluster(5, onNodes, at(1, here)), drain.Yes, "Quorum Quorum", "3 of 5 voters stay healthy"},
		"an exhausted budget":          {cluster(3, onNodes, at(0, budgets(model.PodBudget{Name: "tight"}))), drain.No, "DisruptionBudget", "PodDisruptionBudget tight allows no eviction now"},
		"two budgets":                  {cluster(3, onNodes, at(0, budgets(model.PodBudget{Name: "a", Allowed: 1}, model.PodBudget{Name: "b", Allowed: 1}))), drain.No, "DisruptionBudget", "a and b both select the pod"},
		"no budget":                    {cluster(3, onNodes, at(0, budgets())), drain.Yes, "Quorum DisruptionBudget", "Do not drain another node until this member is back"},
		"budgets that were not read":   {cluster(3, onNodes, at(0, func(m *model.Member) { m.Budgets = model.Fact[[]model.PodBudget]{} })), drain.Unknown, "DisruptionBudget", "kubectl get pdb -A -o yaml"},
		"unready, and a budget that is met": {cluster(3, onNodes, at(0, notServing("NotAnswering")), pod(0, func(p *model.Pod) { p.Ready = "False" }), at(0, budgets(model.PodBudget{Name: "main", Unready: true}))),
			drain.Yes, "Quorum", "2 of 3"},
		"pending, which no budget protects": {cluster(3, onNodes, at(0, notServing("NotStarted")), pod(0, func(p *model.Pod) { p.Phase = "Pending" }), at(0, budgets(model.PodBudget{Name: "tight"}))), drain.Yes, "Quorum", "2 of 3"},
		"a local volume":                    {cluster(3, onNodes, at(0, boundToNode)), drain.Yes, "Quorum VolumeOnNode", "volume pv-main-0 can only be used on this node"},
		"a local volume of its log":         {cluster(3, onNodes, at(0, func(m *model.Member) { m.OtherClaims = []model.Claim{{Volume: "wal", Node: "n0"}} })), drain.Yes, "Quorum VolumeOnNode", "volume wal "},
		"a local volume of an ended pod":    {cluster(3, onNodes, at(0, boundToNode), pod(0, failed)), drain.Yes, "VolumeOnNode", "cannot start until the node is back"},
		"two, and the size is unknown": {cluster(3, onNodes, at(1, here), func(c *model.Cluster) { c.Wanted = model.Fact[int]{} }),
			drain.Unknown, "Quorum Quorum", "there may be more"},
		"a control-plane node without a pod": {cluster(3, onNodes, func(c *model.Cluster) {
			c.Unmanaged, c.Wanted, c.PodlessNodes = model.StaticPods, model.Fact[int]{}, []string{"n3"}
		}), drain.Unknown, "Quorum", "a voter without a pod"},
		"a local volume of an ended pod, and quorum is lost": {cluster(3, onNodes, at(0, boundToNode), at(0, notServing("NotAnswering")), pod(0, failed), at(1, notServing("NotAnswering"))),
			drain.No, "VolumeOnNode", "first bring the member back, because the cluster has no quorum"},
		"a number that was not read": {cluster(3, onNodes, func(c *model.Cluster) { c.Wanted = model.Fact[int]{} }), drain.Unknown, "Quorum", "there may be more"},
		"a volume that was not read": {cluster(3, onNodes, at(0, func(m *model.Member) { m.Claim.Value.ReclaimPolicy = "" })), drain.Yes, "Quorum VolumeOnNode", "the member's volume was not read"},
		"data on an emptyDir":        {cluster(3, onNodes, pod(0, func(p *model.Pod) { p.EmptyDir = true })), drain.No, "DataLost", "on an emptyDir, and would be lost with the pod"},
		"data on no claim":           {cluster(3, onNodes, at(0, func(m *model.Member) { m.Claim, m.Unclaimed = model.Fact[model.Claim]{}, true })), drain.No, "DataLost", "data is not on a PVC"},
		"a claim that is deleted":    {cluster(3, onNodes, at(0, func(m *model.Member) { m.Claim.Value.Deleting = now })), drain.No, "DataLost", "the member's PVC is deleted"},
		"a deleted PVC for the WAL":  {cluster(3, onNodes, at(0, func(m *model.Member) { m.OtherClaims = []model.Claim{{Deleting: now}} })), drain.No, "DataLost", "PVC is deleted"},
		"a task": {cluster(3, onNodes, func(c *model.Cluster) {
			c.MemberTasks = []model.MemberTask{{Name: "roll", Type: "rollPods", Phase: "Running"}}
		}), drain.No, "ChangeInProgress", "EtcdMemberTask roll is changing the members"},
		"a task that harms nothing": {cluster(3, onNodes, func(c *model.Cluster) {
			c.MemberTasks = []model.MemberTask{{Name: "roll", Type: "moveLeader", Phase: "Running"}}
		}), drain.Yes, "Quorum", "2 of 3"},
		"a rolling update": {cluster(3, onNodes, pod(2, func(p *model.Pod) { p.RevisionHash = "old" }), func(c *model.Cluster) {
			c.Set = known(model.StatefulSet{UpdateStrategy: "RollingUpdate", UpdateRevision: "new"})
		}), drain.No, "ChangeInProgress", "a rolling update is replacing the pods"},
		"a rolling update that waits for nothing": {cluster(3, onNodes, pod(1, func(p *model.Pod) { p.RevisionHash = "old" }), func(c *model.Cluster) {
			c.Set = known(model.StatefulSet{UpdateStrategy: "RollingUpdate", UpdateRevision: "new", Partition: 2})
		}), drain.Yes, "Quorum", "2 of 3"},
		"a static pod": {cluster(3, onNodes, func(c *model.Cluster) { c.Unmanaged, c.Key.Kind = model.StaticPods, "" }), drain.Yes, "StaticPod Quorum", "a drain does not evict this static pod"},
		"a static pod that the others need": {cluster(3, onNodes, at(2, notServing("NotAnswering")), func(c *model.Cluster) { c.Unmanaged, c.Key.Kind = model.StaticPods, "" }),
			drain.No, "Quorum", "quorum would be lost"},
	} {
		t.Run(name, func(t *testing.T) {
			d := JudgeDrain("n0", []Report{Judge(tc.cluster, Options{Now: now})}, false)
			var codes, says []string
			for _, m := range d.Members {
				for _, r := range m.Reasons {
					says = append(says, r.Message+" "+r.Advice)
					if r.Answer == tc.answer {
						codes = append(codes, string(r.Code))
					}
				}
			}
			if d.Answer != tc.answer || strings.Join(codes, " ") != tc.codes || !strings.Contains(strings.Join(says, "\n"), tc.says) {
				t.Errorf("%s because of %s, want %s because of %s: %q\n%s", d.Answer, codes, tc.answer, tc.codes, tc.says, strings.Join(says, "\n"))
			}
		})
	}
}

// TestDrainOfSeveral: the worst answer counts, and only members on the node do.
func TestDrainOfSeveral(t *testing.T) {
	judged := func(c model.Cluster) Report { return Judge(c, Options{Now: now}) }
	good, bad, unsure := judged(cluster(3, onNodes)), judged(cluster(1, onNodes)), judged(cluster(3, onNodes, at(1, publisherGone)))
	gone := judged(cluster(3, onNodes, at(0, func(m *model.Member) { m.PodState, m.NoPod = model.Fact[model.Pod]{}, true })))
	unread := judged(cluster(3, onNodes, at(2, func(m *model.Member) { m.PodState = model.Fact[model.Pod]{} })))
	for name, tc := range map[string]struct {
		node    string
		reports []Report
		answer  drain.Answer
		members int
		unread  string
	}{
		"no cluster":                     {"n0", nil, drain.Yes, 0, ""},
		"nothing on the node":            {"n7", []Report{good, bad, unsure}, drain.Yes, 0, ""},
		"no is worse than unknown":       {"n0", []Report{good, unsure, bad}, drain.No, 3, ""},
		"unknown is worse than yes":      {"n0", []Report{unsure, good}, drain.Unknown, 2, ""},
		"a member without a pod":         {"n0", []Report{gone}, drain.Yes, 0, ""},
		"a pod that could be anywhere":   {"n7", []Report{unread}, drain.Unknown, 0, "the pods of main-2 of sts/main in namespace default are unknown, so they may run on this node"},
		"no counts though one is unread": {"n0", []Report{unread, bad}, drain.No, 2, "main-2"},
	} {
		d := JudgeDrain(tc.node, tc.reports, false)
		if d.Answer != tc.answer || len(d.Members) != tc.members || !strings.Contains(strings.Join(d.Unread, "; "), tc.unread) || (len(d.Unread) > 0) != (tc.unread != "") {
			t.Errorf("%s: %+v", name, d)
		}
	}
}
