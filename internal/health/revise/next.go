package revise

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/state"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Findings are sorted by how bad they are, but the worst finding often cannot be repaired first. For example, freeing a full database
// waits for a member that hangs. Only this file chooses the next step.

// chooseNext marks the finding with the most urgent advice. Of equally urgent findings, the first is nearest to the cause.
func (rv *reviser) chooseNext() {
	next, highest := -1, finding.UrgencyNone
	for i, f := range rv.findings {
		if u := rv.urgencyOf(f); u > highest {
			next, highest = i, u
		}
	}
	if next >= 0 {
		rv.findings[next].IsNext = true
	}
}

func (rv *reviser) urgencyOf(f finding.Finding) finding.Urgency {
	declared := finding.UrgencyOf(f.Code)
	replaces := f.Steps.Has(advice.DiscardsData) && !f.Steps.Has(advice.StartsCluster|advice.FollowsCheck)
	waits := f.Steps.Has(advice.Waits | advice.AwaitsTask | advice.Refers)
	needsQuorum := f.Steps.Has(advice.RemovesMember) && f.Severity != finding.Critical
	switch {
	case len(f.Steps) == 0:
		return finding.UrgencyNone
	case f.Task != "" && rv.isTaskAwaited():
		return finding.UrgencyBlocksRepair
	case f.Severity == finding.Notice:
		return finding.UrgencyNone
	case waits, rv.isNeedlessCheck(f), needsQuorum && rv.state.Quorum.State != state.QuorumHeld:
		return finding.UrgencyWaits
	case replaces && rv.isNeededForQuorum(f.Subject):
		return finding.UrgencyWaits
	case f.Steps.Has(advice.ProtectsData) && !replaces, declared == finding.UrgencyProtectsData:
		return finding.UrgencyProtectsData
	case declared == finding.UrgencyIntegrity && !(replaces && rv.isOtherVoterDown(f.Subject)):
		return declared
	case rv.isCutOffFromQuorum(f):
		return finding.UrgencyCostsQuorum
	case declared == finding.UrgencyAlarm:
		return declared
	case replaces && rv.state.Quorum.State == state.QuorumHeld && f.Code != finding.NodeLost:
		return finding.UrgencyNewData
	case declared == finding.UrgencyIntegrity:
		return finding.UrgencyNewData
	case declared == finding.UrgencyLostData && !f.Steps.Has(advice.StartsCluster):
		return declared
	case f.Severity == finding.Critical:
		return finding.UrgencyOutage
	case declared == finding.UrgencyMemberDown && f.Subject != "" && f.Rank == finding.RankUnrelated:
		return finding.UrgencyOther
	}
	return declared
}

// isNeedlessCheck reports whether a finding only asks for a further check, although another finding knows why a member is down.
func (rv *reviser) isNeedlessCheck(f finding.Finding) bool {
	return f.Code == finding.QuorumUnknown && rv.count.IsUnexplained && slices.ContainsFunc(rv.findings, func(o finding.Finding) bool {
		return o.Cause != "" && o.Rank > finding.RankUnrelated && len(o.Steps) > 0
	})
}

// isTaskAwaited reports whether a repair can start only when a task has ended.
func (rv *reviser) isTaskAwaited() bool {
	return slices.ContainsFunc(rv.findings, func(f finding.Finding) bool { return f.Severity != finding.Notice && f.Steps.Has(advice.AwaitsTask) })
}

func (rv *reviser) isOtherVoterDown(name string) bool {
	return slices.ContainsFunc(rv.state.Members, func(m state.Member) bool { return m.Name != name && m.Vote == state.VoteDown })
}

// isNeededForQuorum reports whether a member is up, and the other members that are up are too few for a quorum.
func (rv *reviser) isNeededForQuorum(name string) bool {
	isUp := slices.ContainsFunc(rv.state.Members, func(m state.Member) bool { return m.Name == name && m.Vote == state.VoteUp })
	q := rv.state.Quorum
	return isUp && q.Healthy <= q.Needed && q.Healthy < q.Voters
}

// isCutOffFromQuorum reports whether a finding is about one of enough running members for a quorum, which only fail to reach each other.
func (rv *reviser) isCutOffFromQuorum(f finding.Finding) bool {
	cutOff := rv.diagnoser.SelectCutOffQuorum()
	isOwn := f.IsMemberFailure() && slices.ContainsFunc(cutOff, func(m model.Member) bool { return m.Name == f.Subject })
	// An outage that has its own procedure, such as a scale-down, explains why the peers are missing.
	isExplained := rv.count.ScaledDown != nil || rv.count.IsStarting || rv.isRestoring()
	return isOwn && rv.state.Quorum.State != state.QuorumHeld && !isExplained && rv.HasWorkload()
}
