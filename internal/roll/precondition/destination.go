package precondition

import (
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// These preconditions apply to a task that names a node or a zone for its member.

// checkMemberCanMove refuses a new task whose member cannot move to the named place (rules 13 and 15). Once the task has begun, its
// procedure calls ExplainWrongDestination, because a wait could keep the member down.
func checkMemberCanMove(s *state.State, _ *view.Member) *decision.Decision {
	if !s.Storage.IsMove() || s.Task.Begun {
		return nil
	}
	m := s.Find(func(m *view.Member) bool { return m.Task })
	if s.Find(func(o *view.Member) bool { return o.Task && o != m }) != nil {
		return decision.Refuse(safety.RuleOneMemberAtATime, v1alpha1.TaskReasonWrongDestination,
			"a task moves only one member to %s. Name that member, such as %s", s.Storage.To, m.Name)
	}
	if m == nil || !s.NeedsChange(m) {
		return nil
	}
	if why := ExplainWrongDestination(s, m); why != "" {
		return decision.Refuse(safety.RuleMemberComesBack, v1alpha1.TaskReasonWrongDestination, "%s", why)
	}
	return nil
}

// ExplainWrongDestination says why the member must not move to the place that the task names. It returns an empty string if no reason is
// known, or if the task names no place.
func ExplainWrongDestination(s *state.State, m *view.Member) string {
	move, spare := &s.Storage.Move, s.FaultTolerance()
	cannot := fmt.Sprintf("%s cannot move to %s: ", m.Name, s.Storage.To)
	switch {
	case move.Unfit != "":
		return cannot + move.Unfit
	case move.OnNode > spare && move.MostOnNode <= spare:
		return cannot + fmt.Sprintf("%d of %d members would run on node %s, so the cluster would lose quorum if that node failed. "+
			"Choose a place that has a node without a member", move.OnNode, s.Wanted, move.Node)
	case move.Unread && !s.Task.Created.IsZero(): // A plan has the user's permissions, and the controller may have more.
		return cannot + "the controller lacks permission to read nodes or volumes. Bind the ClusterRole etcdmember-controller-volumes to the controller"
	}
	return ""
}

// checkMemberHasMoved requires that the member runs in the place that the task names (rule 12).
func checkMemberHasMoved(s *state.State, m *view.Member) *decision.Decision {
	if !s.Storage.MustMove() {
		return nil
	}
	return decision.Refuse(safety.RuleVerifyFromOutside, v1alpha1.TaskReasonWrongDestination,
		"%s has rejoined on node %s, and is not known to run in the requested place, %s. Check the labels of that node, and run the command again",
		m.Name, m.Pod.Node, s.Storage.To)
}
