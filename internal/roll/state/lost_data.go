package state

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
)

// A member without data blocks every change of another member (rule 2). Two such members would block each other's repair forever, so this file
// decides when a repair may come first.

// MayRepairBefore reports whether the task may continue although the other member has no data. The task must not weaken the cluster, so the
// task's member must be down already, or must have given up its data.
func (s *State) MayRepairBefore(other *view.Member) bool {
	if !s.HasEffect(RepairsMember) || other.Task || !s.isBeyondRecovery(other) {
		return false
	}
	m := s.FindCurrentOrNext()
	// A procedure that holds members consults the preconditions in IsPastPointOfNoReturn, so its record is read directly.
	if m == nil || m.Join.Committed || (!s.CanHoldMembers() && s.IsPastPointOfNoReturn(m)) {
		return true
	}
	// A member has a recorded revision only if the member was serving when its turn began.
	wasDown := !m.Serves && !(m.Unknown && m.Pod.Ready) && m.Record.Revision == 0
	return wasDown || (member.HasTerminatingClaim(m) && other.Serves)
}

// BlocksRepairOfOthers reports whether m may be without data, but may also still come back. The replacement of another member waits for such a
// member.
func (s *State) BlocksRepairOfOthers(m *view.Member) bool {
	mayLackData := member.HasFreshClaim(m) || m.Listed != view.Voter
	return !member.IsHealthyVoter(m) && mayLackData && !s.isBeyondRecovery(m)
}

// isBeyondRecovery reports whether waiting cannot bring a member back with its own data.
func (s *State) isBeyondRecovery(m *view.Member) bool {
	switch {
	case !m.Wanted, m.ClaimsUnknown, m.Listed == view.Learner, m.Listed == view.UnstartedLearner:
		return false // etcd accepts only one learner, so a learner is repaired first.
	case member.HasTerminatingClaim(m):
		return true // The deletion of a PVC cannot be undone.
	case m.Answers, m.Unknown && m.Pod.Ready:
		return false
	case len(m.Missing) > 0, member.HasUnboundClaim(m):
		return true
	case s.Workload.Keeper != "":
		// The keeper adds the member again, unless etcd refuses that while the task's member is down.
		return s.FindVoterBlockingAdd(m) != nil && m.Listed == view.NotListed
	}
	// Nothing fills the volume of a member that keeps crashing.
	return m.LostData || m.Listed != view.Voter || m.Pod.CrashLoops
}

// FindVoterBlockingAdd returns another listed member that is down, if the version of etcd therefore refuses to add m. Otherwise it returns nil.
func (s *State) FindVoterBlockingAdd(m *view.Member) *view.Member {
	if s.Find(member.NeedsAllVotersToAdd) == nil {
		return nil
	}
	return s.Find(func(o *view.Member) bool { return o.Name != m.Name && o.Listed != view.NotListed && !o.Answers })
}
