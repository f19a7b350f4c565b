package engine

import (
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/procedure"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// The controller may lack a permission or a network path that the user has. A task does not wait forever for such access (rule 13). The task is
// rejected if the problem shows before the first step, and gives up if the problem shows during the preparation.

// ObstacleGrace gives a new permission or the DNS name of a new pod time to take effect. Before the first step, the time counts from the creation of the
// task, and not from the start of the problem. For a denied step, the executor counts from the record of that step.
const ObstacleGrace = 20 * time.Second

// rejectWithoutAccess replaces the decision for a task that has not begun, if the controller could never finish the task.
func rejectWithoutAccess(s *state.State, d *decision.Decision) *decision.Decision {
	if s.Task.Begun || s.Task.Created.IsZero() { // A plan uses the user's access, not the controller's.
		return d
	}
	// Tried is a problem that the controller's dry runs have found, such as a missing permission.
	o := s.Tried
	if o == (view.Obstacle{}) && needsResponses(s, d) {
		o = findAccessProblem(s)
	}
	switch {
	case o == view.Obstacle{}:
		return d
	case s.Now.Sub(s.Task.Created) > ObstacleGrace && s.Task.Reason == o.Reason: // The problem was seen twice in a row.
		// Task.Reason is the reason of the previous decision. Without that comparison, one failed request would reject a task that has waited for
		// something else until the grace period was over.
		return decision.Refuse(safety.RuleTryFirst, o.Reason, "%s", o.Message)
	}
	return decision.Wait(safety.RuleTryFirst, o.Reason, "%s", o.Message)
}

// needsResponses reports whether members that do not respond block the task, now or after its first steps. A task that can begin in spite of such a
// member may be meant to repair that member.
func needsResponses(s *state.State, d *decision.Decision) bool {
	if d.Kind == decision.KindAct {
		// An archive works on volumes only, and never queries etcd.
		// Other tasks can begin without the member list, as an expansion does, but need responses later.
		return !s.Membership.Known && s.Task.Type != view.Archive
	}
	// A reason belongs in this list if a missing response alone can cause the decision. A member that cannot be reached counts as unhealthy, and reports
	// neither the member list nor the leader. These reasons would blame etcd for the controller's lack of access.
	return slices.Contains([]string{
		v1alpha1.TaskReasonMembershipNotKnown, v1alpha1.TaskReasonLeaderNotKnown, v1alpha1.TaskReasonQuorumAtRisk, v1alpha1.TaskReasonNoHeir,
		v1alpha1.TaskReasonMemberUnhealthy, v1alpha1.TaskReasonUpdatedPodUnhealthy, v1alpha1.TaskReasonMemberPending,
	}, d.Reason)
}

// findAccessProblem looks for a member whose pod is ready, but which the controller cannot reach. It returns the zero value if there is none.
func findAccessProblem(s *state.State) view.Obstacle {
	m := s.Find(func(m *view.Member) bool {
		// A ready pod shows that etcd works, so the fault lies on the controller's side. A member that is to be replaced need not respond.
		serves := m.Pod.Ready && !m.Pod.Terminating
		toBeReplaced := m.Task && s.Task.Type == view.Replace
		return m.Wanted && m.Unreached && serves && !toBeReplaced
	})
	if m == nil {
		return view.Obstacle{}
	}
	return NoAccess(m.Name, m.Why)
}

// NoAccess describes a member whose pod is ready, but which the controller cannot query.
func NoAccess(member, why string) view.Obstacle {
	return view.Obstacle{Reason: v1alpha1.TaskReasonNoAccess,
		Message: "the pod of " + member + " is ready, but the controller cannot reach the member or log in. " +
			"Check the NetworkPolicies, and the controller's certificate or password. The cause: " + why}
}

// MayGiveUp reports whether the task ends if the step keeps being denied. That applies while the task is only preparing. Later, a person decides
// whether to fix the cause or to abort.
func MayGiveUp(s *state.State, st step.Name) bool {
	// These steps stop no member and move no data, so the task can end if one of them is denied. Some of them also occur in the middle of a task, such
	// as TransferLeader, so the name of the step is not enough.
	preparing := []step.Name{step.SuspendDruid, step.UnprotectDruid, step.CreateBudget, step.ProveStorage, step.KeepManifest, step.SetCapacity, step.TransferLeader, step.GrowLog}
	// Once a member has begun, or a new image or the StatefulSet's deletion is recorded, giving up could leave a change half done.
	untouched := !s.HasBegunAnyMember() && !s.Task.Image.Recorded && !s.Workload.Orphaned
	// A measurement precedes the disruption of its member, so the task can end there even after earlier members.
	return st == step.MeasureVolume || (slices.Contains(preparing, st) && untouched)
}

// ExplainUnverifiable says why a task cannot verify its changes although all pods are ready (rule 12). It returns an empty string if the task can
// verify them, or has nothing to verify yet.
func ExplainUnverifiable(v view.View) string {
	s := procedure.NewState(&v)
	// A pod that is unready or held explains a missing response, so nothing points to a lack of access.
	if s.Procedure == nil || s.Find(func(m *view.Member) bool { return (m.Wanted && !m.Pod.Ready) || m.Copy.Pod.Held }) != nil {
		return ""
	}
	changed := s.HasMemberInPhase(v1alpha1.TaskMemberDone) && !s.HasMemberInPhase(v1alpha1.TaskMemberPending)
	if m, _ := s.FindMemberInProgress(); m != nil {
		changed = s.IsPastPointOfNoReturn(m)
	}
	// A network policy that drops the packets looks like members that are all down.
	silent := s.Find(func(m *view.Member) bool { return m.Answers }) == nil
	if m := s.Find(func(m *view.Member) bool { return m.Wanted && (m.Unknown || silent) }); changed && m != nil {
		return "the pod of " + m.Name + " is ready, but the controller cannot query the member" + advice.Prefixed(": ", m.Why)
	}
	return ""
}
