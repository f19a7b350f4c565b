package builder

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/plan"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/precondition"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/procedure"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A task that names no method, and cannot expand the volumes, copies them. A copy keeps a member down for only one restart, and suspends etcd-druid for
// seconds instead of minutes. However, a copy needs a healthy member that stays on its node. If the members can also rejoin, the task therefore
// copies only if nothing speaks against a copy. The planner and the executor add the reasons that need further requests (NewRejoinView).

// isMethodOpen reports whether the task changes volumes, and neither the user nor the start of the task has fixed the method.
func isMethodOpen(v *view.View, t *v1alpha1.EtcdMemberTask) bool {
	r, hasBegun := t.Spec.Config.RollVolumes, readMethod(t) != "" || t.Status.StartedAt != nil
	isUnnamed := r != nil && r.Method == "" && !v.Storage.IsMove()
	return isUnnamed && !hasBegun && v.Workload.Gone == ""
}

// mustCopy reports whether expanding or rejoining is refused. A rejoin is also ruled out if the cluster has no PodDisruptionBudget, because rejoining
// takes long, or if the user has limited the downtime.
func mustCopy(s *state.State) bool {
	d := precondition.Preflight(s)
	refused, noBudget := d != nil && d.Kind == decision.KindRefuse, s.Unread == "" && len(s.Workload.Budgets) == 0
	return refused || (!s.Storage.Expand && (noBudget || s.Task.MaxDowntime > 0))
}

// explainUncertainCopy says why a copy might fail where a rejoin works. It returns an empty string if no such reason is known.
func explainUncertainCopy(copying, rejoining *view.View) string {
	s := procedure.NewState(copying)
	queue := s.Queue()
	for _, m := range queue {
		if why := explainUncertainVolumes(s, m); why != "" {
			return why
		}
	}
	steps, end := plan.Simulate(*copying)
	if len(steps) == 0 && end.Kind == decision.KindWait {
		// If neither method can begin, the method is chosen again after the wait.
		if otherSteps, otherEnd := plan.Simulate(*rejoining); len(otherSteps) == 0 && otherEnd.Kind == end.Kind && otherEnd.Reason == end.Reason {
			return ""
		}
	}
	for _, m := range queue {
		if !member.IsHealthyVoter(m) {
			return m.Name + " is not a healthy voter"
		}
	}
	switch {
	case s.SignOfDifference != "":
		return s.SignOfDifference // A copy would keep the wrong data, and a rejoin replaces that data with the majority's.
	case end.Kind != decision.KindDone:
		return "a copy would not finish (" + end.Message + ")"
	}
	return ""
}

// explainUncertainVolumes says why the member's volumes might not be copied on the member's node. A plan assumes that each step works, so a
// simulation does not find these reasons. It returns an empty string if there is none.
func explainUncertainVolumes(s *state.State, m *view.Member) string {
	shrinks := len(m.Claims) > 0 && m.Claims[0].Size > s.Storage.Size
	switch r := &m.Restart; {
	case r.NoNodeForOld != "", r.OtherNode != "", m.Unmountable != "":
		return m.Name + " has to leave its node"
	case s.Storage.Partial:
		return "" // A rejoin would change the templates for all members, whereas a copy that fails changes nothing.
	case r.NodesUnread && !s.Task.Created.IsZero(): // A plan has the user's permissions, and the controller may have more.
		return "the controller lacks permission to read the node or the volumes of " + m.Name
	case s.Storage.Static, m.OtherDriver && !m.Attachable:
		return "the new volumes may not be available on the node of " + m.Name
	case m.SingleMount:
		return "no second pod can mount the volume of " + m.Name
	case r.Data.Unknown != "":
		return "the data directory of " + m.Name + " is unknown"
	case shrinks && m.Free < 0 && s.Storage.Size < safety.SizeForFullLog(m.DB):
		return "the WAL of " + m.Name + " may not fit on the new volume"
	}
	return ""
}
