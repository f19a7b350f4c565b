package replacement

import (
	"cmp"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/precondition"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/storage"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A replacement can fail, or be paused or aborted, while the member is held. Before the point of no return, the member is released onto its
// old volumes. Afterwards, the old data may belong to a removed member ID, so the member either starts on the new volumes or stays stopped.

// quorumTimeout is how long a stopped member that is still listed stays down while the other members have no quorum. An election takes less time.
const quorumTimeout = 20 * time.Second

// Settle returns the next step that releases the member, or that deletes helper pods and unused volumes. It returns nil if nothing is held, or if the
// task still needs the hold.
func (whileHeld) Settle(s *state.State, m *view.Member) *decision.Decision {
	c, r := &m.Copy, &m.Record
	// Without the hold, the member may have started on its new volumes although the task has not recorded that.
	mayHaveStarted := m.Join.Committed && !c.Pod.Held && member.IsOnNewVolumes(m)
	switch {
	case len(c.Claims) == 0:
		return decision.Wait(safety.RuleStopIfUnknown, v1alpha1.TaskReasonClaimsNotRead, "the state of the new volumes of %s could not be read", m.Name)
	case r.Released || mayHaveStarted:
		return cmp.Or(startOnNewVolumes(m), storage.ResetReclaimPolicy(m), DiscardHelpers(m, c.Copier.UID != ""))
	case m.Join.Committed && shouldGiveUp(s, m):
		return leaveHeld(s, m)
	case m.Join.Committed:
		// Past the point of no return, the old volumes are no longer valid, so Advance must finish the member.
		return nil
	}
	return cmp.Or(releaseOrAbandon(s, m), cleanUpUnreplaced(s, m))
}

// releaseOrAbandon applies before the point of no return. It returns the step that lets the member run on its old volumes, or the step that
// records in Record.Failure why the replacement is abandoned. It returns nil if neither step is needed.
func releaseOrAbandon(s *state.State, m *view.Member) *decision.Decision {
	switch c, r := &m.Copy, &m.Record; {
	case member.IsHeldAndStopped(m) && s.IsNeededForQuorum(m) && s.Now.Sub(r.LastStepAt) > quorumTimeout:
		return storage.ReleaseOntoOld(m) // The member is still listed, and may restore the quorum.
	case s.Task.Desired != v1alpha1.DesiredRun || r.Failure != "" || s.Task.IsWithdrawn():
		// A paused, aborted or failed task must not keep a member down that can still run on its old volumes.
		if c.Pod.Held || c.Guarded {
			return storage.ReleaseOntoOld(m)
		}
	default:
		if why := explainFailure(s, m); why != "" {
			return decision.AbandonReplacement(m, why)
		}
	}
	return nil
}

// cleanUpUnreplaced deletes the new volumes of a member whose replacement was aborted or abandoned. An abandoned replacement then fails the task.
func cleanUpUnreplaced(s *state.State, m *view.Member) *decision.Decision {
	r := &m.Record
	if s.Task.Desired != v1alpha1.DesiredAborted && r.Failure == "" && !s.Task.IsWithdrawn() {
		// A running or paused task keeps the new volumes, so that the task can continue.
		return nil
	}
	if d := cmp.Or(DiscardHelpers(m, true), storage.ResetReclaimPolicy(m)); d != nil || r.Failure == "" {
		return d
	}
	return decision.Refuse(safety.RuleTryFirst, v1alpha1.TaskReasonJoinNotPrepared,
		"%s was not replaced, and keeps its volumes and its entry in the member list: %s. "+
			"After you have fixed the cause, run the command again", m.Name, r.Failure)
}

// explainFailure says why a member that is before its point of no return cannot be replaced. It returns an empty string if the replacement may still
// succeed.
func explainFailure(s *state.State, m *view.Member) string {
	switch c, late := &m.Copy.Copier, storage.ExplainLateHelper(s.Now, m); {
	case m.Record.Failing != "": // A step has kept returning this error.
		return m.Record.Failing
	case c.Completed == "" && (c.Final || c.Failures >= storage.HelperAttempts):
		return "the new volumes can't be prepared: " + c.Failure
	case late != "":
		return "the pod that tests the new volumes " + late
	}
	// The new volumes are recorded before the member is stopped, so this also checks their node affinity in time.
	return precondition.ExplainWrongDestination(s, m)
}

// shouldGiveUp reports whether an aborted task has waited long enough for the member.
func shouldGiveUp(s *state.State, m *view.Member) bool {
	// Nothing else would promote the task's learner, so the task tries that once before it gives up.
	promotable := isPromotable(s, m) && m.Join.LastStep != step.PromoteLearner && precondition.BeforeHarmlessChange.Check(s, m) == nil
	abortedUnhealthy := s.Task.Desired == v1alpha1.DesiredAborted && !member.IsHealthyVoter(m)
	return m.Join.LeftHeld || (abortedUnhealthy && !promotable && !s.IsAwaitingReturn(m))
}

// leaveHeld ends a task whose member has no volume on which it may start (rule 14). The old volume belongs to a removed member, and the new volume is
// not ready. It returns nil if the task has recorded that and has cleaned up.
func leaveHeld(s *state.State, m *view.Member) *decision.Decision {
	if m.Join.LeftHeld {
		return DiscardHelpers(m, true)
	}
	d := precondition.BeforeInspectingMember.Check(s, m)
	if d == nil {
		d = s.Procedure.Advance(s, m)
	}
	if d.Kind == decision.KindAct && d.Step.Name != m.Join.LastStep {
		// A step that has not been tried yet may still succeed. The time can have run out only because the controller was down.
		return d
	}
	return decision.Act(step.Step{Name: step.LeaveHeld, Member: m.Name}, "give up on %s, and leave the member stopped", m.Name)
}

// DiscardHelpers returns the step that deletes the helper pods and the unused volumes. It returns nil if they do not exist, or have been deleted.
func DiscardHelpers(m *view.Member, exist bool) *decision.Decision {
	if !exist || m.Record.Discarded {
		return nil
	}
	return decision.Act(step.Step{Name: step.DiscardCopy, Member: m.Name}, "delete the task's pods, and the new volumes that %s does not use", m.Name)
}
