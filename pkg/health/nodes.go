package health

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// terminationOverdue is how long after its grace period a pod on a working node can still be there.
const terminationOverdue = 2 * time.Minute

// offForCertain reports whether the node of the member's pod is certainly off: it was deleted, or has the out-of-service taint. A node that only does not
// report may be cut off, and its members may still serve there.
func offForCertain(m model.Member) bool {
	nodeDeleted := m.NoNode && m.PodState.Value.Ready != "True"
	return m.Node.Value.OutOfService || nodeDeleted
}

// briefly says the same of several members alike: the node is in brackets.
func briefly(lost string, m model.Member) string {
	node := m.PodState.Value.Node
	return strings.Replace(lost, "node "+node+" ", "node ", 1) + " (" + node + ")"
}

// onLostNode judges a member whose pod was not deleted yet, and whose node is gone.
func (j *podJudge) onLostNode(m *MemberReport) (v vote) {
	lost, next := j.lostNode(m.Member), j.recovery.freeFromNode(m.Member)
	if offForCertain(m.Member) {
		v = j.down(NodeLost, m, string(NodeLost), lost, next)
	} else {
		v = j.unsure(NodeLost, m, string(NodeLost), lost+": the state of its pod is old", next)
	}
	j.brief(briefly(lost, m.Member))
	return v
}

// silentNodes are the nodes that alone decide whether there is a quorum: they do not report, and may still run their members. Nil: more is unknown.
func (j *quorumJudge) silentNodes() []string {
	var nodes []string
	members := 0
	for _, m := range j.report.Members {
		if m.vote == voteUnknown && m.Reason == string(NodeLost) {
			members++
			if node := m.PodState.Value.Node; !slices.Contains(nodes, node) {
				nodes = append(nodes, node)
			}
		}
	}
	if q := j.report.Quorum; j.unbounded || q.Healthy+q.Unknown-members >= q.Needed {
		return nil
	}
	return nodes
}

// terminatingPod judges a member whose pod is being deleted.
func (j *podJudge) terminatingPod(m *MemberReport) vote {
	pod := m.PodState.Value
	v := voteDown
	if pod.Etcd.Ready && !offForCertain(m.Member) {
		v = voteUnknown // it serves until it stops
	}
	since := "its pod has been Terminating" + j.lasted(pod.Deleting)
	lost := j.lostNode(m.Member)
	switch overdue := j.Now.Sub(pod.Deleting) > terminationOverdue; {
	case lost != "":
		m.set(MemberUnhealthy, string(NodeLost), lost+", and "+since)
		j.find(NodeLost, Warning, m.Name, m.Message+": it can't end without its node", j.recovery.freeFromNode(m.Member))
		j.brief(briefly(lost, m.Member))
	case overdue && pod.Finalizer != "" && pod.Etcd.State != "Running":
		m.set(MemberUnhealthy, string(PodTerminating), since+": finalizer "+pod.Finalizer+" keeps it")
		j.find(PodTerminating, Warning, m.Name, m.Message, advice.Do("restart no other member. Find out why the controller of that finalizer does not remove it. If that controller is gone for good", j.changePod("patch pod", m.Pod).With("--type=merge -p", `{"metadata":{"finalizers":null}}`)))
	case overdue:
		m.set(MemberUnhealthy, string(PodTerminating), since+": the kubelet of node "+cmp.Or(pod.Node, "none")+" does not end it")
		next := advice.Do("restart no other member, and find out why", j.kubectl("describe pod", m.Pod))
		if !m.Node.Known() {
			next = advice.Do("check node " + pod.Node).Then(j.recovery.freeFromNode(m.Member))
		}
		j.find(PodTerminating, Warning, m.Name, m.Message, next)
	default:
		m.set(MemberUnhealthy, string(PodTerminating), "its pod is being deleted")
		j.find(PodTerminating, Warning, m.Name, m.Message, advice.Do("wait until it is back; restart no other member until then"))
	}
	return v
}
