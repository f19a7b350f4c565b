package revise

import (
	"cmp"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
)

// One fault causes many findings. Users act on the first finding, and the headline names only one cause, so the root cause must come first.

// priority orders findings of equal severity by their codes. A higher priority comes first.
type priority int

const (
	priorityOther priority = iota
	priorityAlarm
	priorityQuorum
	priorityCorruption
	prioritySplit
)

// observedCauses are the findings that directly show why a member is down.
var observedCauses = []finding.Code{finding.NodeLost, finding.ClaimMissing, finding.DataVolumeReadOnly, finding.VolumeMismatch}

// sortFindings puts the worst finding first, and among equally bad ones the cause before its consequences.
func (rv *reviser) sortFindings() {
	for i, f := range rv.findings {
		rv.findings[i].Rank = cmp.Or(f.Rank, rv.deriveRank(f))
	}
	slices.SortStableFunc(rv.findings, func(a, b finding.Finding) int {
		return cmp.Or(
			finding.CompareSeverity(a.Severity, b.Severity),
			cmp.Compare(priorityOf(b.Code), priorityOf(a.Code)),
			cmp.Compare(b.Rank, a.Rank),
			cmp.Compare(b.Latency, a.Latency),
		)
	})
}

// deriveRank returns how near a finding is to the root cause, from the code and the state of the member.
func (rv *reviser) deriveRank(f finding.Finding) finding.Rank {
	i := slices.IndexFunc(rv.state.Members, func(m tally.Member) bool { return m.Name == f.Subject })
	if i < 0 || rv.state.Members[i].IsReady() || f.Severity == finding.Notice {
		return finding.RankUnrelated
	}
	m := &rv.state.Members[i]
	d := rv.diagnoser.Diagnose(*m.Member)
	// A volume that is nearly full explains less than a fatal error does.
	full := f.Code == finding.DataVolumeFull && d.Weight() < diagnosis.WeightFatal
	// The pod cannot be scheduled because the only node that can use the volume is gone.
	stranded := m.Claim.Value.NoNode && m.IsUnscheduled()
	switch namesCause := f.Cause != "" || f.IsMemberFailure(); {
	case slices.Contains(observedCauses, f.Code), full, namesCause && (m.IsExplained || d.Has(diagnosis.InObjects) || stranded):
		return finding.RankObserved
	case namesCause && d.Weight() >= diagnosis.WeightFatal:
		return finding.RankLogged
	case m.NoPod && rv.FindAwaitedPredecessor(*m.Member) != "":
		// Under OrderedReady, this pod is missing only because an earlier pod is not ready.
		return finding.RankConsequence
	case rv.diagnoser.IsStopped(*m.Member), f.Code == finding.MemberNotStarted, f.Code == finding.MemberNotVoting, m.Reason == string(finding.PublisherGone), m.IsSilent() && !d.IsAboutPeers():
		// The member itself is down for an unknown reason. That is nearer to the cause than a running member that only lacks its peers.
		return finding.RankUnexplained
	}
	return finding.RankConsequence
}

// priorityOf puts the findings that decide the verdict first. Alarms come next, because they stop the writes of all members.
func priorityOf(c finding.Code) priority {
	switch c {
	case finding.ClusterSplit, finding.DuplicateMemberID:
		return prioritySplit
	case finding.DataCorrupt:
		return priorityCorruption
	case finding.QuorumLost, finding.QuorumUnknown:
		return priorityQuorum
	case finding.AlarmRaised, finding.AlarmOfRemovedMember:
		return priorityAlarm
	default:
		return priorityOther
	}
}
