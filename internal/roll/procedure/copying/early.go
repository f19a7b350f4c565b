package copying

import (
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/storage"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// An early copy begins before its member's turn. All new volumes are then provisioned at the same time, and are tried before the first stop
// (rule 13). Early copies are optional. The task deletes them if the member in progress may need their quota or capacity.

// startEarlyCopies returns the step that starts the early copies, or nil. That step is taken once, and never delays the repair of a member.
func startEarlyCopies(s *state.State) *decision.Decision {
	isRepair := isAnyMemberDown(s, nil) && !s.IsHibernatedCopy()
	// A StorageClass without a provisioner would not get the volume of a discarded copy back.
	if s.Task.CopiesPrepared || s.Storage.Static || len(s.Queue()) == 0 || isRepair {
		return nil
	}
	return decision.Act(step.Step{Name: step.PrepareCopies}, "create new volumes for the other members too, as far as the quota allows, and begin their copies")
}

// awaitEarlyCopies keeps the first member running until the early copies have mounted their volumes. It returns nil if there is nothing to wait for.
func awaitEarlyCopies(s *state.State, m *view.Member) *decision.Decision {
	if s.HasMemberInPhase(v1alpha1.TaskMemberDone) || !member.IsHealthyVoter(m) || m.Copy.Pod.Held {
		return nil
	}
	for _, o := range s.Queue() {
		switch c := o.EarlyCopy; {
		case c == nil || c.UID == "" || c.Stale:
		case c.Final:
			return decision.AbandonCopy(m, fmt.Sprintf("the copy of %s has failed before any member was stopped: %s", o.Name, c.Failure))
		case !c.Started && c.Failures == 0 && !c.Start.IsOverdue(s.Now):
			return decision.Wait(safety.RuleNone, v1alpha1.TaskReasonCopying, "preparing the new volumes of %s%s", o.Name, advice.Prefixed(": ", c.Pending))
		}
	}
	return nil
}

// giveWay deletes the early copies if the member in progress cannot get its volumes, its copying pod or its replacement pod. It returns nil if there
// is no such conflict.
func giveWay(s *state.State, m *view.Member) *decision.Decision {
	isDenied := m.Restart.Next != nil && m.Restart.Next.Denied != ""
	isStuck := storage.ExplainLateHelper(s.Now, m) != "" || m.Record.Failing != ""
	if m.Copy.Pod.Held || (!isDenied && !isStuck) {
		return nil
	}
	// As a step of the member, this restarts the member's timeouts.
	return storage.DiscardEarlyCopies(s, m.Name)
}

// isAnyMemberDown reports whether a desired member other than m is unhealthy, or is about to be stopped. m may be nil.
func isAnyMemberDown(s *state.State, m *view.Member) bool {
	return s.Find(func(o *view.Member) bool { return o != m && o.Wanted && (!member.IsHealthyVoter(o) || o.Copy.Pod.Held) }) != nil
}
