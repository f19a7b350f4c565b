package copying

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/precondition"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Copiers share the disks and the nodes of serving members. This file says what each copier may do, so that copies do not slow down the
// quorum (rule 25). The executor applies the result in every pass, also during a pause. That changes no member, so it is not a step.

// Order is a change to the copier of a member.
type Order struct {
	Member string
	// Copier is the UID of the copying pod.
	Copier string
	// Turn is what the copier may read from now on. If it is empty, the copier is deleted.
	Turn model.ReadTurn
}

// Steer returns the changes that the copiers need. A copier that gets the disk comes last, so that no two copiers have that turn.
func Steer(s *state.State, areWritesSlow bool) (orders []Order) {
	if s.Procedure == nil || !s.HasEffect(state.CopiesVolumes) || s.Workload.Gone != "" {
		return nil
	}
	var last []Order
	for i := range s.Members {
		m := &s.Members[i]
		c := m.EarlyCopy
		if m.Record.Phase == v1alpha1.TaskMemberInProgress {
			c = &m.Copy.Copier
		}
		if c == nil || c.UID == "" || c.Lost != "" || c.Requested != "" {
			continue
		}
		switch order := (Order{m.Name, c.UID, turnOf(s, m, areWritesSlow)}); {
		case hasLeftCopier(s, m, c), isWorthRetrying(s, m):
			orders = append(orders, Order{Member: m.Name, Copier: c.UID})
		case c.Turn == "" || c.Turn == order.Turn:
		case order.Turn == model.TurnDisk:
			last = append(last, order)
		default:
			orders = append(orders, order)
		}
	}
	return append(orders, last...)
}

// turnOf returns what the copier of a member may read.
func turnOf(s *state.State, m *view.Member, areWritesSlow bool) model.ReadTurn {
	current, _ := s.FindMemberInProgress()
	isRunning := s.Task.Desired == v1alpha1.DesiredRun
	switch {
	case m == current && !member.IsHealthyVoter(m):
		return model.TurnDisk // Reading the disk of a member that is down delays no client.
	case m == current && isRunning && precondition.WhileCopying.Check(s, m) == nil:
		return model.TurnDisk
	case m == current, !isRunning, isAnyMemberDown(s, m), !member.IsHealthyVoter(m):
		return model.TurnNone
	}
	copying := s.Queue()
	if current != nil && !current.Record.Released {
		copying = slices.Insert(copying, 0, current)
	}
	switch place := slices.Index(copying, m); {
	// The next member gets the disk during the soak, so that its copy is current when its turn comes.
	case place == 0:
		return model.TurnDisk
	// A copy from the cache still writes to a disk, and all disks of a node can share one limit. A quorum without copiers keeps its speed.
	case areWritesSlow && place >= s.FaultTolerance():
		return model.TurnNone
	}
	return model.TurnCache
}

// hasLeftCopier reports whether the member's pod is no longer on the copier's node. The copier would keep the volume attached to that node, and
// would keep a deleted PVC from disappearing. Either can keep the member from starting.
func hasLeftCopier(s *state.State, m *view.Member, c *model.Copier) bool {
	switch {
	case m.Pod.Unknown, m.Copy.Pod.Held, c.Node == "":
		return false
	case m.Pod.Node == "":
		return !s.Hibernated
	}
	return m.Pod.Node != c.Node
}

// isWorthRetrying reports whether an early copy has failed in a way that a new copier may overcome at the member's turn. Before the first stop,
// a failure that would be repeated ends the task instead.
func isWorthRetrying(s *state.State, m *view.Member) bool {
	c := m.EarlyCopy
	return c != nil && c.Failures > 0 && (!c.Final || s.HasMemberInPhase(v1alpha1.TaskMemberDone))
}
