package executor

import (
	"context"
	"fmt"
	"strconv"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/mover"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

// probeKey is the prefix of the key that ProbeWrites writes, and is followed by the task's UID. The prefix is outside /registry, where
// Kubernetes keeps its keys.
const probeKey = "etcdmember.github.io/probe/"

// actions maps each step of package roll to an action.
func (e *rollEngine) actions() map[roll.Name]action {
	type (
		ctx  = context.Context
		step = roll.Step
	)
	c, t, ns := e.c, e.t, e.t.Namespace
	return map[roll.Name]action{
		roll.SuspendDruid:   {execute: e.suspendDruid},
		roll.UnprotectDruid: {execute: e.suspendDruid},
		roll.YieldTemplate:  {execute: e.yieldTemplate},
		roll.ReleaseDruid:   {execute: e.releaseDruid},
		roll.SetCapacity:    {execute: func(ctx ctx, _ step) error { return e.druid.SetCapacity(ctx, c, *t.Spec.Config.RollVolumes.Size) }},
		roll.ProveStorage:   {execute: func(ctx ctx, _ step) error { return e.storage.ProveStorage(ctx, c, t) }},
		roll.RemoveProof:    {execute: func(ctx ctx, _ step) error { return e.storage.RemoveProof(ctx, c, t) }},

		roll.CreateBudget: {execute: func(ctx ctx, _ step) error { return e.budgets.CreateBudget(ctx, c, t) }},
		roll.DeleteBudget: {execute: func(ctx ctx, _ step) error { return e.budgets.DeleteBudget(ctx, t) }},
		roll.GiveUp:       {}, // This step is only recorded.

		roll.KeepManifest: {execute: e.keepManifest},
		roll.OrphanSet:    {execute: func(ctx ctx, s step) error { return e.sets.OrphanSet(ctx, c.Key.Name, s.UID, t) }},
		roll.CreateSet:    {execute: func(ctx ctx, _ step) error { return e.sets.CreateSet(ctx, c, t) }},
		roll.HoldStrategy: {record: e.recordStrategy, execute: func(ctx ctx, s step) error { return e.sets.HoldStrategy(ctx, c, t, s.UID) }},
		roll.RestoreStrategy: {
			execute: func(ctx ctx, s step) error {
				return e.sets.RestoreStrategy(ctx, ns, c.Key.Name, s.UID, t.Status.Workload.UpdateStrategy, t)
			},
			// Until this step is done, OnDelete counts as set by the task.
			pending: func() bool { return e.view.Workload.Set != roll.SetAbsent && !e.view.Workload.RollingUpdate },
		},

		roll.BeginMember: e.recordMember(e.beginWithJoin),
		roll.SkipMember: e.recordMember(func(to *memberStatus, _ *roll.Member, now *metav1.Time) {
			to.Phase, to.FinishedAt = v1alpha1.TaskMemberSkipped, now
		}),
		roll.PostponeMember: e.recordMember(func(to *memberStatus, _ *roll.Member, _ *metav1.Time) {
			*to = memberStatus{Name: to.Name, Phase: v1alpha1.TaskMemberPending}
		}),
		roll.BeginSoak:    e.recordMember(beginSoak),
		roll.RestartSoak:  e.recordMember(func(to *memberStatus, _ *roll.Member, _ *metav1.Time) { to.VotingSince = nil }),
		roll.FinishMember: e.recordMember(finishMember),
		roll.AwaitFinish:  {}, // This step appears only in plans.

		roll.TransferLeader: {execute: func(ctx ctx, s step) error { return e.membership.moveLeader(ctx, c, s.Member, s.To) }},
		roll.EvictPod:       {record: e.recordStop, execute: func(ctx ctx, s step) error { return e.pods.Evict(ctx, ns, podOf(c, s.Member), s.UID, false) }},
		roll.DeletePod:      {record: e.recordStop, execute: func(ctx ctx, s step) error { return e.pods.DeletePod(ctx, ns, podOf(c, s.Member), s.UID) }},
		roll.DeleteOnlyPod:  {record: e.recordStop, execute: func(ctx ctx, s step) error { return e.pods.DeleteReadyPod(ctx, ns, podOf(c, s.Member), s.UID) }},
		roll.ForceDeletePod: {record: e.recordVolumes, execute: func(ctx ctx, s step) error { return e.pods.ForceDeletePod(ctx, ns, podOf(c, s.Member), s.UID) }},

		roll.CreatePod: {execute: e.createPod},

		roll.RetainVolume: {execute: func(ctx ctx, s step) error {
			_, _, err := e.claims.Retain(ctx, ns, s.Claim, s.UID)
			return err
		}},
		roll.DeleteClaim:   {record: e.recordVolumes, execute: e.deleteClaim},
		roll.KeepVolume:    {execute: e.archive},
		roll.SnapshotClaim: {execute: e.archive},
		roll.GrowClaim: {execute: func(ctx ctx, s step) error {
			return e.claims.GrowClaim(ctx, ns, s.Claim, s.UID, e.sizeOf(s), t.Spec.Config.RollVolumes.VolumeAttributesClassName)
		}},
		roll.DisarmCorrupt: {execute: func(ctx ctx, _ step) error {
			return e.databases.disarmCorrupt(ctx, e.listedCluster(), string(t.Status.Members[0].OldID))
		}},
		roll.CompareHashes: {execute: e.compare},

		roll.StartCopy:          {execute: e.onMove(copier.StartCopy)},
		roll.RetainCopy:         {record: e.recordNewVolumes, execute: e.onMove(copier.RetainCopy)},
		roll.HoldMember:         {execute: e.holdMember},
		roll.CompleteCopy:       {execute: e.onMove(copier.FinishCopy)},
		roll.SwitchVolumes:      {record: e.recordOldVolumes, execute: e.bindTo(mover.NewVolumes)},
		roll.RevertVolumes:      {execute: e.bindTo(mover.OldVolumes)},
		roll.StartOnCopy:        {record: e.recordRelease, execute: e.startOnCopy},
		roll.ReleaseMember:      {execute: e.releaseMember},
		roll.ResetReclaimPolicy: {execute: e.resetReclaimPolicy},
		roll.AbandonCopy:        {record: e.recordFailure},
		roll.DiscardCopy:        {execute: e.discardCopy},
		roll.RecordIntent:       {execute: func(ctx ctx, _ step) error { return e.druid.RecordIntent(ctx, c, e.view.Storage.Intent) }},

		roll.MeasureVolume:  {execute: func(ctx ctx, s step) error { return e.measurer.MeasureVolume(ctx, c, t, s.Member) }},
		roll.CheckFiles:     {execute: e.checkFiles},
		roll.EndMeasurement: {execute: func(ctx ctx, s step) error { return e.measurer.EndMeasurement(ctx, t, podOf(c, s.Member)) }},

		roll.LocateData:     {execute: e.locateData},
		roll.RecordLayout:   {record: e.recordLayout},
		roll.PrepareVolumes: {execute: e.prepareVolumes},
		roll.DenyEvictions:  {record: e.recordGuardedPods, execute: e.confirmEvictionsDenied},
		roll.RemoveMember:   {execute: func(ctx ctx, s step) error { return e.membership.removeMember(ctx, c, e.view.Membership.Leader, s.UID) }},
		roll.AddLearner: {execute: func(ctx ctx, s step) error {
			return e.membership.addLearner(ctx, c, e.view.Membership.Leader, s.Member, memberBeingMoved(t).Join.PeerURLs)
		}},
		roll.PromoteLearner: {execute: func(ctx ctx, s step) error {
			return e.membership.promote(ctx, c, e.view.Membership.Leader, s.Member, s.UID)
		}},
		roll.LeaveHeld: {}, // This step is only recorded.

		roll.DefragmentMember: {
			record:  func(s step, _ time.Time) { countDefragmentation(t, s, 1) },
			retract: func(t *v1alpha1.EtcdMemberTask, s step) { countDefragmentation(t, s, -1) },
			execute: e.defragmentMember,
		},
		roll.NoteRevision:    {}, // This step is only recorded.
		roll.CompactRevision: {execute: func(ctx ctx, _ step) error { return e.databases.compact(ctx, c, e.view.Task.Revision) }},
		roll.DisarmAlarms:    {execute: func(ctx ctx, _ step) error { return e.databases.disarm(ctx, c) }},
		roll.ProbeWrites:     {execute: func(ctx ctx, _ step) error { return e.databases.probeWrites(ctx, c, probeKey+string(t.UID)) }},

		roll.GrowLog: {execute: func(ctx ctx, s step) error {
			entries, err := strconv.Atoi(s.Argument)
			if err != nil {
				return fmt.Errorf("adding entries to the log: %w", err)
			}
			return e.databases.growLog(ctx, c, entries)
		}},
		roll.ProveVersion: {execute: func(ctx ctx, s step) error { return e.databases.proveVersion(ctx, c, s.Argument) }},
		roll.ChangeImage:  {execute: func(ctx ctx, s step) error { return e.sets.ChangeImage(ctx, c, t, s.UID) }},
		roll.RestoreImage: {execute: func(ctx ctx, s step) error { return e.sets.RestoreImage(ctx, c, t, s.UID) }},
	}
}

// keepManifest stores the StatefulSet's manifest, and then records the location. The StatefulSet is deleted only after both have succeeded.
func (e *rollEngine) keepManifest(ctx context.Context, step roll.Step) error {
	kept, err := e.sets.KeepManifest(ctx, e.c, e.t, step.UID)
	if err != nil {
		return err
	}
	w := e.t.Status.Workload
	w.OldSetUID, w.Manifest, w.ManifestHash, w.UpdateStrategy = kept.OldSetUID, kept.Manifest, kept.ManifestHash, kept.UpdateStrategy
	return nil
}

// yieldTemplate forgets the StatefulSet that the task began with, so that the current StatefulSet can be recreated with the size from the
// Etcd resource.
func (e *rollEngine) yieldTemplate(ctx context.Context, _ roll.Step) error {
	if err := e.sets.ForgetManifest(ctx, e.c, e.t); err != nil {
		return err
	}
	w := e.t.Status.Workload
	w.KeepTemplate, w.OldSetUID, w.Manifest, w.ManifestHash = new(true), "", "", ""
	return nil
}

// recordStrategy records the update strategy that the task is about to override. For a recreated StatefulSet, the stored manifest already
// has the original strategy. If that manifest was deleted and the StatefulSet is as requested, the current strategy is recorded.
func (e *rollEngine) recordStrategy(step roll.Step, _ time.Time) {
	w, now := e.t.Status.Workload, e.view.Workload
	original := w.OldSetUID == "" || string(w.OldSetUID) == step.UID
	manifestLost := !now.Kept && now.Right
	if original || manifestLost {
		w.OldSetUID, w.UpdateStrategy = v1alpha1.UID(step.UID), e.c.Set.Value.UpdateStrategy
	}
}

// recordVolumes records the volumes that become archives when a member's PVC or pod is deleted.
func (e *rollEngine) recordVolumes(step roll.Step, now time.Time) {
	if m := e.c.Member(step.Member); m != nil {
		e.recordKept(m, step, now)
	}
}

// deleteClaim deletes a PVC. The deletion is irreversible, so a dry run first checks that the member's pod can be evicted (safety rule 5).
func (e *rollEngine) deleteClaim(ctx context.Context, step roll.Step) error {
	if state := podState(e.c, step.Member); state != nil && state.Ready == "True" && state.Deleting.IsZero() {
		if err := e.pods.Evict(ctx, e.t.Namespace, podOf(e.c, step.Member), state.UID, true); err != nil {
			return err
		}
	}
	return e.claims.DeleteClaim(ctx, e.t.Namespace, step.Claim, step.UID)
}

// sizeOf returns the size that GrowClaim requests. It returns nil for a PVC that does not contain the database, because such a PVC keeps
// its size.
func (e *rollEngine) sizeOf(step roll.Step) *resource.Quantity {
	if m := e.c.Member(step.Member); m != nil && m.Claim.Value.Name != step.Claim {
		return nil
	}
	return e.dataSize()
}

// dataSize returns the requested size of the PVC with the database. It returns nil if the size does not change.
func (e *rollEngine) dataSize() *resource.Quantity {
	if size := e.t.Spec.Config.RollVolumes.Size; size != nil || e.view.Storage.Size <= 0 {
		return size
	}
	return resource.NewQuantity(e.view.Storage.Size, resource.BinarySI)
}
