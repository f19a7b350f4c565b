package drain

import (
	"fmt"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Before node maintenance, an operator runs 'doctor --drain'. A node can have members of several clusters, so this file finds all of these
// members and combines their answers. Input that could not be read may hide a member, and therefore rules out the answer Yes.

// Cluster is the part of a health report on which a drain depends.
type Cluster struct {
	*model.Cluster
	Members []tally.Member
	Quorum  tally.Quorum
	Route   advice.Route
	// IsRolloutFailing is true if the report has the finding RolloutFails. RolloutAdvice is the advice of that finding.
	IsRolloutFailing bool
	RolloutAdvice    string
	// MayHaveUncountedVoters is true if logs, flags or nodes suggest a voter that is not in Members, and the member list was not read.
	MayHaveUncountedVoters bool
	// Unproven is the reason why the members' own answer is missing. It is nil if the members have answered, or if files are evaluated.
	Unproven *Reason
}

// Answer says whether a node may be drained now.
type Answer string

const (
	// Yes means that all etcd clusters keep their quorum and their data, and that the drain can finish.
	Yes Answer = "Yes"
	// No means that a cluster would lose quorum or data, or that the drain cannot finish.
	No Answer = "No"
	// Unknown means that the answer depends on something that could not be observed.
	Unknown Answer = "Unknown"
)

// Result is the answer for one node, with the answers for its members.
type Result struct {
	Node   string
	Answer Answer
	// Namespace is the only namespace that was checked. It is empty if all namespaces were checked.
	Namespace string
	// Members are the members on the node.
	Members []Member
	// Unread lists what could not be read, and may hide further members on the node.
	Unread []string
}

// Member says whether the drain may stop one member.
type Member struct {
	Cluster model.Key
	Name    string
	Answer  Answer
	// Reasons explain the answer. If the answer is Yes, they describe the consequences of the drain.
	Reasons []Reason
}

// Reason is one thing that a drain of a member depends on.
type Reason struct {
	Code    Code
	Answer  Answer
	Message string
	// Advice says what to do first. It can be empty.
	Advice string
}

// Code names a kind of reason. Scripts match codes, so they are never renamed.
type Code string

const (
	CodeQuorum           Code = "Quorum"
	CodeOnlyMember       Code = "OnlyMember"
	CodeChangeInProgress Code = "ChangeInProgress"
	CodeBudget           Code = "DisruptionBudget"
	CodeDataLost         Code = "DataLost"
	CodeVolume           Code = "VolumeOnNode"
	CodeStaticPod        Code = "StaticPod"
	CodePodReturn        Code = "PodNotRecreated"
)

// Evaluate decides whether a node may be drained now. offline is true if the clusters are from files. unread lists what could not be read.
func Evaluate(node string, clusters []Cluster, offline bool, unread ...string) Result {
	d := Result{Node: node, Answer: Yes, Unread: unread}
	for i := range clusters {
		c := clusterDrain{Cluster: &clusters[i], isOffline: offline}
		var lost []string
		for j := range c.Members {
			switch m := &c.Members[j]; {
			case m.SourceCluster, m.Address != "":
				// A drain does not evict members that are managed externally, or by the source cluster that this cluster has joined.
			case m.Claim.Value.Node == node && (m.NoPod || facts.HasPodEnded(m.PodState.Value) || m.IsUnscheduled()):
				// There is no running pod to evict, but the member can start only on this node, which the drain cordons.
				d.Members = append(d.Members, c.evaluateWaitingMember(m))
			case m.NoPod:
				// The pod is known not to exist, so the drain stops nothing. The next case must not report this pod as unread.
			case !m.PodState.Known():
				// A member whose pod was not read may run on this node, unless the member is known not to run at all.
				if m.Health != tally.Missing && m.Health != tally.Stopped {
					lost = append(lost, m.Name)
				}
			case m.PodState.Value.Node == node && !facts.HasPodEnded(m.PodState.Value):
				c.onNode = append(c.onNode, m)
			}
		}
		if len(lost) > 0 {
			d.Unread = append(d.Unread, fmt.Sprintf("the pods of %s of %s in namespace %s are unknown, so they may run on this node", strings.Join(lost, ", "), c.Key.Argument(), c.Key.Namespace))
		}
		for _, m := range c.onNode {
			d.Members = append(d.Members, c.evaluateMember(m))
		}
	}
	if len(d.Unread) > 0 {
		d.Answer = Unknown
	}
	for _, m := range d.Members {
		d.Answer = d.Answer.combine(m.Answer)
	}
	return d
}

// combine returns the more restrictive answer.
func (a Answer) combine(b Answer) Answer {
	switch {
	case a == No || b == No:
		return No
	case a == Unknown || b == Unknown:
		return Unknown
	default:
		return Yes
	}
}
