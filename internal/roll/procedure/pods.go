package procedure

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/workload"
)

// This file gives each member a pod with the newest pod template. Each member goes through these steps:
//
//  1. EvictPod stops the member, and the StatefulSet creates the replacement pod. This is the point of no return.
//  2. FinishMember follows when the member votes again and has soaked.

// podRoll replaces one pod at a time.
type podRoll struct{ state.Defaults }

// Effects declares that members restart with the newest template.
func (podRoll) Effects() state.Effects {
	return state.InterruptsMembers | state.RestartsPods | state.AppliesTemplate
}

// NeedsChange reports whether the member's pod is outdated.
func (podRoll) NeedsChange(_ *state.State, m *view.Member) bool { return !m.Pod.Current }

// ExplainSkip says that the pod is up to date.
func (podRoll) ExplainSkip(m *view.Member) string {
	return m.Name + " already has the newest pod template. Changes to a ConfigMap or Secret are not detected"
}

// Advance returns the member's next step.
func (podRoll) Advance(s *state.State, m *view.Member) *decision.Decision {
	switch {
	case !m.Pod.Exists:
		return workload.AwaitPod(s, m)
	case m.Pod.Terminating:
		return decision.AwaitTermination(m)
	case m.Pod.UID == m.Record.OldPod:
		// The replacement pod has the same name, so only the UID shows that the member has not restarted yet.
		return workload.RemovePod(s, m)
	}
	return workload.FinishMember(s, m)
}

// IsPastPointOfNoReturn reports whether the member's old pod is terminating or gone.
func (podRoll) IsPastPointOfNoReturn(_ *state.State, m *view.Member) bool {
	return member.IsPodReplaced(m)
}
