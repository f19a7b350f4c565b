package precondition

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/estimate"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// checkLivenessProbeWaits requires that the kubelet does not restart a member during its defragmentation. The member does not respond to its liveness
// probe during that time.
func checkLivenessProbeWaits(s *state.State, m *view.Member) *decision.Decision {
	// The patience is how long the probe may fail before the kubelet restarts etcd. It is 0 if there is no probe.
	patience := s.Workload.LivenessPatience
	if willDefragment(s, m) && patience != 0 && member.EstimateDefragmentation(m) > patience {
		return decision.Refuse(safety.RuleKeepQuorum, v1alpha1.TaskReasonLivenessProbe,
			"%s may need %s to defragment %s, but the liveness probe restarts the etcd container after %s without a response. Raise the probe's failureThreshold first",
			m.Name, member.EstimateDefragmentation(m), safety.Bytes(m.DBInUse), s.Workload.LivenessPatience)
	}
	return nil
}

// checkNoSlowDefragmentation ends the task if an earlier member was blocked for longer than the liveness probe waits (rule 1). The measured time
// includes any outage of the controller, so it counts only as far as a cold page cache explains it.
func checkNoSlowDefragmentation(s *state.State, m *view.Member) *decision.Decision {
	patience := s.Workload.LivenessPatience
	slow := s.Find(func(o *view.Member) bool { return o.Record.Blocked > patience })
	if patience == 0 || slow == nil || estimate.ColdDefragmentation(m.DBInUse) <= patience {
		return nil
	}
	return decision.Refuse(safety.RuleKeepQuorum, v1alpha1.TaskReasonLivenessProbe,
		"%s was not defragmented, because its liveness probe would restart etcd after %s, and %s has needed %s. "+
			"Raise the probe's failureThreshold, and run the command again", m.Name, patience, slow.Name, slow.Record.Blocked.Truncate(time.Second))
}

// willDefragment reports whether the member has yet to be defragmented. It returns false before a compaction, because the size in use is not known
// yet.
func willDefragment(s *state.State, m *view.Member) bool {
	return !s.WillCompact() && member.IsPending(m) && s.IsWorthDefragmenting(m)
}
