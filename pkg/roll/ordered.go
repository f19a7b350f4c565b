package roll

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
)

// Under podManagementPolicy OrderedReady, the StatefulSet's controller creates no pod while one with a lower ordinal is down or held. A
// second member that loses its pod would stay away, and the first might never become ready without it. So a task that has begun creates
// that pod itself: only one that the controller would create under Parallel, and only on volumes that exist (rule 11).

// withPod replaces a wait by the creation of such a pod. No step gives way to it, so that a pod that is denied can't keep the task from ending.
func (s *state) withPod(d *Decision) *Decision {
	w := &s.Workload
	if d.Kind != Wait || !s.Task.Begun {
		return d
	}
	ordered := !w.Parallel && w.Set == SetPresent && w.Seen && w.Gone == ""
	rejoinsByItself := s.proc.replacesData && !s.proc.joins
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
		pods[i].CanBeCreated = noPod && !m.Copy.Pod.Held && s.hasVolumes(m)
		pods[i].BlocksOthers = !m.Pod.Unknown && (!m.Pod.Ready || m.Pod.Terminating)
	}
	if blocked := safety.BlockedPods(pods); len(blocked) > 0 {
		m := &s.Members[blocked[0]]
		return act(Step{Name: CreatePod, Member: m.Name, UID: w.SetUID}, "create the pod of %s, because the StatefulSet's controller waits for one with a lower ordinal", m.Name)
	}
	return d
}

// hasVolumes reports whether all claims of the member exist, stay, and are bound.
func (v *View) hasVolumes(m *Member) bool {
	return !m.ClaimsUnknown && len(m.Claims) >= max(1, v.Workload.ClaimTemplates) &&
		!slices.ContainsFunc(m.Claims, func(c Claim) bool { return !c.Bound || c.Terminating })
}

func simulateNewPod(_ *View, m *Member, _ Step) {
	m.Pod = Pod{Exists: true, UID: newUID, Pending: true, Current: true, Owned: true, Class: PodStarting}
}
