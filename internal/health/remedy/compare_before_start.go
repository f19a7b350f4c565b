package remedy

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Members that have lost their volumes can start empty, and elect a member that lacks the last writes of a stopped member. If the stopped member
// then starts, both form one cluster with different data. Only the WALs show such a fork, and only a restore reads them (safety rule 21).

// CompareBeforeStart returns the advice for a lost quorum that needs a stopped member, after a majority without that member has lost volumes. It
// returns nil in any other situation.
func (rs *Restoration) CompareBeforeStart() advice.Steps {
	// A member that rejoins gets a new ID, and never votes without the cluster's data.
	if !rs.canRestore() || rs.HasMember(rs.CanRejoinAutomatically) || rs.diagnoser.IsQuorumDataLost() {
		return nil
	}
	var emptied, running, stopped []model.Member
	for _, m := range rs.Cluster.Members {
		switch {
		case m.Claim.Known() && rs.HasNewClaim(m) && !rs.MayTaskHaveEmptied(m):
			emptied = append(emptied, m)
		case rs.diagnoser.HasNoData(m):
		case rs.diagnoser.IsStopped(m):
			stopped = append(stopped, m)
		default:
			running = append(running, m)
		}
	}
	quorum := model.Quorum(rs.Size())
	mayHaveServedAlone := len(running) > 0 && len(running) < quorum && len(running)+len(emptied) >= quorum
	if len(stopped) == 0 || !mayHaveServedAlone {
		return nil
	}
	names := phrase.JoinNames(stopped)
	return advice.Lead("do not start "+names+" yet, because members that lost their volumes may have continued with other data. Compare the data", rs.PlanRestore()).
		Do("If that command finds the data intact, follow the findings of " + names)
}
