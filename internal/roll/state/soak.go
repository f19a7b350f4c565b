package state

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A soak shows that a changed member stays healthy, before the task relies on that member. Without a soak in the spec, the task waits only as
// long as there is something to learn.

const (
	// ShortSoak is for a member that runs with settings which are known to work.
	ShortSoak = 5 * time.Second
	// AddressCacheTime is how long DNS caches may return the address of a pod that no longer exists.
	AddressCacheTime = 30 * time.Second
)

// SoakOf returns how long a changed member must be a healthy voter.
func (s *State) SoakOf(m *view.Member) time.Duration {
	switch {
	case s.Task.Soak != nil:
		return *s.Task.Soak
	case m.ProvisionalFor > 0, m.Record.Soak >= v1alpha1.DefaultSoak:
		// A start script may still restart etcd. A long soak that is recorded tries a changed pod.
		return v1alpha1.DefaultSoak
	case s.HasOtherPendingMember(m):
		return max(ShortSoak, s.timeUntilAddressIsKnown(m))
	case s.IsRollingUpdatePending():
		return ShortSoak
	}
	return 0
}

// WillTryChangedPod reports whether m is the first healthy member whose replacement pod differs from its present pod. A faulty change may need
// some time to show, and would otherwise reach all members.
func (s *State) WillTryChangedPod(m *view.Member) bool {
	next := m.Restart.Next
	differs := s.HasEffect(AppliesTemplate) || !m.Pod.Current || (next != nil && len(next.Changes) > 0)
	hasTried := func(o *view.Member) bool {
		return o.Record.Phase == v1alpha1.TaskMemberDone && o.Pod.Current && o.Record.Soak >= v1alpha1.DefaultSoak
	}
	return s.HasEffect(RestartsPods) && m.Serves && differs && s.Find(hasTried) == nil
}

// timeUntilAddressIsKnown returns the time from the return of m until clients know the new address of one restarted member. It returns 0
// unless the next member is the only one whose address has not changed.
func (s *State) timeUntilAddressIsKnown(m *view.Member) time.Duration {
	returned := m.Record.VotingSince
	if returned.IsZero() {
		returned = s.Now
	}
	first, unchanged := returned, 0
	for i := range s.Members {
		switch o := &s.Members[i]; {
		case o == m, !o.Wanted:
		case o.Record.Phase != v1alpha1.TaskMemberDone || o.Record.VotingSince.IsZero():
			unchanged++
		case o.Record.VotingSince.Before(first):
			first = o.Record.VotingSince
		}
	}
	if unchanged != 1 || !s.HasEffect(RestartsPods) {
		return 0
	}
	// The result stays below DefaultSoak, which marks a member that has tried a changed pod.
	return min(first.Add(AddressCacheTime).Sub(returned), v1alpha1.DefaultSoak-time.Second)
}

// IsRollingUpdatePending reports whether the StatefulSet's controller may replace pods as soon as the task no longer prevents that (rule 15).
func (s *State) IsRollingUpdatePending() bool {
	w := &s.Workload
	replacesPods, awaitsDruid := w.RollingUpdate || w.StrategyHeld, w.Suspended && !w.DruidIdle
	return (replacesPods && s.HasOutdatedPod()) || awaitsDruid
}
