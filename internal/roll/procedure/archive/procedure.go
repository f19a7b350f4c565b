// Package archive keeps the members' current data, without disrupting any member. Each PVC needs one step. KeepVolume retains the volume, or
// SnapshotClaim takes a VolumeSnapshot.
package archive

import (
	"regexp"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/precondition"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Procedure archives the data of all members of the task together.
type Procedure struct{ state.Defaults }

// Effects declares that no member is changed.
func (Procedure) Effects() state.Effects {
	return state.None
}

// NeedsChange is always false.
func (Procedure) NeedsChange(*state.State, *view.Member) bool { return false }

// Advance returns the next step for any PVC, and ends the task once all data is kept.
func (Procedure) Advance(s *state.State, _ *view.Member) *decision.Decision {
	switch s.Task.Archive {
	case v1alpha1.ArchiveRetainVolume, v1alpha1.ArchiveVolumeSnapshot:
	default:
		return decision.Refuse(safety.RuleStopIfUnknown, v1alpha1.TaskReasonNotSupported,
			"archive mode %s is not supported: use RetainVolume or VolumeSnapshot", s.Task.Archive)
	}
	if s.Storage.Unsupported != "" {
		return decision.Refuse(safety.RuleStopIfUnknown, v1alpha1.TaskReasonNotSupported, "%s%s", s.Storage.Unsupported, adviseOtherWays(s))
	}
	var next *decision.Decision // All PVCs are checked first, so that a refusal precedes the first step.
	members := listArchived(s)
	for _, m := range members {
		if d := precondition.BeforeInspectingMember.Check(s, m); d != nil {
			return d
		}
		switch d := keepMember(s, m); {
		case d == nil:
		case d.Kind == decision.KindRefuse && s.Task.ForAction && len(members) > 1:
			// Each action has its own result, so one member's refusal must not stop the others.
			return decision.Act(step.Step{Name: step.SkipMember, Member: m.Name, Argument: d.Reason}, "%s", d.Message)
		case d.Kind == decision.KindRefuse:
			return d
		default:
			next = preferStep(next, d)
		}
	}
	if next != nil {
		return next
	}
	done := decision.Succeed(describeResult(s))
	done.Message += done.Marks.Instruction(". To list the archives, run " + advice.Plugin("archive list").In(s.Key.Namespace).Quoted())
	return done
}

// listArchived returns the task's members that were not skipped.
func listArchived(s *state.State) (members []*view.Member) {
	for i := range s.Members {
		if m := &s.Members[i]; m.Task && m.Record.Phase != v1alpha1.TaskMemberSkipped {
			members = append(members, m)
		}
	}
	return members
}

// preferStep returns the first of two decisions, unless only the second takes a step. So the snapshots are taken concurrently. first may be nil.
func preferStep(first, second *decision.Decision) *decision.Decision {
	if first == nil || (first.Kind == decision.KindWait && second.Kind == decision.KindAct) {
		return second
	}
	return first
}

// keepMember returns the next step that keeps the data of a member. It returns nil if the data is kept.
func keepMember(s *state.State, m *view.Member) (next *decision.Decision) {
	if len(m.Claims) == 0 {
		return decision.Refuse(safety.RuleRetainData, v1alpha1.TaskReasonNoClaims, "%s has no PersistentVolumeClaim%s", m.Name, adviseSnapshotFile(s))
	}
	for _, c := range m.Claims {
		switch d := keepClaim(s, m, &c); {
		case d == nil:
		case d.Kind == decision.KindRefuse:
			return d
		default:
			next = preferStep(next, d)
		}
	}
	return next
}

// neverTaken matches the errors of Kubernetes' snapshot controller for a missing VolumeSnapshotClass, and for a volume without a CSI driver.
var neverTaken = regexp.MustCompile(`snapshot class|non-CSI volumes|CSI PersistentVolumeSource`)

// keepClaim returns the next step that keeps the data of a PVC. It returns nil if the data is kept.
func keepClaim(s *state.State, m *view.Member, c *view.Claim) *decision.Decision {
	switch {
	case !c.Bound:
		return decision.Refuse(safety.RuleRetainData, v1alpha1.TaskReasonVolumeNotBound, "PVC %s of %s has no volume, so there is no data to archive. "+
			"Archive only the members that have volumes", c.Name, m.Name)
	case s.Task.Archive == v1alpha1.ArchiveVolumeSnapshot && c.Snapshot == view.SnapshotNone:
		return decision.Act(step.Step{Name: step.SnapshotClaim, Member: m.Name, Claim: c.Name, UID: c.UID}, "take a VolumeSnapshot of PVC %s of %s", c.Name, m.Name)
	case s.Task.Archive == v1alpha1.ArchiveVolumeSnapshot && c.Snapshot == view.SnapshotPending && neverTaken.MatchString(c.SnapshotMessage):
		return decision.Refuse(safety.RuleRetainData, v1alpha1.TaskReasonNoVolumeSnapshots, "the VolumeSnapshot of PVC %s cannot be taken: %s. "+
			"If the volume's CSI driver has a VolumeSnapshotClass, run the command again with --volume-snapshot-class NAME%s",
			c.Name, c.SnapshotMessage, adviseOtherWays(s))
	case s.Task.Archive == v1alpha1.ArchiveVolumeSnapshot && c.Snapshot == view.SnapshotPending:
		return decision.Wait(safety.RuleNone, v1alpha1.TaskReasonArchiving,
			"the VolumeSnapshot of PVC %s is being taken%s", c.Name, advice.Prefixed(": ", c.SnapshotMessage))
	case s.Task.Archive == v1alpha1.ArchiveVolumeSnapshot, c.Kept:
		return nil
	case m.Pod.Exists && !s.Task.ForAction:
		// A retained volume does not preserve the current data while etcd writes to it. The action Archive of an EtcdMember is exempt, because that
		// action only promises that the volume outlives its PVC.
		return decision.Refuse(safety.RuleRetainData, v1alpha1.TaskReasonMemberRuns, "%s is running, so the data on its volume is still changing%s", m.Name, adviseOtherWays(s))
	}
	return decision.Act(step.Step{Name: step.KeepVolume, Member: m.Name, Claim: c.Name, UID: c.UID},
		"set volume %s of %s to Retain, and label the volume", c.Volume, m.Name)
}

func adviseSnapshotFile(s *state.State) string {
	return ". Save a snapshot file instead: " + advice.Plugin("snapshot").For(s.Key).With("--to FILE").String()
}

// adviseOtherWays says how to keep the data of running members without VolumeSnapshots.
func adviseOtherWays(s *state.State) string {
	return ". To copy the data, run " + advice.Plugin("snapshot").For(s.Key).With("--to FILE").Quoted() +
		". To only let the volumes outlive their PVCs, run " + advice.Plugin("act archive").For(s.Key).Quoted()
}

// IsPastPointOfNoReturn is always false.
func (Procedure) IsPastPointOfNoReturn(*state.State, *view.Member) bool { return false }

// describeResult names the archived members, and says in which form their data is kept.
func describeResult(s *state.State) string {
	var names []string
	for _, m := range listArchived(s) {
		names = append(names, m.Name)
	}
	volumes := "the volumes of " + plural.Enumerate(names)
	if s.Task.Archive == v1alpha1.ArchiveVolumeSnapshot {
		return volumes + " are archived as VolumeSnapshots, and the data is kept until you delete the archive"
	}
	return volumes + " are now retained, so deleting their PVCs does not delete the data. " +
		"No copy was made: a member that runs on such a volume still changes the data"
}
