package state

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Claim templates are immutable, so a task changes them by deleting the StatefulSet without its pods and creating it again. These queries say
// how far that change has come, because a task must not pause or end while the StatefulSet is missing.

// HasWorkLeft reports whether volumes or the StatefulSet differ from the request.
func (s *State) HasWorkLeft() bool {
	if w := &s.Workload; !w.Right || s.IsRecreatingSet() {
		return true
	}
	return slices.ContainsFunc(s.Members, func(m view.Member) bool {
		inProgress := m.Task && m.Record.Phase == v1alpha1.TaskMemberInProgress
		// PVCs that could not be read may still need the change.
		return inProgress || (s.IsAwaitingTurn(&m) && (m.ClaimsUnknown || s.NeedsChange(&m)))
	})
}

// IsRecreatingSet reports whether the task has deleted the StatefulSet, and no new StatefulSet exists yet.
func (s *State) IsRecreatingSet() bool {
	return s.Workload.Orphaned && s.Workload.Set != view.SetPresent
}

// WasSetRecreated reports whether the task has deleted the StatefulSet, and the original object is gone. The result is true after the
// recreation, and also while the StatefulSet is still missing. IsRecreatingSet distinguishes the two cases.
func (s *State) WasSetRecreated() bool {
	return s.Workload.Orphaned && s.Workload.SetUID != s.Workload.OldSetUID
}

// HasOutdatedPod reports whether a desired pod has an older template.
func (s *State) HasOutdatedPod() bool {
	return slices.ContainsFunc(s.Members, func(m view.Member) bool { return m.Wanted && m.Pod.Exists && !m.Pod.Current })
}

// ExplainKeepingOnDelete says why a rolling update would break members, and what to do. It returns an empty string if the task may restore the
// original update strategy.
func (s *State) ExplainKeepingOnDelete() string {
	switch {
	case s.WouldRolloutDowngrade():
		return "the pod template has the old image again. Set the new image before any pod restarts"
	case (s.Storage.RejoinRequested || s.Workload.StrategyLeft) && !s.Workload.Druid && s.HasOutdatedPod():
		return "some members have an older pod template, and the new template may not fit the nodes of their volumes. " +
			"Move those members or run roll-pods. Until then, do not apply a manifest or chart that sets RollingUpdate"
	}
	return ""
}
