package state

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/memberchange"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Find returns the first member that matches. It returns nil if no member matches.
func (s *State) Find(matches func(*view.Member) bool) *view.Member {
	return view.FindFirst(s.Members, matches)
}

// Member returns the member with the given name. It returns nil if there is none.
func (s *State) Member(name string) *view.Member {
	return s.Find(func(m *view.Member) bool { return m.Name == name })
}

// CountHealthyVoters returns the number of healthy voters.
func (s *State) CountHealthyVoters() int {
	n := 0
	for i := range s.Members {
		if member.IsHealthyVoter(&s.Members[i]) {
			n++
		}
	}
	return n
}

// CountHealthyWithout returns the number of healthy voters other than m.
func (s *State) CountHealthyWithout(m *view.Member) int {
	if member.IsHealthyVoter(m) {
		return s.CountHealthyVoters() - 1
	}
	return s.CountHealthyVoters()
}

// IsNeededForQuorum reports whether the cluster would lack a quorum if m never came back (rule 1). The quorum is computed from the current member
// list, which includes m.
func (s *State) IsNeededForQuorum(m *view.Member) bool {
	return !memberchange.QuorumWithout(s.CountHealthyWithout(m), s.Membership.Voters)
}

// ListProvisionalVoters returns the healthy voters other than m whose start script may still restart etcd. The voter for which that ends soonest
// comes first.
func (s *State) ListProvisionalVoters(m *view.Member) (voters []*view.Member) {
	for i := range s.Members {
		if o := &s.Members[i]; o != m && member.IsHealthyVoter(o) && s.Now.Before(o.ProvisionalUntil) {
			voters = append(voters, o)
		}
	}
	slices.SortStableFunc(voters, func(a, b *view.Member) int { return a.ProvisionalUntil.Compare(b.ProvisionalUntil) })
	return voters
}

// FaultTolerance returns how many of the desired members can be down while the others still form a quorum.
// The result describes the configured size, regardless of the member list and health. Use IsNeededForQuorum before stopping a member.
func (s *State) FaultTolerance() int { return s.Wanted - model.Quorum(s.Wanted) }

// ExplainUnhealthy says why a member is not healthy. Unlike member.ExplainUnhealthy, it takes into account that the member list may be unknown.
func (s *State) ExplainUnhealthy(m *view.Member) string {
	if t := member.ExplainUnhealthy(m); t != member.ReasonUnlisted || s.Membership.Known {
		return t
	}
	return "cannot be checked, because the member list is unknown" + advice.Prefixed(": ", s.Membership.Why)
}

// CanBecomeLeader reports whether a member is desired, is a healthy voter, and has no alarm that blocks the task.
func (s *State) CanBecomeLeader(m *view.Member) bool {
	return m.Wanted && member.IsHealthyVoter(m) && len(s.ListBlockingAlarms(m)) == 0
}

// ListBlockingAlarms returns the member's alarms that block the task. NOSPACE only blocks a task that is about to discard a member's data.
// Other tasks may be the fix, such as a defragmentation or a restart with a higher quota.
func (s *State) ListBlockingAlarms(m *view.Member) []string {
	return slices.DeleteFunc(slices.Clone(m.Alarms), func(a string) bool { return a == view.AlarmNoSpace && !s.willDiscardData() })
}

// willDiscardData reports whether a member has yet to give up its data. A member that has left the member list does not count. That member must rejoin
// first, because a full cluster cannot be freed while it has a learner.
func (s *State) willDiscardData() bool {
	if !s.HasEffect(ReplacesData) {
		return false
	}
	if m, _ := s.FindMemberInProgress(); m != nil {
		return !s.Membership.Known || (m.Listed == view.Voter && m.ID == m.Record.OldID)
	}
	return s.Find(member.IsPending) != nil
}

// IsFull reports whether the cluster refuses writes because a database has reached its quota.
func (s *State) IsFull() bool {
	return s.Find(func(m *view.Member) bool { return slices.Contains(m.Alarms, view.AlarmNoSpace) }) != nil
}
