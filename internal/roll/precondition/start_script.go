package precondition

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/memberchange"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// checkQuorumHasSettled requires that the quorum without m does not depend on an etcd that its start script may still stop (rule 1). It does not
// matter whether this task has restarted that member.
func checkQuorumHasSettled(s *state.State, m *view.Member) *decision.Decision {
	provisional := s.ListProvisionalVoters(m)
	// QuorumWithoutMember decides whether a member that the quorum needs may stop.
	if s.IsNeededForQuorum(m) || memberchange.QuorumWithout(s.CountHealthyWithout(m)-len(provisional), s.Membership.Voters) {
		return nil
	}
	return decision.Wait(safety.RuleKeepQuorum, v1alpha1.TaskReasonSettling,
		"the start script of %s may still restart etcd, so %s is not stopped until that container has run for %s",
		provisional[0].Name, m.Name, provisional[0].ProvisionalFor)
}
