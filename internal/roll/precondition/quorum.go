package precondition

import (
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/repair"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// etcd serves only while a majority of its voters works. These checks keep a task from stopping a member that the majority needs.

// checkEnoughMembers refuses clusters that are too small. A single member never gives up its data, and is only stopped with the user's consent (rule
// 9). Two members have no quorum while one is down (rule 1).
func checkEnoughMembers(s *state.State, _ *view.Member) *decision.Decision {
	switch {
	case s.Wanted == 1 && s.HasEffect(state.ReplacesData):
		return decision.Refuse(safety.RuleProtectSingleMember, v1alpha1.TaskReasonSingleMember,
			"the only member's volume has the only copy of the data, so the member cannot rejoin. Use --method copy with --allow-downtime")
	case s.Wanted == 1 && !s.Task.AllowDowntime:
		return decision.Refuse(safety.RuleProtectSingleMember, v1alpha1.TaskReasonSingleMember,
			"the only member would be stopped. Accept the downtime with --allow-downtime, or scale to 3 members first")
	case s.Wanted == 2:
		return refuseTwoMembers()
	}
	return nil
}

func refuseTwoMembers() *decision.Decision {
	return decision.Refuse(safety.RuleKeepQuorum, v1alpha1.TaskReasonTwoMembers,
		"a cluster of 2 members has no quorum while one of them is out of service. Add a third member first")
}

// checkOthersHaveQuorum requires that the other members have the data of a broken member, and form a quorum without that member (rules 1 and 9).
func checkOthersHaveQuorum(s *state.State, _ *view.Member) *decision.Decision {
	m := s.FindCurrentOrNext()
	if m == nil {
		return nil
	}
	switch {
	case s.Wanted == 1:
		return decision.Refuse(safety.RuleProtectSingleMember, v1alpha1.TaskReasonSingleMember,
			"no other member has a copy of the data of %s. If the member does not start, restore the cluster (%s)",
			m.Name, advice.Plugin("restore").For(s.Key))
	case s.Wanted == 2 && member.IsHealthyVoter(m):
		// An unhealthy second member may be a learner or unlisted, so that the first member has quorum alone. The next cases decide that.
		return refuseTwoMembers()
	case !s.Membership.Known:
		return decision.WithNextStep(decision.Refuse(safety.RuleKeepQuorum, v1alpha1.TaskReasonQuorumAtRisk,
			"the task cannot confirm that the other members have quorum without %s, because the member list is unknown: %s%s", m.Name, s.Membership.Why, adviseOnOthers(s, m)))
	case s.IsNeededForQuorum(m):
		return decision.WithNextStep(decision.Refuse(safety.RuleKeepQuorum, v1alpha1.TaskReasonQuorumAtRisk, "%s%s", awaitQuorumWithout(s, m).Message, adviseOnOthers(s, m)))
	}
	return nil
}

// adviseOnOthers says how to get the quorum back. It does not advise a restore while another member is ready and could not be queried, because that
// member may be serving.
func adviseOnOthers(s *state.State, m *view.Member) string {
	if view.FindFirst(s.Members, func(o *view.Member) bool { return o.Name != m.Name && o.Unknown && o.Pod.Ready }) != nil {
		return ". The other members may still be serving. Find out why they cannot be queried (" + advice.Plugin("doctor").For(s.Key).With("--live").String() + ")"
	}
	if repair.IsQuorumDataLost(s) {
		return ". " + repair.AdviseRestore(s)
	}
	if s.CountHealthyWithout(m) == 1 && s.Membership.Voters == 2 {
		// The only other voter is healthy, so there is no other member to bring back.
		return ". A cluster of 2 voters needs both for a quorum. For the repair, run " + advice.Plugin("doctor").For(s.Key).With("--live").Quoted()
	}
	return ". Bring the other members back first (" + advice.Plugin("doctor").For(s.Key).With("--live").String() + "), or restore the cluster if their data is lost"
}

// checkClusterHasQuorum requires that the healthy voters form a quorum.
func checkClusterHasQuorum(s *state.State, _ *view.Member) *decision.Decision {
	if s.CountHealthyVoters() < s.Membership.Quorum() && !needsNoQuorum(s) {
		return decision.Wait(safety.RuleKeepQuorum, v1alpha1.TaskReasonQuorumAtRisk,
			"%d of %d voters are healthy, and quorum is %d", s.CountHealthyVoters(), s.Membership.Voters, s.Membership.Quorum())
	}
	return nil
}

// checkQuorumWithoutMember requires that the healthy voters form a quorum without m, unless the user has allowed downtime for a single member. The
// leader must be known, too (rule 7).
func checkQuorumWithoutMember(s *state.State, m *view.Member) *decision.Decision {
	switch {
	case s.Wanted == 1 && s.Task.AllowDowntime && !s.HasEffect(state.ReplacesData):
		return nil
	case needsNoQuorum(s):
		return nil
	case s.IsNeededForQuorum(m):
		return awaitQuorumWithout(s, m)
	case s.Membership.Leader == "":
		// m might be the leader, and stopping the leader without a transfer would interrupt writes.
		return decision.AwaitLeader()
	}
	return nil
}

// checkMemberIsNotNeeded requires that the cluster has a quorum without m, unless m is the only member.
func checkMemberIsNotNeeded(s *state.State, m *view.Member) *decision.Decision {
	if s.Wanted > 1 && s.IsNeededForQuorum(m) {
		return awaitQuorumWithout(s, m)
	}
	return nil
}

func awaitQuorumWithout(s *state.State, m *view.Member) *decision.Decision {
	var reasons []string
	for i := range s.Members {
		if o := &s.Members[i]; o.Name != m.Name && !member.IsHealthyVoter(o) && (o.Wanted || o.Listed != view.NotListed) {
			reasons = append(reasons, o.Name+" "+member.ExplainUnhealthy(o))
		}
	}
	return decision.Wait(safety.RuleKeepQuorum, v1alpha1.TaskReasonQuorumAtRisk,
		"without %s, %d of %d voters would be healthy, and quorum is %d%s", m.Name, s.CountHealthyWithout(m), s.Membership.Voters, s.Membership.Quorum(), joinWithPrefix(": ",
			reasons))
}

// joinWithPrefix joins items after a prefix. It returns an empty string if there are no items.
func joinWithPrefix(prefix string, items []string) string {
	if len(items) == 0 {
		return ""
	}
	return prefix + strings.Join(items, "; ")
}

// needsNoQuorum reports whether the next member is down already and keeps its data, so that stopping the member takes nothing from the cluster.
func needsNoQuorum(s *state.State) bool {
	if !s.HasEffect(state.CopiesVolumes) {
		return false
	}
	next := s.FindCurrentOrNext()
	return s.IsHibernatedCopy() || (next != nil && next.OutOfRoom)
}

// checkRestartIsAllowed requires that the user has allowed the restart of a single member, even if its file system cannot grow otherwise.
func checkRestartIsAllowed(s *state.State, _ *view.Member) *decision.Decision {
	if s.Wanted == 1 && !s.Task.AllowDowntime {
		return decision.Wait(safety.RuleProtectSingleMember, v1alpha1.TaskReasonSingleMember,
			"the volume is expanded, but its file system grows only when the pod restarts. "+
				"The cluster has only one member, so restart the pod when downtime is acceptable. "+
				"The task then continues automatically")
	}
	return nil
}
