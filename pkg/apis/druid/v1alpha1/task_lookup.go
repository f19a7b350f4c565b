package v1alpha1

import "slices"

// RecordOf returns what a task has recorded about a member. The result is empty if the task has no record of the member.
func (s *EtcdMemberTaskStatus) RecordOf(member string) *TaskMemberStatus {
	if i := slices.IndexFunc(s.Members, func(m TaskMemberStatus) bool { return m.Name == member }); i >= 0 {
		return &s.Members[i]
	}
	return &TaskMemberStatus{}
}

// RequestsRejoin reports whether the user has asked that the members rejoin on empty volumes. A move to a node or a
// zone implies that.
func (c *TaskConfig) RequestsRejoin() bool {
	r := c.RollVolumes
	return r != nil && (r.Method == RollByRejoin || r.ToNode != "" || r.ToZone != "")
}
