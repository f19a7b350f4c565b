package state

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// This file orders the members of a task. Failed members come first, because stopping them takes nothing from the quorum. The leader comes
// last, so that leadership has to move only once.

// FindMemberInProgress returns the member in progress, or nil if there is none. It returns an error if there are two, which means that someone has
// edited the task's status.
func (s *State) FindMemberInProgress() (*view.Member, error) {
	var found *view.Member
	for i := range s.Members {
		m := &s.Members[i]
		if m.Record.Phase != v1alpha1.TaskMemberInProgress {
			continue
		}
		if found != nil {
			return nil, fmt.Errorf("the task's status has two members in progress, %s and %s, so the status must have been edited. Check both members, then delete the task",
				found.Name, m.Name)
		}
		found = m
	}
	return found, nil
}

// FindCurrentOrNext returns the member in progress, or else the first member in the queue. It returns nil if no member is left.
func (s *State) FindCurrentOrNext() *view.Member {
	if m, _ := s.FindMemberInProgress(); m != nil {
		return m
	}
	if due := s.Queue(); len(due) > 0 {
		return due[0]
	}
	return nil
}

// Queue returns the members that have yet to be changed, in order. Failed members come first, then starting members, then followers, and the leader
// comes last (rule 3).
func (s *State) Queue() []*view.Member {
	var due []*view.Member
	for i := range s.Members {
		if m := &s.Members[i]; s.IsAwaitingTurn(m) && s.NeedsChange(m) {
			due = append(due, m)
		}
	}
	slices.SortStableFunc(due, func(a, b *view.Member) int { return cmp.Compare(s.rank(a), s.rank(b)) })
	return due
}

// These are places in the queue. Other unhealthy members come before all of them, in the order of their view.PodClass.
const (
	orderWithAlarm = int(view.PodAlive) + 1 + iota
	orderFollower
	orderUnableToWork
	orderLeader
)

// rank returns a member's place in the queue.
func (s *State) rank(m *view.Member) int {
	switch {
	case m.Name == s.Membership.Leader && !s.IsAboutToLoseData(m):
		return orderLeader
	case s.NeedsHealthyMember() && !member.IsHealthyVoter(m) && !m.OutOfRoom:
		// A copy or a defragmentation has to wait for this member, so the healthy followers come first.
		return orderUnableToWork
	case member.IsHealthyWithoutAlarm(m):
		return orderFollower
	case member.IsHealthyVoter(m):
		return orderWithAlarm
	default:
		return int(m.Pod.Class)
	}
}

// IsAwaitingTurn reports whether the task has yet to begin or skip the member. A finished member gets another turn if its new PVC is being deleted, if
// its image is rolled back, or if it has failed with a pod template that was corrected since.
func (s *State) IsAwaitingTurn(m *view.Member) bool {
	if !m.Task || m.Record.Phase == v1alpha1.TaskMemberInProgress {
		return false
	}
	hasFailed := s.HasEffect(AppliesTemplate) && !s.HasEffect(ChangesImage) && m.Pod.Class == view.PodDead && m.Pod.Exists
	mayBeDueAgain := hasFailed || s.HasEffect(RevertsImage)
	return member.IsPending(m) || s.IsAboutToLoseData(m) || (mayBeDueAgain && s.NeedsChange(m))
}

// IsAboutToLoseData reports whether the task replaces data and a PVC of the member is being deleted. Such a member comes first even if it is the
// leader, because no other member can be disrupted until that member is repaired.
func (s *State) IsAboutToLoseData(m *view.Member) bool {
	return s.HasEffect(ReplacesData) && member.HasTerminatingClaim(m)
}

// HasOtherPendingMember reports whether a member other than m has yet to be changed.
func (s *State) HasOtherPendingMember(m *view.Member) bool {
	return slices.ContainsFunc(s.Members, func(o view.Member) bool {
		return o.Name != m.Name && member.IsPending(&o) && s.NeedsChange(&o)
	})
}

// IsBeforeNextMember reports whether no member is in progress, and one is still to begin.
func (s *State) IsBeforeNextMember() bool {
	m := s.FindCurrentOrNext()
	return m != nil && member.IsPending(m)
}

// HasMemberInPhase reports whether the task has recorded that phase for a member.
func (s *State) HasMemberInPhase(p v1alpha1.TaskMemberPhase) bool {
	return slices.ContainsFunc(s.Members, func(m view.Member) bool { return m.Record.Phase == p })
}

// HasBegunAnyMember reports whether the task has begun with a member.
func (s *State) HasBegunAnyMember() bool {
	return s.HasMemberInPhase(v1alpha1.TaskMemberInProgress) || s.HasMemberInPhase(v1alpha1.TaskMemberDone)
}

// HaveAllRejoined reports whether the task has given members the leader's data, and no member is left.
func (s *State) HaveAllRejoined() bool {
	return s.HasEffect(ReplacesData) && s.AreMembersFinished() && s.HasMemberInPhase(v1alpha1.TaskMemberDone)
}

// AreMembersFinished reports whether each member of the task is done or skipped.
func (s *State) AreMembersFinished() bool {
	return !s.HasMemberInPhase(v1alpha1.TaskMemberPending) && !s.HasMemberInPhase(v1alpha1.TaskMemberInProgress)
}
