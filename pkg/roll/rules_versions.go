package roll

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Rules about etcd's versions and upgrades. rules.go says when each is evaluated.

// Rule 10: no version that corrupts the membership when members are removed and promoted. A member that is broken already is
// replaced all the same, if the defect can be repaired before it does harm. Only a comparison shows whether a member that serves has wrong data, so
// replacementIsNeeded decides about such a member.
func noKnownBadVersion(s *state, m *Member) *Decision {
	return when(s.Task.Type == Replace && safety.HarmsOnlyUpgrades(m.Version), pass).
		when(m.Wanted && KnownBad(m.Version) != "", refuseBadVersion).decide(s, m)
}

// Rule 10: on such a version, a member is not replaced if it is healthy and has the data of the majority.
func replacementIsNeeded(s *state, m *Member) *Decision {
	bad := s.find(func(o *Member) bool { return o.Wanted && safety.HarmsOnlyUpgrades(o.Version) })
	c := m.Record.Comparison
	isIntact := m.healthy() && !m.Corrupt && c != nil && slices.Contains(c.Majority, m.Name)
	if s.Task.Type != Replace || bad == nil || !m.pending() || !isIntact {
		return nil
	}
	d := refuseBadVersion(s, bad)
	d.Message = m.Name + " is healthy and has the data of the majority, so it needs no repair. " + d.Message
	return d
}

// Rule 10: members with different minor versions are not added or removed.
func versionsNotMixed(s *state, m *Member) *Decision {
	first := s.find((*Member).reportsVersion)
	return when(m.reportsVersion() && m != first && !sameMinor(m.Version, first.Version), refuseMixedVersions).decide(s, m)
}

// Rule 10: some versions of etcd add no member while another one is down, so m could not join again.
func canRejoin(s *state, m *Member) *Decision {
	return when(s.proc.replacesData && !s.pastPointOfNoReturn(m) && s.otherDown(m) != nil && s.find((*Member).addsOnlyIfAllUp) != nil, waitCannotRejoin).decide(s, m)
}

// Rule 10: a member that is killed while it defragments must not apply requests twice when it starts again.
func defragmentationSafe(s *state, m *Member) *Decision {
	return when(safety.BadDefragmentation(m.Version) != "", refuseBadDefragmentation).decide(s, m)
}

// Rule 2: no member stays behind with the old version. One that is added after the image was changed has the new one.
func noneLeftBehind(s *state, m *Member) *Decision {
	return when(m.Wanted && !m.Task && !s.Task.Image.Recorded, refuseLeftBehind).decide(s, m)
}

// Rules 6 and 7: image and flags can be changed, and nothing else changes with them.
func templateCanChange(s *state, m *Member) *Decision {
	return when(s.Workload.Set != SetPresent, pass).
		when(s.Workload.Template.Repository != "", refuseOtherRepository).
		when(s.Workload.Template.Problem != "", refuseTemplateUnsupported).
		when(!s.Task.Image.Recorded && s.Workload.Template.State != model.TemplateNew && s.anyOutdated(), refuseEarlierChange).decide(s, m)
}

// Rules 7 and 10: the new version is known and sound, and every member can reach it.
func upgradePath(s *state, m *Member) *Decision {
	return when(s.Task.Image.Version == "", refuseTargetUnknown).
		when(!knownTarget(s.Task.Image.Version), refuseTargetUnsupported).
		when(KnownBad(s.Task.Image.Version) != "", refuseBadTarget).
		when(otherwise, each(oneMinorVersion)).decide(s, m)
}

// Rule 10: etcd is upgraded by one minor version at a time, and does not go back.
func oneMinorVersion(s *state, m *Member) *Decision {
	return when(!m.Wanted || !m.Answers, pass).
		when(m.Version == "", waitVersionUnknown).
		when(s.minorsBehind(m) < 0, refuseOlderVersion).
		when(s.minorsBehind(m) > 1, refuseSkippedVersion).decide(s, m)
}

// Rule 10: the member runs a patch release from which the new version starts, and has converted its data.
func readyForVersion(s *state, m *Member) *Decision {
	return when(!m.Wanted || !m.Answers || s.minorsBehind(m) != 1, pass).
		when(patchTooOld(m.Version, s.Task.Image.Version), refuseOldPatch).
		when(minorNumber(m.Version) >= 6 && !s.Task.Image.Recorded && !sameMinor(m.StorageVersion, m.Version), waitStorageVersion).decide(s, m)
}

// Rule 10: the new version knows all flags: it would not start with another one.
func flagsRemain(s *state, m *Member) *Decision {
	return when(len(s.removedFlags()) > 0, refuseRemovedFlags).decide(s, m)
}

// Rule 2: no downgrade is in progress.
func noDowngrade(s *state, m *Member) *Decision {
	return when(m.Downgrade != "", refuseDuringDowngrade).decide(s, m)
}

// Rule 1: an upgrade begins only while all members are healthy.
func healthyForUpgrade(s *state, m *Member) *Decision {
	return when(!m.healthy(), waitUnhealthyBeforeUpgrade).decide(s, m)
}

// Rule 6: a person agrees before the last member gets a new minor version. Then the cluster version rises, and the old image fails.
func finishConfirmed(s *state, m *Member) *Decision {
	return when(s.proc.undoes || s.Task.Finish || sameMinor(m.Version, s.Task.Image.Version), pass).
		when(s.find(func(o *Member) bool { return o.Name != m.Name && s.old(o) }) == nil, waitUnconfirmed).decide(s, m)
}
