package memberhealth

import (
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A member that is far behind may need a copy of the whole database before it helps to commit writes again. Restarting another member
// meanwhile can stall the cluster, so the lag is reported.

// MeasureLag records how many raft entries each member is behind, and reports members that are far behind. Only live responses are from the
// same moment, and so comparable.
func (ev *Evaluator) MeasureLag() []finding.Finding {
	for i := range ev.state.Members {
		m := &ev.state.Members[i]
		applied, ok := m.RaftAppliedIndex.Get()
		last := ev.findLastIndex(m.ClusterID.Value)
		if !ok || m.RaftAppliedIndex.Source != model.SourceLive || last == 0 {
			continue
		}
		m.Lag = model.Known(max(0, last-applied), model.SourceLive, m.RaftAppliedIndex.Time)
		// A learner is expected to be behind, and no write waits for a learner.
		if m.Lag.Value > SnapshotCatchUp && m.Vote != tally.VoteNone {
			ev.found.Add(finding.MemberLagging, finding.Warning, m.Name, fmt.Sprintf("is %d raft entries behind. A leader keeps fewer entries, so the member "+
				"may need a snapshot of the whole database", m.Lag.Value), advice.Do("wait until the member has caught up. Do not restart any other member until then"))
		}
	}
	return ev.found.Take()
}

// findLastIndex returns the highest raft index that a member of the cluster reports as committed.
func (ev *Evaluator) findLastIndex(clusterID string) int64 {
	var last int64
	for _, m := range ev.Cluster.Members {
		if m.RaftIndex.Source == model.SourceLive && m.ClusterID.Value == clusterID {
			last = max(last, m.RaftIndex.Value)
		}
	}
	return last
}

// SnapshotCatchUp is the least number of log entries that a leader keeps for followers that are behind
// (DefaultSnapshotCatchUpEntries of etcd). A follower further behind is sent a snapshot of the whole database.
const SnapshotCatchUp = 5000
