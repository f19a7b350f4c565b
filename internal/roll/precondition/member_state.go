package precondition

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/repair"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A fact that could not be read must not be mistaken for a missing pod or PVC. These checks make a task wait until the state of a member is
// known, unless that wait could never end.

// checkMemberIsObserved requires that the facts which a step needs about the member could be read. This also applies before a member is skipped.
func checkMemberIsObserved(s *state.State, m *view.Member) *decision.Decision {
	switch {
	case m.Pod.Unknown:
		return decision.Wait(safety.RuleStopIfUnknown, v1alpha1.TaskReasonPodNotRead, "the pod of %s could not be read", m.Name)
	case m.ClaimsUnknown:
		return decision.Wait(safety.RuleStopIfUnknown, v1alpha1.TaskReasonClaimsNotRead, "the PVCs of %s could not be read", m.Name)
	case s.HasEffect(state.Defragments) && member.IsHealthyVoter(m) && (m.DB < 0 || m.DBInUse < 0):
		// Without both sizes, the task can tell neither whether to skip the member nor how much free space is needed.
		return decision.Wait(safety.RuleStopIfUnknown, v1alpha1.TaskReasonSizeNotKnown, "the size in use of the database of %s is unknown", m.Name)
	}
	return nil
}

// checkMembersRespond requires that a listed member responds. Compacting and disarming alarms need a response from every member.
func checkMembersRespond(_ *state.State, m *view.Member) *decision.Decision {
	if m.Listed != view.NotListed && !m.Answers {
		return awaitHealthy(m)
	}
	return nil
}

func awaitHealthy(m *view.Member) *decision.Decision {
	return decision.Wait(safety.RuleStopIfUnknown, v1alpha1.TaskReasonMemberUnhealthy, "%s %s", m.Name, member.ExplainUnhealthy(m))
}

// checkDataIsNotLost refuses a new task that would wait forever for a member that has lost its data.
func checkDataIsNotLost(s *state.State, m *view.Member) *decision.Decision {
	// For a new task that is no repair itself, AddAdvice turns the wait below into a refusal.
	isRepair := s.HasEffect(state.ReplacesData) || repair.MayRegainQuorum(s)
	if s.Task.Begun || isRepair || !repair.WillStayWithoutData(s, m) || !s.NeedsChange(m) {
		return nil
	}
	return repair.AddAdvice(s, decision.Wait(safety.RuleNone, v1alpha1.TaskReasonMemberUnhealthy, "%s %s", m.Name, s.ExplainUnhealthy(m)))
}

// checkMemberIsNotHeld requires that the action Hold does not keep a member stopped that the task has yet to restart. A repair accepts such a
// member, because the Hold keeps the old data from starting.
func checkMemberIsNotHeld(s *state.State, m *view.Member) *decision.Decision {
	isDue := member.IsPending(m) && (s.NeedsChange(m) || s.WillChangeImage())
	if !m.Held || !isDue || s.HasEffect(state.RepairsMember) {
		return nil
	}
	return decision.WithNextStep(decision.Refuse(safety.RuleMemberComesBack, v1alpha1.TaskReasonMemberHeld, "%s", repair.AdviseRelease(s, m)))
}

// checkMemberNeedsNoMove refuses a new roll that would wait for a pod which fits no node of its volumes. A copy needs the running member. A rejoin
// moves the member, but waits for a rolling update unless the user has requested that method.
func checkMemberNeedsNoMove(s *state.State, m *view.Member) *decision.Decision {
	isStranded := m.Pod.Pending && m.Pod.Node == "" && m.Restart.NoNodeForOld != "" && m.Restart.NoNodeForNew == ""
	movesMember := s.HasEffect(state.ReplacesData) && (s.Storage.RejoinRequested || s.Operation == "")
	if !isStranded || movesMember || s.Task.Begun || s.Task.Type != view.RollVolumes {
		return nil
	}
	next := "Request the roll again when the pod runs"
	if s.Wanted >= 3 {
		next += ". To move the member to another node instead, run " + repair.ReplaceCommand(s, m).Quoted()
	}
	return decision.WithNextStep(decision.Refuse(safety.RuleNoHopelessWait, v1alpha1.TaskReasonMemberUnhealthy,
		"the pod of %s is Pending, and cannot run with its present volumes: %s. %s", m.Name, m.Restart.NoNodeForOld, next))
}
