package builder

import (
	"cmp"
	"fmt"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A member that has given up its volume stays down if no new volume can be made. This file collects the facts with which the preconditions
// find that out in advance, such as unsuitable claim templates and the result of the test volumes.

// addStorage adds the requested state of the volumes, and any reason why that state cannot be reached.
func (b *viewBuilder) addStorage() {
	r := b.task.Spec.Config.RollVolumes
	switch {
	case b.objects == nil:
	case b.Task.Type == view.Replace:
		b.addReplacementStorage()
	case b.Task.Archive == v1alpha1.ArchiveVolumeSnapshot && !b.objects.Snapshots.Known():
		b.Storage.Unsupported = "this Kubernetes cluster does not support VolumeSnapshots, or the controller lacks permission to list them"
	}
	if r == nil || b.objects == nil {
		return
	}
	s, want := &b.Storage, b.deriveTarget()
	s.Size, s.Intent, s.RecordedIntent = want.size, b.deriveIntent(want), b.cluster.ClaimIntent
	if s.Partial {
		s.Intent, s.Replacement = s.RecordedIntent, b.deriveReplacement()
	}
	// A rejoining member gets its PVCs from the StatefulSet. If the templates cannot provide the requested settings, the member would give up its
	// data for a wrong volume.
	rejoins := !s.Copy && !s.Expand && s.Join == "" && !b.AreMembersFinished()
	if s.KeepTemplate && rejoins && (b.describeWrongTemplates() != "" || b.Workload.SizeDiffers) {
		s.Immutable = cmp.Or(b.explainFixedTemplate(), "the claim templates must stay unchanged") + ", and a member that rejoins gets its PVCs from the " +
			"claim templates. " + copyOrReplace
	}
	if rejoins {
		s.Immutable = cmp.Or(s.Immutable, b.explainUnfitTemplates())
	}
	if r.Archive != nil && r.Archive.Mode != v1alpha1.ArchiveRetainVolume {
		s.Unsupported = fmt.Sprintf("archive mode %s is not supported yet. Omit the mode to retain the old volumes", r.Archive.Mode)
	}
	s.TooSmall, s.NoBackup = b.explainShrinking(want.size), b.explainMissingBackup()
	s.Requested = b.readRequest()
	b.checkNewVolumes()
	b.addTestVolumes()
}

// copyOrReplace names the two ways to new volumes that do not depend on the claim templates.
const copyOrReplace = "Use --method copy. To move the members to other nodes, run 'replace' for one member at a time"

// addReplacementStorage adds the facts about the new volumes of a replaced member. The storage is only tested first if the member is healthy.
// Otherwise there is nothing to lose, and the member's zone may be down.
func (b *viewBuilder) addReplacementStorage() {
	b.checkNewVolumes()
	b.addTestVolumes()
	for i := range b.Members {
		if m := &b.Members[i]; m.Task && !member.IsHealthyVoter(m) {
			b.Task.Proved = true
		}
	}
}

// isVolumeTask reports whether the task gives members new or larger volumes.
func (b *viewBuilder) isVolumeTask() bool {
	return b.Task.Type == view.RollVolumes || b.Task.Type == view.Replace
}

// addTestVolumes adds the state of the test volumes.
func (b *viewBuilder) addTestVolumes() {
	s, removed := &b.Storage, b.isRecorded(step.RemoveProof)
	s.CanaryLate = b.objects.Proof.Late
	switch p := b.objects.Proof; {
	case !p.Left:
		// No test object exists, so the test is either over or has not begun.
		// Without a provisioner, the test would use up a volume that a member needs, because a released volume binds no other PVC.
		// A task that creates the PVCs tests each member's own new volumes instead.
		b.Task.Proved = removed || s.Static || s.Join != ""
	case removed && p.Leaving:
		s.Canary, s.CanaryMessage = view.CanaryLeaving, p.Message
	case removed:
		s.Canary = view.CanaryMounted // The removal must be repeated.
	case p.Incomplete:
		s.Canary, s.CanaryMessage = view.CanaryIncomplete, p.Message
	case p.Pods > 0 && p.Mounted == p.Pods:
		s.Canary = view.CanaryMounted
	default:
		s.Canary, s.CanaryMessage = view.CanaryWaiting, cmp.Or(p.Message, "the test volume is being created and mounted")
	}
}

// backupGrace is how old the last full snapshot may be beyond its schedule.
const backupGrace = time.Hour

// explainMissingBackup says why there is no recent backup, which is required before members give up their data in a rejoin. It returns an
// empty string if there is a recent backup, or if no backup store is configured.
func (b *viewBuilder) explainMissingBackup() string {
	backups, ok := b.cluster.Backups.Get()
	if !ok {
		return ""
	}
	switch full := backups.Full; {
	case full.Unreadable != "":
		return "the state of the backups is unknown: " + full.Unreadable
	case full.Time.IsZero():
		return "there is no full backup yet. Take a full backup first (with etcd-druid, create an EtcdOpsTask)"
	case b.Now.Sub(full.Time) > cmp.Or(backups.FullInterval, 24*time.Hour)+backupGrace:
		return fmt.Sprintf("the last full backup is %s old. Take a full backup first (with etcd-druid, create an EtcdOpsTask)", b.Now.Sub(full.Time).Round(time.Minute))
	}
	return ""
}
