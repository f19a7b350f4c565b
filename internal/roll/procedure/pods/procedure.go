// Package pods gives each member a pod with the newest pod template. Each member goes through these steps:
//
//  1. EvictPod stops the member, and the StatefulSet creates the replacement pod. This is the point of no return.
//  2. FinishMember follows when the member votes again and has soaked.
package pods

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/effect"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/restart"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
)

// Procedure replaces one pod at a time.
type Procedure struct{ state.Defaults }

// Effects declares that members restart with the newest template.
func (Procedure) Effects() effect.Set {
	return effect.InterruptsMembers | effect.RestartsPods | effect.AppliesTemplate
}

// NeedsChange reports whether the member's pod is outdated.
func (Procedure) NeedsChange(_ *state.State, m *view.Member) bool { return !m.Pod.Current }

// ExplainSkip says that the pod is up to date.
func (Procedure) ExplainSkip(m *view.Member) string {
	return m.Name + " already has the newest pod template. Changes to a ConfigMap or Secret are not detected"
}

// Advance returns the member's next step.
func (Procedure) Advance(s *state.State, m *view.Member) *decision.Decision {
	switch {
	case !m.Pod.Exists:
		return restart.AwaitPod(s, m)
	case m.Pod.Terminating:
		return decision.AwaitTermination(m)
	case m.Pod.UID == m.Record.OldPod:
		// The replacement pod has the same name, so only the UID shows that the member has not restarted yet.
		return restart.RemovePod(s, m)
	}
	return restart.FinishMember(s, m)
}

// IsPastPointOfNoReturn reports whether the member's old pod is terminating or gone.
func (Procedure) IsPastPointOfNoReturn(_ *state.State, m *view.Member) bool {
	return member.IsPodReplaced(m)
}
