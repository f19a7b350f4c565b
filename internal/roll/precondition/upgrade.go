package precondition

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// etcd supports upgrades by one minor version at a time, and the old image no longer starts once all members are upgraded. These checks find
// the known causes of a failed upgrade in advance, and ask the user before the step that cannot be undone.

// checkNoMemberIsLeftBehind requires that the upgrade names every member. A member that is added after the image has changed already gets the new
// version.
func checkNoMemberIsLeftBehind(s *state.State, m *view.Member) *decision.Decision {
	if m.Wanted && !m.Task && !s.Task.Image.Recorded {
		return decision.Refuse(safety.RuleOneMemberAtATime, v1alpha1.TaskReasonNotAMember, "an upgrade must include all members, but the task does not name %s. Create a task that names every member", m.Name)
	}
	return nil
}

// checkTemplateCanChange requires that the image and the flags can be changed, and that no other change reaches the pods with them (rules 6 and 7).
func checkTemplateCanChange(s *state.State, _ *view.Member) *decision.Decision {
	switch {
	case s.Workload.Set != view.SetPresent:
		// checkOnlyTaskReplacesPods reports a missing StatefulSet.
		return nil
	case s.Workload.Template.Repository != "":
		// An image runs with access to etcd's data and keys, so choosing an arbitrary image needs a permission of its own.
		return decision.Refuse(safety.RuleNone, v1alpha1.TaskReasonOtherRepository,
			"the image is not from repository %s. Using another repository requires the verb anyImage on etcdmembertasks, which ClusterRole etcdmember-operator grants. "+
				"Use an image from the current repository, or ask an administrator for that ClusterRole",
			s.Workload.Template.Repository)
	case s.Workload.Template.Problem != "":
		return decision.Refuse(safety.RuleStopIfUnknown, v1alpha1.TaskReasonNotSupported, "%s", s.Workload.Template.Problem)
	case !s.Task.Image.Recorded && s.Workload.Template.State != model.TemplateNew && s.HasOutdatedPod():
		return decision.Refuse(safety.RuleRecordSteps, v1alpha1.TaskReasonOtherRevision,
			"the StatefulSet's pod template was changed earlier, and some pods do not have that change. Run roll-pods first to apply that change. Then run the command again")
	}
	return nil
}

// checkUpgradePathExists requires that the new version is known, has no known defect, and can be reached by every member (rules 7 and 10).
func checkUpgradePathExists(s *state.State, m *view.Member) *decision.Decision {
	switch {
	case s.Task.Image.Version == "":
		return decision.Refuse(safety.RuleStopIfUnknown, v1alpha1.TaskReasonVersionNotKnown,
			"the image's tag does not show the version of etcd. Specify the version with --version")
	case !safety.IsKnownTarget(s.Task.Image.Version):
		return decision.Refuse(safety.RuleAvoidBadVersions, v1alpha1.TaskReasonNotSupported,
			"this version of kubectl-etcdmember does not know how to upgrade to etcd %s. Check for a newer release of kubectl-etcdmember", safety.Minor(s.Task.Image.Version))
	case safety.KnownBad(s.Task.Image.Version) != "":
		return decision.Refuse(safety.RuleAvoidBadVersions, v1alpha1.TaskReasonKnownBadVersion,
			"do not upgrade to etcd %s: %s instead", s.Task.Image.Version, safety.KnownBad(s.Task.Image.Version))
	}
	return checkEach(checkVersionDistance, isAnyMember)(s, m)
}

// checkVersionDistance requires that the member neither skips a minor version nor goes back.
func checkVersionDistance(s *state.State, m *view.Member) *decision.Decision {
	switch {
	case !m.Wanted || !m.Answers:
		// checkHealthyForUpgrade waits for a member that does not respond.
		return nil
	case m.Version == "":
		return decision.Wait(safety.RuleStopIfUnknown, v1alpha1.TaskReasonVersionNotKnown, "%s does not report its version", m.Name)
	case countMinorsBehind(s, m) < 0:
		return decision.Refuse(safety.RuleAvoidBadVersions, v1alpha1.TaskReasonWrongVersion,
			"%s runs etcd %s, and the task cannot downgrade to %s. Specify a newer image", m.Name, m.Version, s.Task.Image.Version)
	case countMinorsBehind(s, m) > 1:
		return decision.Refuse(safety.RuleAvoidBadVersions, v1alpha1.TaskReasonWrongVersion,
			"%s runs etcd %s, and an upgrade cannot skip a minor version. Upgrade to 3.%d first", m.Name, m.Version, safety.MinorNumber(m.Version)+1)
	}
	return nil
}

// checkReadyForVersion requires that the member runs a patch release from which the upgrade is safe, and has completed its previous upgrade.
func checkReadyForVersion(s *state.State, m *view.Member) *decision.Decision {
	switch {
	case !m.Wanted || !m.Answers || countMinorsBehind(s, m) != 1:
		return nil
	case safety.IsPatchTooOld(m.Version, s.Task.Image.Version):
		to := safety.Minor(s.Task.Image.Version)
		return decision.Refuse(safety.RuleAvoidBadVersions, v1alpha1.TaskReasonKnownBadVersion,
			"%s runs etcd %s. Upgrade to %s or a newer patch release before you upgrade to %s", m.Name, m.Version, safety.OldestPatchBefore(to), to)
	case safety.MinorNumber(m.Version) >= 6 && !s.Task.Image.Recorded && !safety.IsSameMinor(m.StorageVersion, m.Version):
		// etcd reports a storage version since 3.6.
		return decision.Wait(safety.RuleAvoidBadVersions, v1alpha1.TaskReasonVersionsMixed,
			"%s runs etcd %s, but its storage version is %s, so the upgrade to %s is not complete",
			m.Name, m.Version, cmp.Or(m.StorageVersion, "unknown"), safety.Minor(m.Version))
	}
	return nil
}

// countMinorsBehind returns how many minor versions the member is behind the new version.
func countMinorsBehind(s *state.State, m *view.Member) int {
	return safety.MinorNumber(s.Task.Image.Version) - safety.MinorNumber(m.Version)
}

// checkFlagsAreSupported requires that the new version accepts all flags. etcd does not start with an unknown flag.
func checkFlagsAreSupported(s *state.State, _ *view.Member) *decision.Decision {
	if len(listRemovedFlags(s)) > 0 {
		return decision.Refuse(safety.RuleAvoidBadVersions, v1alpha1.TaskReasonFlagsRemoved,
			"etcd %s does not support %s. Run the command again with --remove-flag for each of these flags. If a flag has a successor, set the successor with --set-flag",
			safety.Minor(s.Task.Image.Version), strings.Join(listRemovedFlags(s), ", "))
	}
	return nil
}

// listRemovedFlags returns the flags of the pod template that the new version rejects.
func listRemovedFlags(s *state.State) (flags []string) {
	for _, f := range slices.Concat(s.Workload.Template.Flags, s.Workload.Template.Settings) {
		if safety.IsFlagRemoved(safety.Minor(s.Task.Image.Version), f) {
			flags = append(flags, "--"+f)
		}
	}
	return flags
}

// checkNoDowngrade requires that no downgrade is in progress.
func checkNoDowngrade(_ *state.State, m *view.Member) *decision.Decision {
	if m.Downgrade != "" {
		return decision.Refuse(safety.RuleOneMemberAtATime, v1alpha1.TaskReasonDowngradeEnabled,
			"%s reports that a downgrade to %s is enabled. Finish the downgrade, or cancel it with 'etcdctl downgrade cancel'", m.Name, m.Downgrade)
	}
	return nil
}

// checkHealthyForUpgrade requires that the member is healthy before an upgrade begins.
func checkHealthyForUpgrade(s *state.State, m *view.Member) *decision.Decision {
	if !member.IsHealthyVoter(m) {
		return decision.Wait(safety.RuleKeepQuorum, v1alpha1.TaskReasonMemberUnhealthy,
			"before an upgrade all members must be healthy, but %s %s", m.Name, s.ExplainUnhealthy(m))
	}
	return nil
}

// checkFinishIsConfirmed waits for the user's confirmation before the last member gets a new minor version. The cluster version then rises, and the
// old image no longer starts.
func checkFinishIsConfirmed(s *state.State, m *view.Member) *decision.Decision {
	switch {
	case s.HasEffect(state.RevertsImage) || s.Task.Finish || safety.IsSameMinor(m.Version, s.Task.Image.Version):
		// A rollback and a change of the patch release do not raise the cluster version.
		return nil
	case s.Find(func(o *view.Member) bool { return o.Name != m.Name && s.MayRunOldImage(o) }) == nil:
		d := decision.Wait(safety.RuleRecordSteps, v1alpha1.TaskReasonFinishNotConfirmed,
			"%s is the last member with etcd %s. After this member is upgraded or its pod restarts, there is no way back to the old image. "+
				"Test the cluster, then run '%s', or go back with 'rollout abort'",
			m.Name, cmp.Or(m.Version, "of the old version"), advice.Plugin("rollout finish").For(s.Key))
		if o := s.Workload.Owner; o.Name != "" && !o.Paused {
			d.Message += ". Before you finish, " + o.Pause + " until the source has the new image"
		}
		// The step lets a plan show this wait and continue after it.
		d.Step = step.Step{Name: step.AwaitFinish, Member: m.Name, Message: "wait until you confirm with 'rollout finish', because after the last member " +
			"there is no way back to the old image"}
		return d
	}
	return nil
}
