package precondition

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/estimate"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/repair"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// These preconditions verify a changed member before the task records the member as done.

// checkMemberVotesAgain requires that the member is a healthy voter of this cluster, and that there is no learner. A member whose data was replaced
// must have a new ID (rules 2, 7 and 8).
func checkMemberVotesAgain(s *state.State, m *view.Member) *decision.Decision {
	switch {
	case isStartingAsUsual(s, m):
		return decision.AwaitMember(m, v1alpha1.TaskReasonRejoining, "%s is starting, and does not serve yet", m.Name)
	case !member.IsHealthyVoter(m):
		return decision.AwaitMember(m, v1alpha1.TaskReasonRejoining, "%s %s", m.Name, s.ExplainUnhealthy(m))
	case s.Membership.Split != "":
		return awaitEndOfSplit(s)
	case s.HasEffect(state.ReplacesData) && m.Record.OldID != "" && m.ID == m.Record.OldID:
		return decision.Wait(safety.RuleStopIfUnknown, v1alpha1.TaskReasonSameID,
			"%s has a new volume but its old member ID %s, so the member was not added to the cluster again. "+
				"For the cause, read the log of the member's agent or backup sidecar", m.Name, m.ID)
	case s.Membership.Learners > 0:
		// A learner shows that a membership change is unfinished, so the next member must not begin.
		return decision.Wait(safety.RuleOneMemberAtATime, v1alpha1.TaskReasonLearnerPresent, "the cluster has a learner")
	}
	return nil
}

// isStartingAsUsual reports whether failed requests are expected, because the member's new pod has not had the time to load its data.
func isStartingAsUsual(s *state.State, m *view.Member) bool {
	usual := estimate.UsualStart(s.LargestDB)
	if s.HasEffect(state.ReplacesData) {
		usual += s.EstimateFor(m).Rejoin()
	}
	isNew := m.Pod.UID != m.Record.OldPod && m.Pod.Age < usual && m.Record.VotingSince.IsZero()
	return isNew && m.Pod.Class == view.PodAlive && !m.Serves && m.Why != ""
}

// checkDataWasKept requires that a copied member has its old ID and at least its old revision. It also detects data that was lost with the old pod,
// because a start script kept the data outside the volume.
func checkDataWasKept(s *state.State, m *view.Member) *decision.Decision {
	switch {
	case s.HasEffect(state.AppliesTemplate|state.ExpandsVolumes) && m.Revision < m.Record.Revision:
		return decision.Refuse(safety.RuleVerifyFromOutside, v1alpha1.TaskReasonDataNotKept,
			"%s has revision %d in its new pod, but had %d before. Stop the clients, check that etcd's data directory is on the member's PVC, and restore a snapshot. "+
				"Before you restore, run '%s' to see whether other members still have the data",
			m.Name, m.Revision, m.Record.Revision, advice.Plugin("doctor").For(s.Key).With("--live"))
	case !s.HasEffect(state.CopiesVolumes):
		return nil
	case m.Record.OldID != "" && m.ID != m.Record.OldID:
		return decision.Refuse(safety.RuleVerifyFromOutside, v1alpha1.TaskReasonDataNotKept,
			"%s has ID %s on the copy, but had %s before%s", m.Name, m.ID, m.Record.OldID, repair.MentionOldVolumes(s))
	case m.Revision < m.Record.Revision:
		return decision.Refuse(safety.RuleVerifyFromOutside, v1alpha1.TaskReasonDataNotKept,
			"%s has revision %d on the copy, but had %d before%s", m.Name, m.Revision, m.Record.Revision, repair.MentionOldVolumes(s))
	}
	return nil
}

// checkClusterMatchesBaseline requires that the cluster has the voters, the minor version and at least the revision from before the task.
// checkMemberVotesAgain covers the cluster ID.
func checkClusterMatchesBaseline(s *state.State, m *view.Member) *decision.Decision {
	before := s.Task.Baseline
	// There is no baseline if the cluster had no quorum when the task began. Only a restart can bring back other data or another version.
	// An expansion reaches this check only if the member was restarted.
	if before == nil || !s.HasEffect(state.RestartsPods|state.ExpandsVolumes) {
		return nil
	}
	if s.Revision < before.Revision {
		return decision.Refuse(safety.RuleSameCluster, v1alpha1.TaskReasonDataNotKept,
			"after %s came back, the cluster has revision %d, but had %d before the task. Stop the cluster's clients, and run '%s'",
			m.Name, s.Revision, before.Revision, advice.Plugin("doctor").For(s.Key).With("--live"))
	}
	for _, voter := range before.Voters {
		// A keeper may be adding the member again, so the task only waits.
		if o := s.Member(voter.Name); o != nil && o.Wanted && o.Listed != view.Voter {
			return decision.WithNextStep(decision.Wait(safety.RuleSameCluster, v1alpha1.TaskReasonMemberMissing, "%s was a voter before the task, but has not been a voter since %s "+
				"came back. Run '%s'", o.Name, m.Name, advice.Plugin("doctor").For(s.Key).With("--live")))
		}
	}
	// An image tag such as latest can upgrade etcd unnoticed. Once all members have the new minor version, there is no way back.
	if was := findExpectedVersion(s, m); was != "" && safety.MinorNumber(m.Version) > safety.MinorNumber(was) && !s.HasEffect(state.ChangesImage) {
		return decision.Refuse(safety.RuleSameCluster, v1alpha1.TaskReasonWrongVersion,
			"%s has come back with etcd %s instead of %s. While another member has the old version, set the old image in the pod template again and roll the "+
				"pods. Alternatively, continue with an upgrade", m.Name, m.Version, was)
	}
	return nil
}

// findExpectedVersion returns the member's version from before the task, or the version of the other members if they are all newer. It returns an
// empty string if the version is unknown.
func findExpectedVersion(s *state.State, m *view.Member) string {
	voters, others := s.Task.Baseline.Voters, findLowestVersion(s, m)
	i := slices.IndexFunc(voters, func(v v1alpha1.TaskVoter) bool { return v.Name == m.Name })
	if i < 0 || safety.MinorNumber(voters[i].Version) < safety.MinorNumber(others) {
		return others
	}
	return voters[i].Version
}

// checkMemberIsAsRequested requires that the member has received what the task requests, so that the task would not change the member again.
func checkMemberIsAsRequested(s *state.State, m *view.Member) *decision.Decision {
	switch {
	case s.HasEffect(state.ReplacesData|state.CopiesVolumes) && member.FindWrongClaim(m) != nil:
		c := member.FindWrongClaim(m)
		return decision.Refuse(safety.RuleRecordSteps, v1alpha1.TaskReasonWrongVolume,
			"the new PVC %s of %s does not match the request: %s. The StatefulSet was changed during the task. "+
				"Update your manifest or chart, so that nothing reverts the claim templates. Then run the command again", c.Name, m.Name, c.Wrong)
	case s.HasEffect(state.AppliesTemplate) && !m.Pod.Current:
		return decision.Refuse(safety.RuleRecordSteps, v1alpha1.TaskReasonWrongRevision,
			"the new pod of %s is not from the newest template, because the StatefulSet was changed during the task. Run the command again", m.Name)
	}
	return nil
}

// checkMemberReachesPeers requires that the followers are connected to each other. A read only proves the connection to the leader, so members with
// wrong peer settings can serve until the leader changes.
func checkMemberReachesPeers(s *state.State, m *view.Member) *decision.Decision {
	misses := func(a, b *view.Member) bool {
		return a.Name != s.Membership.Leader && a.ActivePeers != nil && !slices.Contains(a.ActivePeers, b.ID)
	}
	other := s.Find(func(o *view.Member) bool { return o != m && misses(m, o) && misses(o, m) })
	// The fix needs a person, so this wait must not block an abort.
	if other == nil || s.Task.Desired == v1alpha1.DesiredAborted {
		return nil
	}
	return decision.Wait(safety.RuleVerifyFromOutside, v1alpha1.TaskReasonRejoining,
		"%s and %s cannot reach each other. Do not restart the leader. Correct their peer URLs in the member list (etcdctl member update). "+
			"Alternatively, correct the peer settings and certificates, and then delete the misconfigured pods one at a time", m.Name, other.Name)
}
