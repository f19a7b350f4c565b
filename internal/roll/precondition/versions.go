package precondition

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Some releases of etcd have defects that a membership change or a defragmentation triggers. These checks keep a task from triggering those
// defects.

// checkNoKnownBadVersion refuses versions that corrupt the membership when members are removed and promoted. A broken member is still replaced if the
// defect only harms a later upgrade. Only a comparison shows whether a serving member is broken, so checkReplacementIsNeeded decides that case.
func checkNoKnownBadVersion(s *state.State, m *view.Member) *decision.Decision {
	switch {
	case s.Task.Type == view.Replace && safety.HarmsOnlyUpgrades(m.Version):
		return nil
	case m.Wanted && safety.KnownBad(m.Version) != "":
		return refuseBadVersion(m)
	}
	return nil
}

// checkReplacementIsNeeded refuses to replace a healthy member that has the data of the majority, if the version has a defect that harms a later
// upgrade.
func checkReplacementIsNeeded(s *state.State, m *view.Member) *decision.Decision {
	bad := s.Find(func(o *view.Member) bool { return o.Wanted && safety.HarmsOnlyUpgrades(o.Version) })
	c := m.Record.Comparison
	isIntact := member.IsHealthyVoter(m) && !m.Corrupt && c != nil && slices.Contains(c.Majority, m.Name)
	if s.Task.Type != view.Replace || bad == nil || !member.IsPending(m) || !isIntact {
		return nil
	}
	d := refuseBadVersion(bad)
	d.Message = m.Name + " is healthy and has the data of the majority, so it needs no repair. " + d.Message
	return d
}

func refuseBadVersion(m *view.Member) *decision.Decision {
	return decision.Refuse(safety.RuleAvoidBadVersions, v1alpha1.TaskReasonKnownBadVersion, "%s runs etcd %s: %s first", m.Name, m.Version, safety.KnownBad(m.Version))
}

// checkVersionsAreNotMixed refuses to remove and add members while they run different minor versions.
func checkVersionsAreNotMixed(s *state.State, m *view.Member) *decision.Decision {
	first := s.Find(member.HasReportedVersion)
	if member.HasReportedVersion(m) && m != first && !safety.IsSameMinor(m.Version, first.Version) {
		return decision.Refuse(safety.RuleAvoidBadVersions, v1alpha1.TaskReasonVersionsMixed,
			"%s runs etcd %s, but %s runs %s. Finish the upgrade first, so that all members run the same minor version. Then run the command again", first.Name, first.Version, m.Name, m.Version)
	}
	return nil
}

// checkMemberCanRejoin waits if another member is down and the version of etcd would therefore refuse to add m again.
func checkMemberCanRejoin(s *state.State, m *view.Member) *decision.Decision {
	// Past its point of no return, m has given up its data already, so waiting would protect nothing.
	if !s.HasEffect(state.ReplacesData) || s.IsPastPointOfNoReturn(m) {
		return nil
	}
	if down := s.FindVoterBlockingAdd(m); down != nil {
		old := s.Find(member.NeedsAllVotersToAdd)
		return decision.Wait(safety.RuleAvoidBadVersions, v1alpha1.TaskReasonKnownBadVersion,
			"%s %s, and etcd %s of %s does not add a member while another member is down (etcd#21641), so %s could not rejoin. Bring %s back if you can",
			down.Name, member.ExplainUnhealthy(down), old.Version, old.Name, m.Name, down.Name)
	}
	// Beside a voter that is down, etcd adds a member only if the other voters would be a quorum of the larger cluster.
	down := s.Find(func(o *view.Member) bool { return o.Listed != view.NotListed && !o.Answers })
	if m.Listed == view.NotListed && down != nil && s.CountHealthyVoters() < model.Quorum(s.Membership.Voters+1) {
		return decision.Wait(safety.RuleKeepQuorum, v1alpha1.TaskReasonQuorumAtRisk,
			"%s %s, so etcd would refuse to add %s. Bring %s back first", down.Name, member.ExplainUnhealthy(down), m.Name, down.Name)
	}
	return nil
}

// checkVersionCanDefragment refuses versions in which a member that is killed during defragmentation applies requests twice after its restart.
func checkVersionCanDefragment(_ *state.State, m *view.Member) *decision.Decision {
	if safety.BadDefragmentation(m.Version) != "" {
		return decision.Refuse(safety.RuleAvoidBadVersions, v1alpha1.TaskReasonKnownBadVersion,
			"%s runs etcd %s: %s", m.Name, m.Version, safety.BadDefragmentation(m.Version))
	}
	return nil
}
