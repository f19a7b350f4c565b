package roll

import (
	"cmp"
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Rule 6: pause and abort act before a member's point of no return or after it votes again, never in between, and never while there is
// no StatefulSet.

// between reports whether the task can't be stopped now. A StatefulSet that still exists although its deletion is recorded does not
// count, because a webhook may deny the deletion for ever. Neither does a member that the workload no longer requests.
func (s *state) between(m *Member) bool {
	if s.betweenSets() {
		return true
	}
	if m == nil || !m.Wanted || !s.pastPointOfNoReturn(m) {
		return false
	}
	if !m.healthy() {
		return true
	}
	// Other things that the task waits for may never happen, such as the promotion of another learner or the expansion of a volume.
	switch d := s.advance(m); d.Kind {
	case Act:
		return d.Step.Name.Records()
	case Wait:
		return d.Reason == v1alpha1.TaskReasonSoaking
	default:
		return true
	}
}

func (v *View) betweenSets() bool {
	return v.Workload.Orphaned && v.Workload.Set != SetPresent
}

// stop pauses or aborts a task that can be stopped now.
func (s *state) stop(m *Member) *Decision {
	if s.Task.Desired == v1alpha1.DesiredAborted {
		return s.abort()
	}
	held := ""
	if s.Workload.StrategyHeld {
		held = "; the StatefulSet's updateStrategy stays OnDelete meanwhile"
	}
	if s.halfUpgraded() {
		held += "; a pod that restarts gets the new image"
	}
	return wait(6, v1alpha1.TaskReasonPaused, "the task is paused%s%s: resume or abort it", s.place(m), held)
}

// place says where a paused task stands, as the end of a clause.
func (s *state) place(m *Member) string {
	switch first := s.first(); {
	case m != nil && !m.Wanted:
		return " at " + m.Name + ", which the workload no longer requests"
	case m != nil && s.pastPointOfNoReturn(m):
		return " at " + m.Name + ", which is healthy"
	case m != nil:
		return " before the point of no return of " + m.Name
	case first != nil:
		return " before " + first.Name
	default:
		return ""
	}
}

// stopsLater says when a task will pause or end that can't do so now. Empty: it can, or need not.
func (s *state) stopsLater() string {
	ends := map[v1alpha1.TaskDesired]string{v1alpha1.DesiredPaused: "pauses", v1alpha1.DesiredAborted: "ends"}[s.Task.Desired]
	m, err := s.current()
	switch {
	case s.proc.undoes:
		return "; the task ends when all members have the old image again"
	case ends == "" || err != nil || !s.between(m):
		return ""
	case m != nil && m.Wanted && s.pastPointOfNoReturn(m):
		return fmt.Sprintf("; the task %s after %s is a healthy voter again", ends, m.Name)
	default:
		return fmt.Sprintf("; the task %s after the StatefulSet is recreated", ends)
	}
}

// abort gives back what the task holds, and ends it.
func (s *state) abort() *Decision {
	if d := s.cleanUp(); d != nil {
		return d
	}
	message, left := "aborted; finished members keep their changes", ""
	if m, _ := s.current(); s.proc.holds {
		left = s.leftOfJoin(m)
	} else if m != nil && m.Record.Released && !m.healthy() && !s.asleep() {
		left = "; " + m.Name + " has its new volumes, and " + s.unhealthyReason(m) + s.oldVolumesKept()
	}
	if s.yields {
		return s.hibernated(left + s.stays())
	}
	if s.proc.undoes {
		message = "aborted; all members have the old image"
	}
	return &Decision{Kind: Done, Reason: v1alpha1.TaskReasonAborted, Message: message + left + s.stays()}
}

// cleanUp is the next step that gives back what the task holds. Nil: it holds nothing.
func (s *state) cleanUp() *Decision {
	if c := s.Storage.Canary; c != CanaryNone && c != CanaryLeaving {
		return act(Step{Name: RemoveProof}, "delete the test volumes and their pods")
	}
	if s.Workload.StrategyHeld {
		return s.restoreStrategy()
	}
	if d := cmp.Or(s.keepGuard(), s.followEtcd(), s.releaseDruid()); d != nil {
		return d
	}
	if s.Workload.OwnBudget {
		return act(Step{Name: DeleteBudget}, "delete the task's PodDisruptionBudget")
	}
	return nil
}

// keepGuard waits if the end of the task would let a rolling update stop a second member, beside the one that the task has stopped (rule 15).
func (s *state) keepGuard() *Decision {
	m, _ := s.current()
	guards := s.proc.settle != nil && s.Workload.RollingUpdate && s.Workload.Gone == "" && s.Wanted > 1
	if !guards || m == nil || !podReplaced(s, m) {
		return nil
	}
	return healthyForRollout(s, m)
}

// stays says what a task could not give back, as the end of a sentence.
func (s *state) stays() string {
	if !s.Workload.StrategyLost {
		return s.ofDruid()
	}
	return "; the StatefulSet's updateStrategy stays OnDelete, because the original one was not saved" + s.ofDruid()
}
