package memberhealth

import (
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A member's node decides in two situations. If the node is lost, the pod's status is outdated, and the member may still serve behind a
// network partition. If etcd runs outside of pods, as in k3s, the node is the only object that shows the member.

// summarizeLostNode moves the node's name into brackets at the end, so that the headline can group members on different nodes.
func summarizeLostNode(lost string, m model.Member) string {
	node := m.PodState.Value.Node
	return strings.Replace(lost, "node "+node+" ", "the node ", 1) + " (" + node + ")"
}

// evaluateOnLostNode evaluates a member whose node is gone, and whose pod has not been deleted yet.
func (ev *Evaluator) evaluateOnLostNode(m *tally.Member) (v tally.Vote) {
	lost, next := ev.DescribeLostNode(*m.Member), ev.advisor.LostMembers.FreeFromNode(*m.Member)
	if facts.IsNodeCertainlyOff(*m.Member) {
		v = ev.reportDown(finding.NodeLost, m, string(finding.NodeLost), lost, next)
	} else {
		v = ev.reportUnknown(finding.NodeLost, m, string(finding.NodeLost), lost+": the pod's status is outdated", next)
	}
	ev.found.SetBrief(summarizeLostNode(lost, *m.Member))
	return v
}

// explainByLostNode reports the lost node of a member that was evaluated by a missing response or by its published status.
func (ev *Evaluator) explainByLostNode(m *tally.Member) {
	lost := ev.DescribeLostNode(*m.Member)
	// A pod that is not running, or that a task keeps down, has its own explanation. A member that responds has outlived its kubelet.
	named := m.PodState.Value.Phase != "Running" || facts.IsHeldDown(*m.Member)
	if lost == "" || named || m.Vote == tally.VoteUp || facts.HasResponded(*m.Member) {
		return
	}
	for i, f := range ev.found.Findings {
		switch {
		case f.Subject != m.Name:
		case f.Code == finding.NodeLost:
			return
		case f.Severity == finding.Warning:
			ev.found.Findings[i].Steps = nil // On a lost node, there is no log to read and nothing to wait for.
		}
	}
	ev.found.Add(finding.NodeLost, finding.Warning, m.Name, lost, ev.advisor.LostMembers.FreeFromNode(*m.Member))
	ev.found.SetBrief(summarizeLostNode(lost, *m.Member))
}

// evaluateNode evaluates a member that runs outside of any pod, as in k3s, by the conditions of its node.
func (ev *Evaluator) evaluateNode(m *tally.Member) tally.Vote {
	n := m.Node.Value
	m.Basis = model.SourceNode
	// Voter is the node condition in which k3s and RKE2 report their member. The condition is outdated if the node has stopped reporting.
	const gone = "bring the machine back. Do not restart any other server"
	switch {
	case n.Ready == "Unknown":
		v := ev.reportUnknown(finding.NodeLost, m, string(finding.NodeLost), "the node has not reported"+ev.DescribeDuration(n.Since)+". No new member can join while this member is "+
			"down and still in the member list", advice.Do(gone))
		ev.found.SetBrief("the node has not reported" + ev.DescribeDuration(n.Since))
		return v
	case n.Voter.Status == "False" && strings.Contains(n.Voter.Reason, "Learner"):
		return ev.reportLearner(m)
	case n.Voter.Status == "False":
		return ev.reportDown(finding.MemberNotServing, m, n.Voter.Reason, "the node reports that the member is not a healthy voter"+phrase.InBrackets(n.Voter.Reason, phrase.OneLine(n.Voter.Message)),
			advice.Do("read the log of the server on that node (journalctl -u k3s, or -u rke2-server). Do not restart any other server"))
	case n.Voter.Status == "True" && n.Ready == "True":
		m.SetHealth(tally.Healthy, "", "")
		return tally.VoteUp
	}
	m.SetHealth(tally.Unknown, tally.ReasonNotProven, "the node is reporting, which does not prove that the member serves")
	return tally.VoteUnknown
}
