package revise

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/finding"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/state"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Findings are sorted by how bad they are, but the worst finding often cannot be repaired first. For example, freeing a full database
// waits for a member that hangs. Only this file chooses the next step.

// urgency says how soon the advice of a finding should be followed. A higher urgency comes first.
type urgency int

const (
	// urgencyNone is for a notice, and for a finding without advice.
	urgencyNone urgency = iota
	// urgencyWaits is for advice that depends on another finding.
	urgencyWaits
	urgencyOther
	urgencyAlarm
	// urgencyNewData is for replacing a member, which waits for all members that can return with their own data.
	urgencyNewData
	// urgencyBlocksRepair is for what keeps a repair task from starting.
	urgencyBlocksRepair
	urgencyMemberDown
	urgencyOutage
	// urgencyCostsQuorum is for members that would be a quorum if they could reach each other.
	urgencyCostsQuorum
	urgencyIntegrity
	urgencyProtectsData
)

// chooseNext marks the finding with the most urgent advice. Of equally urgent findings, the first is nearest to the cause.
func (rv *reviser) chooseNext() {
	next, highest := -1, urgencyNone
	for i, f := range rv.findings {
		if u := rv.urgencyOf(f); u > highest {
			next, highest = i, u
		}
	}
	if next >= 0 {
		rv.findings[next].IsNext = true
	}
}

var (
	protectingCodes = []finding.Code{finding.ClaimTerminating, finding.StartErasesData}
	integrityCodes  = []finding.Code{finding.ClusterSplit, finding.DuplicateMemberID, finding.DataCorrupt, finding.HashesDiffer}
	alarmCodes      = []finding.Code{finding.AlarmRaised, finding.AlarmOfRemovedMember}
	blockingCodes   = []finding.Code{finding.DataVolumeFull, finding.TaskNotPickedUp, finding.StatefulSetMissing}
	// absenceCodes are about voters that are down, although the finding names no such member.
	absenceCodes = []finding.Code{finding.MembersMissing, finding.MembersSurplus, finding.RolloutFails}
)

func (rv *reviser) urgencyOf(f finding.Finding) urgency {
	is := func(codes []finding.Code) bool { return slices.Contains(codes, f.Code) }
	replaces := f.Steps.Has(advice.DiscardsData) && !f.Steps.Has(advice.StartsCluster)
	switch {
	case len(f.Steps) == 0:
		return urgencyNone
	case f.Task != "" && rv.isTaskAwaited():
		return urgencyBlocksRepair
	case f.Severity == finding.Notice:
		return urgencyNone
	case f.Steps.Has(advice.Waits | advice.AwaitsTask | advice.Refers):
		return urgencyWaits
	case f.Steps.Has(advice.ProtectsData), is(protectingCodes):
		return urgencyProtectsData
	case is(integrityCodes) && !(replaces && rv.isOtherVoterDown(f.Subject)):
		return urgencyIntegrity
	case rv.isCutOffFromQuorum(f):
		return urgencyCostsQuorum
	case is(alarmCodes):
		return urgencyAlarm
	case replaces && rv.state.Quorum.State == state.QuorumHeld && f.Code != finding.NodeLost:
		return urgencyNewData
	case f.Severity == finding.Critical && !is(integrityCodes):
		return urgencyOutage
	case is(blockingCodes):
		return urgencyBlocksRepair
	case f.Rank > finding.RankUnrelated && f.Code != finding.MemberNotAsked, is(absenceCodes):
		return urgencyMemberDown
	}
	return urgencyOther
}

// isTaskAwaited reports whether a repair can start only when a task has ended.
func (rv *reviser) isTaskAwaited() bool {
	return slices.ContainsFunc(rv.findings, func(f finding.Finding) bool { return f.Severity != finding.Notice && f.Steps.Has(advice.AwaitsTask) })
}

func (rv *reviser) isOtherVoterDown(name string) bool {
	return slices.ContainsFunc(rv.state.Members, func(m state.Member) bool { return m.Name != name && m.Vote == state.VoteDown })
}

// isCutOffFromQuorum reports whether a finding is about one of enough running members for a quorum, which only fail to reach each other.
func (rv *reviser) isCutOffFromQuorum(f finding.Finding) bool {
	cutOff := rv.diagnoser.SelectCutOffQuorum()
	isOwn := f.IsMemberFailure() && slices.ContainsFunc(cutOff, func(m model.Member) bool { return m.Name == f.Subject })
	// An outage that has its own procedure, such as a scale-down, explains why the peers are missing.
	isExplained := rv.count.ScaledDown != nil || rv.count.IsStarting || rv.isRestoring()
	return isOwn && rv.state.Quorum.State != state.QuorumHeld && !isExplained && rv.HasWorkload()
}
