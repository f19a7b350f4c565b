package procedure

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/precondition"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/workload"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// This file expands PVCs in place.
//
// The engine first recreates the StatefulSet (workload.Prepare). Then each member goes through these steps:
//
//  1. GrowClaim requests the new size.
//  2. EvictPod restarts the member, but only if its file system cannot grow while the pod runs.
//  3. FinishMember follows when all PVCs have the new size.

// resizerTimeout is how long a resizer may take to report a request in the PVC's status. A driver that cannot make a change reports nothing.
const resizerTimeout = time.Minute

// Expansion expands the volumes of one member at a time.
type Expansion struct{ state.Defaults }

// Effects declares only the expansion. A restart has its own preconditions, which are checked if the restart turns out to be needed.
func (Expansion) Effects() state.Effects {
	return state.ExpandsVolumes
}

// NeedsChange reports whether a PVC differs from the request.
func (Expansion) NeedsChange(_ *state.State, m *view.Member) bool {
	return member.FindWrongClaim(m) != nil
}

// Advance returns the member's next step.
func (Expansion) Advance(s *state.State, m *view.Member) *decision.Decision {
	if member.HasTerminatingClaim(m) {
		// The PVC disappears when the pod ends, so a restart could lose the member's data.
		return decision.Wait(safety.RuleRetainData, v1alpha1.TaskReasonClaimTerminating, "something other than this task is deleting a PVC of %s", m.Name)
	}
	for _, c := range m.Claims {
		switch {
		case c.Right || c.Resize == view.ResizeDone:
		case c.Resize == view.ResizeNone:
			return decision.Act(step.Step{Name: step.GrowClaim, Member: m.Name, Claim: c.Name, UID: c.UID}, "expand PVC %s of %s", c.Name, m.Name)
		case c.Resize == view.ResizeFailed:
			return decision.Wait(safety.RuleNone, v1alpha1.TaskReasonResizeFailed, "the storage driver could not expand PVC %s of %s: %s. "+
				"Fix the cause that the PVC's Events show, and the task continues automatically", c.Name, m.Name, c.Wrong)
		case c.Resize == view.ResizeNeedsPod && m.Pod.Exists && !m.Pod.Terminating: // This may be a replacement pod that predates the expansion.
			return restartForFileSystem(s, m)
		case !c.Resizing && !m.Record.LastStepAt.IsZero() && s.Now.Sub(m.Record.LastStepAt) > resizerTimeout:
			return decision.Wait(safety.RuleNone, v1alpha1.TaskReasonResizing, "no resizer has reacted to the change of PVC %s of %s. "+
				"Check that the storage driver runs, and that it supports the change. If it does not, abort the task", c.Name, m.Name)
		default:
			return decision.Wait(safety.RuleNone, v1alpha1.TaskReasonResizing, "PVC %s of %s is being expanded", c.Name, m.Name)
		}
	}
	if m.Pod.UID == m.Record.OldPod && !m.Pod.Terminating {
		// The member was not restarted, so the task need not verify its return.
		return decision.Act(step.Step{Name: step.FinishMember, Member: m.Name}, "the volumes of %s are expanded", m.Name)
	}
	return workload.FinishMember(s, m)
}

// restartForFileSystem replaces the member's pod, so that the kubelet grows the file system.
func restartForFileSystem(s *state.State, m *view.Member) *decision.Decision {
	if d := precondition.BeforeResizeRestart.Check(s, m); d != nil {
		// The volume is expanded already. The task waits instead of failing, and continues if the user restarts the pod or fixes the cause.
		return decision.AsWait(d)
	}
	return workload.RemovePod(s, m)
}

// IsPastPointOfNoReturn reports whether the member's old pod is terminating or gone.
func (Expansion) IsPastPointOfNoReturn(_ *state.State, m *view.Member) bool {
	return member.IsPodReplaced(m)
}
