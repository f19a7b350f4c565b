// Package upgrade gives the members another etcd image. An upgrade has these steps:
//
//  1. CompareHashes checks that the members have equal data, if the database is small.
//  2. GrowLog makes each member write a snapshot, if the new version cannot read old log entries.
//  3. KeepManifest saves the StatefulSet, and HoldStrategy sets its update strategy to OnDelete.
//  4. ChangeImage sets the new image and flags in the pod template.
//  5. EvictPod and FinishMember restart one member at a time.
//  6. ProveVersion checks that all members agree on the new version.
//
// Once the last member has a new minor version, the old image no longer starts, so the user must confirm that restart. Until then, an aborted upgrade
// is rolled back (rollback.go).
package upgrade

import (
	"cmp"
	"fmt"
	"strconv"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/precondition"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/workload"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Choose returns the procedure that upgrades, rolls back, or refuses the task.
func Choose(s *state.State) state.Procedure {
	switch {
	case s.Workload.Druid:
		return managedByDruid{}
	case s.Task.Desired == v1alpha1.DesiredAborted && s.Task.Image.Recorded && (s.Task.Image.Undone || s.HasMemberWithOldImage()):
		// A rollback is only possible while a member has the old image. A rollback that has begun (Undone) is always continued.
		return rollback{}
	default:
		return forward{}
	}
}

// forward upgrades one member at a time.
type forward struct{ state.Defaults }

func (forward) Effects() state.Effects {
	return state.InterruptsMembers | state.RestartsPods | state.AppliesTemplate | state.UpgradesImage
}

func (forward) NeedsChange(_ *state.State, m *view.Member) bool { return !m.Pod.Current }

// Prepare returns the next step until the StatefulSet has the new image.
func (forward) Prepare(s *state.State) *decision.Decision {
	i, t := &s.Task.Image, s.Workload.Template
	// Foreign means that something else has changed another part of the template since the task saved the manifest.
	changed := t.State == model.TemplateNew && !t.Foreign
	switch {
	case changed && (i.Recorded || !s.HasOutdatedPod()):
		// The task has set the image, or all pods had that image before the task.
		return awaitTemplate(s)
	case i.Recorded && (i.Changed || t.State != model.TemplateOld || t.Foreign):
		// Continuing would spread an unchecked template. A ChangeImage that was recorded but not carried out does not match this case, and is repeated
		// below.
		return awaitOwnTemplate(s)
	}
	if d := precondition.BeforeNewImage.Check(s, nil); d != nil {
		return d
	}
	if d := checkMembersFirst(s); d != nil {
		return d
	}
	switch {
	case needsSnapshot(i, s.Members) && !i.Logged:
		entries := countEntriesForSnapshot(t.SnapshotCount)
		return precondition.AllowHarmless(s, step.Step{Name: step.GrowLog, Argument: strconv.Itoa(entries)}, fmt.Sprintf("send %d requests that do not change any key, so "+
			"that each member writes a snapshot of the membership to disk. This is needed because etcd %s cannot read the log of 3.5",
			entries, safety.Minor(i.Version)))
	case changed:
		// The template had the new image before the task, so only the pods are left to replace.
		return awaitTemplate(s)
	case !t.Saved || t.Foreign || s.Workload.OldSetUID == "":
		return precondition.AllowHarmless(s, step.Step{Name: step.KeepManifest, UID: s.Workload.SetUID},
			"save the StatefulSet's manifest, to which an aborted upgrade returns")
	case s.Workload.RollingUpdate:
		// Otherwise the StatefulSet's controller would replace the pods as soon as the image changes.
		return workload.SetOnDelete(s)
	}
	return precondition.AllowHarmless(s, step.Step{Name: step.ChangeImage, UID: s.Workload.SetUID},
		"set the new image and flags in the StatefulSet's pod template")
}

// awaitOwnTemplate stops an upgrade whose pod template was changed by something else.
func awaitOwnTemplate(s *state.State) *decision.Decision {
	const changed = "something else changed the StatefulSet's pod template during the upgrade"
	o := s.Workload.Owner
	if o.Name == "" {
		return decision.Wait(safety.RuleRecordSteps, v1alpha1.TaskReasonTemplateChanged, changed+". Undo that change, or abort the task")
	}
	return decision.Wait(safety.RuleRespectOwner, v1alpha1.TaskReasonTemplateChanged,
		changed+", and %s reconciles the StatefulSet. The task keeps OnDelete, and stops no member. First %s. Then run %s, and repeat the upgrade",
		o.Name, o.Pause, advice.Plugin("rollout abort").For(s.Key).Quoted())
}

// checkMembersFirst requires healthy members before the first change, and compares their data if that is due. It returns nil if both are done.
func checkMembersFirst(s *state.State) *decision.Decision {
	if s.Comparison.HasCompared || s.HasBegunAnyMember() {
		return nil
	}
	if d := precondition.BeforeUpgrade.Check(s, s.FindCurrentOrNext()); d != nil || !s.Comparison.ComparesFirst {
		return d
	}
	return decision.Act(step.CompareBefore(""), "compare the members' data hashes before the upgrade")
}

// awaitTemplate waits until the StatefulSet's controller has observed the template. Until then, the task cannot know which pods are outdated.
func awaitTemplate(s *state.State) *decision.Decision {
	if !s.Workload.Seen {
		return decision.AwaitObservedTemplate()
	}
	return nil
}

// Advance restarts the member with the image of the pod template. It first checks that the template still has the intended image.
func (forward) Advance(s *state.State, m *view.Member) *decision.Decision {
	if d := s.Procedure.Prepare(s); d != nil {
		return d
	}
	switch {
	case !m.Pod.Exists:
		return workload.AwaitPod(s, m)
	case m.Pod.Terminating:
		return decision.AwaitTermination(m)
	case !m.Pod.Current:
		if d := precondition.BeforeImageRestart.Check(s, m); d != nil {
			return d
		}
		return workload.RemovePod(s, m)
	case s.Wanted == 1 && m.Pod.Class == view.PodDead && !s.HasEffect(state.RevertsImage):
		// No other member can say whether the data has the new version, so the task does not roll back automatically.
		return decision.AwaitMember(m, v1alpha1.TaskReasonRejoining,
			"the only member %s does not start with the new image%s. To go back before it has served, run %s, "+
				"set the old image and flags in the StatefulSet, and run %s", m.Name, advice.Prefixed(": ", m.Pod.Message),
			advice.Plugin("rollout abort").For(s.Key).With("--force").Quoted(), advice.Kubectl("delete pod").With(m.Name).In(s.Key.Namespace).Quoted())
	case member.IsHealthyVoter(m) && !s.HasEffect(state.RevertsImage) && m.Version != s.Task.Image.Version:
		// The preconditions were checked for the expected version, so an image with another version must not reach more members.
		return decision.Wait(safety.RuleStopIfUnknown, v1alpha1.TaskReasonWrongVersion,
			"%s runs etcd %s with the new image, but %s was expected. Abort the task, and correct --image or --version",
			m.Name, cmp.Or(m.Version, "of an unknown version"), s.Task.Image.Version)
	}
	return workload.FinishMember(s, m)
}

func (forward) IsPastPointOfNoReturn(_ *state.State, m *view.Member) bool {
	return member.IsPodReplaced(m)
}

// Conclude verifies that etcd itself considers the upgrade complete.
func (forward) Conclude(s *state.State) *decision.Decision {
	// A task that has changed neither the template nor a member has nothing to verify.
	if i := &s.Task.Image; i.Proven || (!i.Recorded && !s.HasMemberInPhase(v1alpha1.TaskMemberDone)) {
		return nil
	}
	return precondition.AllowHarmless(s, step.Step{Name: step.ProveVersion, Argument: s.Task.Image.Version},
		"check that all members agree on version "+safety.Minor(s.Task.Image.Version))
}

// NeedsOnDelete reports whether the StatefulSet's controller would replace pods in the middle of an upgrade.
func NeedsOnDelete(s *state.State) bool {
	isRolloutUnsafe := s.IsHalfUpgraded() || s.WouldRolloutDowngrade()
	return isRolloutUnsafe && s.Workload.Set == view.SetPresent && s.Workload.RollingUpdate && s.HasOutdatedPod()
}
