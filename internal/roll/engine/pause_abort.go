package engine

import (
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/cleanup"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A pause or an abort takes effect before a member's point of no return, or after the member votes again. Neither takes effect while the StatefulSet
// is being recreated (rule 6).

// mustFinishFirst reports whether the task must continue although the user has paused or aborted the task. A recorded deletion of a StatefulSet that
// still exists does not count, because a webhook may deny the deletion forever. A member that the workload no longer requests does not count either.
func mustFinishFirst(s *state.State, m *view.Member) bool {
	if s.IsRecreatingSet() {
		return true
	}
	if m == nil || !m.Wanted || !s.IsPastPointOfNoReturn(m) {
		return false
	}
	if !member.IsHealthyVoter(m) {
		return true
	}
	// Other things that the task waits for may never happen, such as the promotion of another learner or the expansion of a volume.
	switch d := advanceMember(s, m); d.Kind {
	case decision.KindAct:
		// Steps that only write the task's status are still taken, so that the member is recorded as done.
		return d.Step.Name.Records()
	case decision.KindWait:
		return d.Reason == v1alpha1.TaskReasonSoaking
	default:
		// A refusal must reach the user, and would be hidden by the pause or the abort.
		return true
	}
}

// pauseOrAbort pauses or aborts a task that can be stopped now.
func pauseOrAbort(s *state.State, m *view.Member) *decision.Decision {
	if s.Task.Desired == v1alpha1.DesiredAborted {
		return cleanup.Abort(s)
	}
	held := ""
	if s.Workload.StrategyHeld {
		held = ". Meanwhile, the StatefulSet's updateStrategy stays OnDelete"
	}
	if s.IsHalfUpgraded() {
		held += ". A pod that restarts gets the new image"
	}
	return decision.Wait(safety.RuleRecordSteps, v1alpha1.TaskReasonPaused, "the task is paused%s%s. Resume or abort the task. To resume, run '%s'",
		describePosition(s, m), held, advice.Plugin("rollout resume").For(s.Key))
}

// describePosition says where a paused task stands, as the end of a clause.
func describePosition(s *state.State, m *view.Member) string {
	switch first := s.FindCurrentOrNext(); {
	case m != nil && !m.Wanted:
		return " at " + m.Name + ", which the workload no longer requests"
	case m != nil && s.IsPastPointOfNoReturn(m):
		return " at " + m.Name + ", which is healthy"
	case m != nil:
		return " before the point of no return of " + m.Name
	case first != nil:
		return " before " + first.Name
	default:
		return ""
	}
}

// describeDelayedStop says when a requested pause or abort will take effect. It returns an empty string if none is delayed.
func describeDelayedStop(s *state.State) string {
	ends := map[v1alpha1.TaskDesired]string{v1alpha1.DesiredPaused: "pauses", v1alpha1.DesiredAborted: "ends"}[s.Task.Desired]
	m, err := s.FindMemberInProgress()
	switch {
	case s.HasEffect(state.RevertsImage):
		return ". The task ends when all members have the old image again"
	case ends == "" || err != nil || !mustFinishFirst(s, m):
		return ""
	case m == nil || !m.Wanted || !s.IsPastPointOfNoReturn(m):
		return fmt.Sprintf(". The task %s after the StatefulSet is recreated", ends)
	case s.EndsForHibernation:
		// Nobody has run 'rollout abort', which would have named the way out.
		return fmt.Sprintf(". The task ends after %s is a healthy voter again, because the cluster is being hibernated. If the member cannot come back, run %s",
			m.Name, advice.Plugin("rollout abort --force").For(s.Key).Quoted())
	default:
		return fmt.Sprintf(". The task %s after %s is a healthy voter again", ends, m.Name)
	}
}

// mustEndForHibernation reports whether the task must end as if it were aborted, so that the cluster can be scaled to zero. Copies and archives
// continue, because they need no running member. A task that keeps etcd-druid suspended only for its last checks also continues.
func mustEndForHibernation(s *state.State) bool {
	w := &s.Workload
	if hibernates := w.Druid && s.Task.Begun && (s.Hibernating || s.Hibernated); !hibernates {
		return false
	}
	needsMembers := !s.HasEffect(state.CopiesVolumes) && s.Task.Type != view.Archive
	atLastChecks := s.Hibernating && w.Suspended && s.AreMembersFinished()
	return needsMembers && !atLastChecks
}
