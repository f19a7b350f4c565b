package state

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
)

// WillCompact reports whether the task has yet to compact the cluster, which reduces the size in use.
func (s *State) WillCompact() bool { return s.Task.Compact != nil && !s.Task.Compacted }

// IsWorthDefragmenting reports whether enough of the member's database is free to justify the short stop. Any amount is enough if NOSPACE can only be
// disarmed after the defragmentation.
func (s *State) IsWorthDefragmenting(m *view.Member) bool {
	if s.MustDisarm() && member.IsNearQuota(m, m.DB) && m.DBInUse >= 0 && !member.IsNearQuota(m, m.DBInUse) {
		return true
	}
	return member.IsWorthDefragmenting(m.DB, m.DBInUse, s.Task.MinimumFree)
}

// MustDisarm reports whether a defragmentation has to end with a cluster that accepts writes. That is so on request, and whenever NOSPACE is
// raised. An action concerns a single member, which cannot free the whole cluster.
func (s *State) MustDisarm() bool {
	isRaised := s.IsFull() || s.Alarm == view.AlarmNoSpace
	return s.Task.Disarm || s.Task.DisarmBegun || (isRaised && !s.Task.ForAction)
}
