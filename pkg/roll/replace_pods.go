package roll

import "github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"

// replacePods gives members pods of the newest template: evict the pod, wait for its successor, wait until it votes.
var replacePods = procedure{
	catchesUp:           true,
	evicts:              true,
	newTemplate:         true,
	before:              beforePods,
	due:                 func(_ *state, m *Member) bool { return !m.Pod.Current },
	pastPointOfNoReturn: podReplaced,
	skips: func(m *Member) string {
		return m.Name + " has the newest pod template; a changed ConfigMap or Secret does not count"
	},
	advance: func(s *state, m *Member) *Decision {
		switch {
		case !m.Pod.Exists:
			return s.podMissing(m)
		case m.Pod.Terminating:
			return s.podTerminating(m)
		case m.Pod.UID == m.Record.OldPod:
			return s.removePod(m)
		}
		return s.finishMember(m)
	},
}

// podReplaced reports whether the member's pod is not the one from before the task, or is about to go. While that can't be read, it
// may be.
func podReplaced(_ *state, m *Member) bool {
	return m.Pod.Unknown || !m.Pod.Exists || m.Pod.Terminating || m.Pod.UID != m.Record.OldPod
}

// removePod evicts a member's pod, or deletes it if it is not ready. An eviction counts against the disruption budget, so a drain can't
// take a second member (rule 5).
func (s *state) removePod(m *Member) *Decision {
	if d := s.evaluate(beforeEviction, m); d != nil {
		return d
	}
	if m.Pod.Ready && s.neverEvicted() {
		return act(Step{Name: DeleteOnlyPod, Member: m.Name, UID: m.Pod.UID}, "delete the pod of %s, because its PodDisruptionBudget never allows an eviction", m.Name)
	}
	if m.Pod.Ready {
		return act(Step{Name: EvictPod, Member: m.Name, UID: m.Pod.UID}, "evict the pod of %s", m.Name)
	}
	return act(Step{Name: DeletePod, Member: m.Name, UID: m.Pod.UID}, "delete the pod of %s, which is not ready", m.Name)
}

// podMissing waits until the StatefulSet has recreated the member's pod.
func (s *state) podMissing(m *Member) *Decision {
	if s.Workload.Set == SetAbsent {
		return s.unsteady(m, v1alpha1.TaskReasonNoStatefulSet, "there is no StatefulSet to recreate the pod of %s: restore it", m.Name)
	}
	if denied := s.Workload.Denied; denied != "" {
		return s.unsteady(m, v1alpha1.TaskReasonPodMissing, "the StatefulSet has not recreated the pod of %s yet; its last warning: %s", m.Name, denied)
	}
	return s.unsteady(m, v1alpha1.TaskReasonPodMissing, "the StatefulSet has not recreated the pod of %s yet", m.Name)
}

func (s *state) podTerminating(m *Member) *Decision {
	return s.unsteady(m, v1alpha1.TaskReasonPodTerminating, "the pod of %s is terminating", m.Name)
}

// unsteady waits for a member that is no healthy voter. Its soak starts again when it is.
func (s *state) unsteady(m *Member, reason, message string, args ...any) *Decision {
	if m.Restart.NodeLost {
		message, args = message+"; %s", append(args, lostNode(m))
	}
	if !m.Record.VotingSince.IsZero() {
		return act(Step{Name: RestartSoak, Member: m.Name}, message, args...)
	}
	return wait(0, reason, message, args...)
}

// finishMember records that a member is done, once the rules let the next one begin.
func (s *state) finishMember(m *Member) *Decision {
	if d := s.restartOnCorrectedTemplate(m); d != nil {
		return d
	}
	if d := s.evaluate(beforeDone, m); d != nil {
		return d
	}
	return act(Step{Name: FinishMember, Member: m.Name}, "%s is done", m.Name)
}
