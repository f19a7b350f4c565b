package precondition

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// If the leader stops, the cluster accepts no writes until an election has ended. A task therefore changes the leader last, and transfers
// leadership first.

// checkMemberCanBegin requires that the member is healthy if the task must query or call the member (rule 7). The leader only begins if another member
// can take over (rule 3).
func checkMemberCanBegin(s *state.State, m *view.Member) *decision.Decision {
	switch {
	case s.NeedsHealthyMember() && !member.IsHealthyVoter(m) && !m.OutOfRoom:
		// A member that crashes on a full volume (OutOfRoom) is exempt, because only the copy can make that member healthy.
		return awaitHealthy(m)
	case hasLeadershipToMove(s, m) && findLastingLeader(s, m) == nil && !s.IsAboutToLoseData(m):
		// A leader whose PVC is being deleted is exempt. That PVC blocks all other members, so none of them could be done first.
		return awaitLeaderCandidate(m)
	}
	return nil
}

// ensureMemberIsNotLeader moves leadership away from a member that is about to stop. It prefers a new leader that the task will not stop. Any other
// healthy voter is still better than an election.
func ensureMemberIsNotLeader(s *state.State, m *view.Member) *decision.Decision {
	transferee, fit := findLastingLeader(s, m), findAnyLeader(s, m)
	if d := checkEach(checkMemberReachesPeers, isAnyMember)(s, m); d != nil && hasLeadershipToMove(s, m) {
		return d // The followers can only serve through this leader.
	}
	switch {
	case !hasLeadershipToMove(s, m):
		return nil
	case transferee != nil:
		return decision.TransferLeadership(m, transferee)
	case !s.IsPastPointOfNoReturn(m) && s.HasOtherPendingMember(m) && !s.HasEffect(state.CopiesVolumes):
		// A copy is not postponed, because that would waste the data that has been copied.
		return decision.Act(step.Step{Name: step.PostponeMember, Member: m.Name}, "%s became the leader, so the other members come first", m.Name)
	case fit != nil:
		return decision.TransferLeadership(m, fit)
	}
	return awaitLeaderCandidate(m)
}

func awaitLeaderCandidate(m *view.Member) *decision.Decision {
	return decision.Wait(safety.RuleLeaderLast, v1alpha1.TaskReasonNoHeir,
		"%s is the leader, and no other voter can take over. The new leader must be healthy, have no alarms, and either be done or not be part of the task", m.Name)
}

// hasLeadershipToMove reports whether the member is the leader of a cluster with other voters.
func hasLeadershipToMove(s *state.State, m *view.Member) bool {
	return s.Membership.Leader == m.Name && s.Membership.Voters > 1
}

// findLastingLeader returns a member other than m that can lead, and that the task will not stop. It returns nil if there is none.
func findLastingLeader(s *state.State, m *view.Member) *view.Member {
	for i := range s.Members {
		o := &s.Members[i]
		leftAlone := !o.Task || o.Record.Phase == v1alpha1.TaskMemberDone || o.Record.Phase == v1alpha1.TaskMemberSkipped
		if o.Name != m.Name && s.CanBecomeLeader(o) && (leftAlone || !s.NeedsChange(o)) {
			return o
		}
	}
	return nil
}

// findAnyLeader returns a member other than m that can lead. It returns nil if there is none.
func findAnyLeader(s *state.State, m *view.Member) *view.Member {
	for i := range s.Members {
		if o := &s.Members[i]; o.Name != m.Name && s.CanBecomeLeader(o) {
			return o
		}
	}
	return nil
}
