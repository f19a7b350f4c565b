package workload

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
)

// Under podManagementPolicy OrderedReady, the StatefulSet's controller creates no pod while a pod with a lower ordinal is down or held. A second
// member that loses its pod would stay down, and the first member might never become ready without the second. A task that has begun therefore creates
// that pod itself. It only creates a pod that the controller would create under Parallel, and only on volumes that exist (rule 11).

// CreateBlockedPod replaces a wait with the creation of a blocked pod. It never replaces a step, so a pod that the API server denies cannot prevent
// the task from ending.
func CreateBlockedPod(s *state.State, d *decision.Decision) *decision.Decision {
	w := &s.Workload
	if d.Kind != decision.KindWait || !s.Task.Begun {
		return d
	}
	ordered := !w.Parallel && w.Set == view.SetPresent && w.Seen && w.Gone == ""
	// A task that lets the StatefulSet create empty PVCs sets Parallel itself, so no pod stays blocked.
	rejoinsByItself := s.HasEffect(state.ReplacesData) && !s.HasEffect(state.CreatesEmptyClaims)
	if !ordered || rejoinsByItself {
		return d
	}
	pods := make([]safety.OrderedPod, len(s.Members))
	for i := range s.Members {
		m := &s.Members[i]
		if !m.Wanted {
			continue
		}
		noPod := !m.Pod.Exists && !m.Pod.Unknown
		pods[i].CanBeCreated = noPod && !m.Copy.Pod.Held && hasVolumes(s, m)
		pods[i].BlocksOthers = !m.Pod.Unknown && (!m.Pod.Ready || m.Pod.Terminating)
	}
	if blocked := safety.BlockedPods(pods); len(blocked) > 0 {
		m := &s.Members[blocked[0]]
		return decision.Act(step.Step{Name: step.CreatePod, Member: m.Name, UID: w.SetUID},
			"create the pod of %s, because the StatefulSet's controller is waiting for a pod with a lower ordinal", m.Name)
	}
	return d
}

// hasVolumes reports whether all PVCs of the member exist, are bound, and are not being deleted.
func hasVolumes(s *state.State, m *view.Member) bool {
	return !m.ClaimsUnknown && len(m.Claims) >= max(1, s.Workload.ClaimTemplates) &&
		!slices.ContainsFunc(m.Claims, func(c view.Claim) bool { return !c.Bound || c.Terminating })
}

// NeedsParallelPolicy reports whether a task that changes volumes has to change the StatefulSet's podManagementPolicy to Parallel. A keeper adds
// a member again as a learner, and a learner is not ready. Under OrderedReady, that member would keep other pods from being recreated. The other
// methods need no such change, because the task creates blocked pods itself (CreateBlockedPod).
func NeedsParallelPolicy(v *view.View) bool {
	return !v.Workload.Parallel && v.Storage.Join != view.JoinByTask && !v.Storage.Copy && !v.Storage.Expand
}
