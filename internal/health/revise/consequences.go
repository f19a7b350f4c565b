package revise

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
)

// One fault causes several findings, and a user who gets a step for each of them may take the wrong one. A consequence therefore stays in
// the report, but only its cause has advice.

// markConsequences marks the findings that say nothing beyond their cause. Such a finding is not critical, and names no root cause.
func (rv *reviser) markConsequences() {
	for i, f := range rv.findings {
		if f.Severity == finding.Critical || (f.Cause != "" && f.Rank != finding.RankConsequence) {
			continue
		}
		for k, cause := range rv.findings {
			if k != i && !cause.IsConsequence && cause.Severity != finding.Notice && rv.isExplainedBy(f, cause) {
				rv.findings[i].IsConsequence = true
			}
		}
	}
}

// isExplainedBy reports whether a finding can be expected whenever the cause is found.
func (rv *reviser) isExplainedBy(f, cause finding.Finding) bool {
	switch {
	case cause.Code == finding.ClusterSplit:
		return slices.Contains(ofSplit, f.Code)
	case f.Code == finding.NoLeaderKnown:
		return cause.Code == finding.QuorumLost
	case f.Code == finding.MemberNotAsked && f.Severity == finding.Notice:
		return f.Subject == cause.Subject && cause.Cause != "" && cause.Rank >= finding.RankLogged
	case !slices.Contains(ofFailure, f.Code) || cause.Cause == "":
		return false
	case f.Subject == cause.Subject:
		return f.Cause == ""
	}
	m := rv.Cluster.Member(f.Subject)
	onlyLacksPeers := m != nil && f.Rank == finding.RankConsequence && (f.Cause == "" || rv.diagnoser.Diagnose(*m).IsAboutPeers())
	return onlyLacksPeers && rv.state.Quorum.State == tally.QuorumIsLost && cause.Rank >= finding.RankLogged
}

// silenceConsequences removes the advice of each finding whose cause has a step to take.
func (rv *reviser) silenceConsequences() {
	for i, f := range rv.findings {
		for k, cause := range rv.findings {
			hasStep := len(cause.Steps) > 0 && !cause.Steps.Has(advice.Refers) && cause.Severity != finding.Notice
			if k != i && hasStep && rv.followsFrom(f, cause) && !rv.waitsFor(k, i) {
				rv.findings[i].Steps = nil
				break
			}
		}
	}
}

// waitsFor reports whether the repair of one finding waits for the repair of another finding.
func (rv *reviser) waitsFor(waiting, awaited int) bool {
	lacked := rv.listBroken(waiting, rv.findings[waiting].Steps.Lacks())
	return slices.ContainsFunc(lacked, func(o brokenCondition) bool { return slices.Contains(o.mendedBy, awaited) })
}

var (
	// ofSplit are the findings that compare members as if they belonged to one cluster.
	ofSplit = []finding.Code{finding.MemberLagging, finding.MembershipDiffers, finding.SeveralLeaders, finding.NoLeaderKnown}
	// ofFailure are the findings that any member can have while it is down.
	ofFailure = []finding.Code{
		finding.MemberNotJoined, finding.MemberUnstarted, finding.MemberNotStarted, finding.MemberNotServing, finding.MemberLagging,
		finding.NeverPublished, finding.LearnerBlocks,
	}
)

// followsFrom reports whether a finding is a consequence of another.
func (rv *reviser) followsFrom(f, cause finding.Finding) bool {
	isSymptom := f.Cause == "" && slices.Contains(ofFailure, f.Code)
	switch {
	case f.Steps.Has(advice.Refers):
		return true
	case cause.Code == finding.ClusterSplit:
		return slices.Contains(ofSplit, f.Code)
	case f.Code == finding.DatabaseNearQuota:
		// The alarm has the same repair. If the data differs, a compaction would discard the history that shows which data is right.
		return isCriticalAlarm(cause) || finding.UrgencyOf(cause.Code) == finding.UrgencyIntegrity
	case cause.Code == finding.MembersSurplus:
		// The pod of a member that was scaled away is not expected to exist.
		isScaledAway := func(m tally.Member) bool { return m.Name == f.Subject && m.IsSurplus && m.NoPod }
		return f.Severity != finding.Critical && slices.ContainsFunc(rv.state.Members, isScaledAway)
	case cause.Code == finding.QuorumUnknown && rv.count.IsStarting:
		return f.IsMemberFailure() || slices.Contains(ofFailure, f.Code)
	case cause.Code == finding.QuorumLost && rv.HasWorkload() && rv.diagnoser.IsQuorumDataLost():
		// One restore repairs all members.
		return f.Subject != "" && f.Steps.Has(advice.StartsCluster|advice.ReadsLog)
	case cause.Cause == "":
		return false
	case f.Code == finding.ReconcileFailed:
		return len(f.Steps) == 1 && f.Steps[0].Script() != "" && f.Steps[0].Script() == cause.Steps[0].Script()
	case f.Code == finding.ClaimYoung:
		// The data of the only member cannot be examined until the member starts.
		return f.Severity == finding.Warning && rv.Size() == 1 && rv.state.Quorum.State == tally.QuorumIsLost
	case f.Code == finding.VolumeMismatch && f.Subject == cause.Subject:
		return rv.diagnoser.Diagnose(*rv.Cluster.Member(f.Subject)).Name == diagnosis.WrongVolume
	case f.Subject == cause.Subject:
		return isSymptom
	}
	// Without a quorum, a member that runs does not serve either.
	onlyLacksQuorum := isSymptom && f.Rank == finding.RankConsequence && rv.state.Quorum.State == tally.QuorumIsLost
	return onlyLacksQuorum && cause.Rank >= finding.RankLogged
}
