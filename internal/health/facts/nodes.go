package facts

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// When a node fails, its containers keep their last status, and can still look ready. When a node's clock is wrong, current heartbeats can
// look old. These functions recognize such nodes, so that the stages do not trust that status.

// DescribeLostNode describes the member's node if that node was deleted or no longer reports. Otherwise it returns an empty string.
func (fs *Facts) DescribeLostNode(m model.Member) string {
	pod := m.PodState.Value
	switch n, known := m.Node.Get(); {
	case m.NoNode:
		return "node " + pod.Node + " no longer exists"
	case known && n.Ready == "Unknown" && !n.Since.IsZero():
		return "node " + pod.Node + " has not reported" + fs.DescribeDuration(n.Since)
	case known && n.Ready == "Unknown", !known && IsMarkedNodeLost(pod):
		return "node " + pod.Node + " no longer reports"
	default:
		return ""
	}
}

// IsMarkedNodeLost reports whether the pod shows that its node no longer reports. Kubernetes marks such a pod as unready, but the
// containers keep their state.
func IsMarkedNodeLost(p model.Pod) bool {
	// A readiness gate also makes a pod unready while its containers are ready, but says nothing about the node.
	markedUnready := p.Ready == "False" && p.ContainersReady == "True" && p.ReadyReason != "ReadinessGatesNotReady"
	return p.Reason == "NodeLost" || markedUnready
}

// IsNodeCertainlyOff reports whether the member's node was deleted, or has the out-of-service taint. A node that merely does not report may
// be cut off, and members may still serve there.
func IsNodeCertainlyOff(m model.Member) bool {
	// Deleting a Node object does not stop the machine, so a pod that still counts as ready may be running.
	nodeDeleted := m.NoNode && m.PodState.Value.Ready != "True"
	return m.Node.Value.OutOfService || nodeDeleted
}

// ClocksDiffer begins a message that DescribeClock continues.
const ClocksDiffer = "clocks differ"

// DescribeClock continues a message with how a node's clock differs, if that is known.
func DescribeClock(n model.Node) string {
	switch {
	case n.ClockAhead > 0:
		return ": the clock of node " + n.Name + " is " + phrase.Duration(n.ClockAhead) + " ahead of the others"
	case n.ClockAhead < 0:
		return ": the clock of node " + n.Name + " is " + phrase.Duration(-n.ClockAhead) + " behind the others"
	}
	return ""
}
