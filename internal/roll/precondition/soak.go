package precondition

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// ensureMemberHasSoaked requires that the member has voted without interruption for its soak. If another member follows, the new pod must be
// ready at the end, because the member counts for neither its Service nor its PodDisruptionBudget until then.
func ensureMemberHasSoaked(s *state.State, m *view.Member) *decision.Decision {
	hasNewPod := s.HasEffect(state.CopiesVolumes | state.AppliesTemplate | state.ReplacesData | state.ExpandsVolumes)
	// Under NOSPACE the usual probes fail for every member. A task that is to pause or end must not wait for a pod that may never be ready.
	isUnready := m.Pod.Exists && !m.Pod.Ready
	awaitsPod := hasNewPod && isUnready && !s.IsFull() && s.Task.Desired == v1alpha1.DesiredRun
	since, soak := m.Record.VotingSince, s.SoakOf(m)
	switch {
	case since.After(s.Now):
		return decision.Act(step.Step{Name: step.RestartSoak, Member: m.Name},
			"the task's status says that %s has been healthy since a time in the future, so a clock was wrong. The soak starts again", m.Name)
	case since.IsZero() && m.ProvisionalFor > 0 && awaitsPod && s.HasOtherPendingMember(m):
		// A start script may run a provisional etcd that votes, and stop that etcd about when the pod becomes ready.
		return awaitReadyPod(m)
	case since.IsZero():
		return decision.Act(step.Step{Name: step.BeginSoak, Member: m.Name}, "%s is a healthy voter again", m.Name)
	case m.Pod.StartedAgainAt.After(since) && !m.Pod.StartedAgainAt.After(s.Now):
		// A quick restart can fall between two observations. A time in the future comes from a wrong clock.
		return decision.Act(step.Step{Name: step.RestartSoak, Member: m.Name}, "%s has restarted, so the soak starts again", m.Name)
	case s.Now.Sub(since) < soak:
		return decision.Wait(safety.RuleNone, v1alpha1.TaskReasonSoaking, "%s is a healthy voter, and must stay healthy for %s", m.Name, soak)
	case awaitsPod && s.HasOtherPendingMember(m):
		return awaitReadyPod(m)
	case awaitsPod && s.IsRollingUpdatePending():
		return decision.Wait(safety.RuleNone, v1alpha1.TaskReasonRejoining, "%s votes again, but its pod must be ready before a rolling update stops another pod", m.Name)
	}
	return nil
}

func awaitReadyPod(m *view.Member) *decision.Decision {
	return decision.Wait(safety.RuleNone, v1alpha1.TaskReasonRejoining, "%s votes again, but its pod is not ready yet", m.Name)
}
