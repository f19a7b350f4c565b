package executor

import (
	"context"
	"fmt"
	"strconv"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/mover"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// probeKey is the prefix of the key that ProbeWrites writes, and is followed by the task's UID. The prefix is outside /registry, where
// Kubernetes keeps its keys.
const probeKey = "etcdmember.github.io/probe/"

// actions maps each step of package roll to an action.
func (e *rollEngine) actions() map[step.Name]action {
	type (
		ctx    = context.Context
		chosen = step.Step
	)
	c, t, ns := e.c, e.t, e.t.Namespace
	return map[step.Name]action{
		step.SuspendDruid:   {execute: e.suspendDruid},
		step.UnprotectDruid: {execute: e.suspendDruid},
		step.YieldTemplate:  {execute: e.yieldTemplate},
		step.ReleaseDruid:   {execute: e.releaseDruid},
		step.SetCapacity:    {execute: func(ctx ctx, _ chosen) error { return e.druid.SetCapacity(ctx, c, *t.Spec.Config.RollVolumes.Size) }},
		step.ProveStorage:   {execute: func(ctx ctx, _ chosen) error { return e.storage.ProveStorage(ctx, c, t) }},
		step.RemoveProof:    {execute: func(ctx ctx, _ chosen) error { return e.storage.RemoveProof(ctx, c, t) }},

		step.CreateBudget: {execute: func(ctx ctx, _ chosen) error { return e.budgets.CreateBudget(ctx, c, t) }},
		step.DeleteBudget: {execute: func(ctx ctx, _ chosen) error { return e.budgets.DeleteBudget(ctx, t) }},
		step.GiveUp:       {}, // This step is only recorded.

		step.KeepManifest: {execute: e.keepManifest},
		step.OrphanSet:    {execute: func(ctx ctx, s chosen) error { return e.sets.OrphanSet(ctx, c.Key.Name, s.UID, t) }},
		step.CreateSet:    {execute: func(ctx ctx, _ chosen) error { return e.sets.CreateSet(ctx, c, t) }},
		step.HoldStrategy: {record: e.recordStrategy, execute: func(ctx ctx, s chosen) error { return e.sets.HoldStrategy(ctx, c, t, s.UID) }},
		step.RestoreStrategy: {
			execute: func(ctx ctx, s chosen) error {
				if e.view.Workload.StrategyLeft {
					return e.sets.RestoreLeftStrategy(ctx, ns, c.Key.Name, s.UID)
				}
				return e.sets.RestoreStrategy(ctx, ns, c.Key.Name, s.UID, t.Status.Workload.UpdateStrategy, t)
			},
			// Until this step is done, OnDelete counts as set by the task.
			pending: func() bool { return e.view.Workload.Set != view.SetAbsent && !e.view.Workload.RollingUpdate },
		},

		step.BeginMember: e.recordMember(e.beginWithJoin),
		step.SkipMember:  {record: e.skipMember},
		step.PostponeMember: e.recordMember(func(to *memberStatus, _ *view.Member, _ *metav1.Time) {
			*to = memberStatus{Name: to.Name, Phase: v1alpha1.TaskMemberPending}
		}),
		step.BeginSoak:    e.recordMember(e.beginSoak),
		step.RestartSoak:  e.recordMember(func(to *memberStatus, _ *view.Member, _ *metav1.Time) { to.VotingSince = nil }),
		step.FinishMember: e.recordMember(finishMember),
		step.AwaitFinish:  {}, // This step appears only in plans.

		step.TransferLeader: {execute: func(ctx ctx, s chosen) error { return e.membership.moveLeader(ctx, c, s.Member, s.To) }},
		step.EvictPod:       {record: e.recordStop, execute: func(ctx ctx, s chosen) error { return e.pods.Evict(ctx, ns, podOf(c, s.Member), s.UID, false) }},
		step.DeletePod:      {record: e.recordStop, execute: func(ctx ctx, s chosen) error { return e.pods.DeletePod(ctx, ns, podOf(c, s.Member), s.UID) }},
		step.DeleteOnlyPod:  {record: e.recordStop, execute: func(ctx ctx, s chosen) error { return e.pods.DeleteReadyPod(ctx, ns, podOf(c, s.Member), s.UID) }},
		step.ForceDeletePod: {record: e.recordVolumes, execute: func(ctx ctx, s chosen) error { return e.pods.ForceDeletePod(ctx, ns, podOf(c, s.Member), s.UID) }},

		step.CreatePod: {execute: e.createPod},

		step.RetainVolume: {execute: func(ctx ctx, s chosen) error {
			_, _, err := e.claims.Retain(ctx, ns, s.Claim, s.UID)
			return err
		}},
		step.DeleteClaim:   {record: e.recordVolumes, execute: e.deleteClaim},
		step.KeepVolume:    {execute: e.archive},
		step.SnapshotClaim: {execute: e.archive},
		step.GrowClaim: {execute: func(ctx ctx, s chosen) error {
			return e.claims.GrowClaim(ctx, ns, s.Claim, s.UID, e.sizeOf(s), t.Spec.Config.RollVolumes.VolumeAttributesClassName)
		}},
		step.DisarmCorrupt: {execute: func(ctx ctx, _ chosen) error {
			return e.databases.disarmCorrupt(ctx, e.listedCluster(), string(t.Status.Members[0].OldID))
		}},
		step.CompareHashes: {execute: e.compare},

		step.StartCopy:          {execute: e.onMove(copier.StartCopy)},
		step.PrepareCopies:      {execute: e.prepareCopies},
		step.DiscardEarlyCopies: {execute: e.discardEarlyCopies},
		step.RetainCopy:         {record: e.recordNewVolumes, execute: e.onMove(copier.RetainCopy)},
		step.HoldMember:         {execute: e.holdMember},
		step.CompleteCopy:       {execute: e.onMove(copier.FinishCopy)},
		step.SwitchVolumes:      {record: e.recordOldVolumes, execute: e.bindTo(mover.NewVolumes)},
		step.RevertVolumes:      {execute: e.bindTo(mover.OldVolumes)},
		step.StartOnCopy:        {record: e.recordRelease, execute: e.startOnCopy},
		step.ReleaseMember:      {execute: e.releaseMember},
		step.ResetReclaimPolicy: {execute: e.resetReclaimPolicy},
		step.AbandonCopy:        {record: e.recordFailure},
		step.DiscardCopy:        {execute: e.discardCopy},
		step.RecordIntent:       {execute: func(ctx ctx, _ chosen) error { return e.druid.RecordIntent(ctx, c, e.view.Storage.Intent) }},

		step.MeasureVolume:  {execute: func(ctx ctx, s chosen) error { return e.measurer.MeasureVolume(ctx, c, t, s.Member) }},
		step.CheckFiles:     {execute: e.checkFiles},
		step.EndMeasurement: {execute: func(ctx ctx, s chosen) error { return e.measurer.EndMeasurement(ctx, t, podOf(c, s.Member)) }},

		step.LocateData:       {execute: e.locateData},
		step.RecordLayout:     {record: e.recordLayout},
		step.ProvisionVolumes: {execute: e.provisionVolumes},
		step.PrepareVolumes:   {execute: e.prepareVolumes},
		step.DenyEvictions:    {record: e.recordGuardedPods, execute: e.confirmEvictionsDenied},
		step.RemoveMember: {execute: func(ctx ctx, s chosen) error {
			return e.membership.removeMember(ctx, c, e.view.Membership.Leader, s.UID)
		}},
		step.AddLearner: {execute: func(ctx ctx, s chosen) error {
			return e.membership.addLearner(ctx, c, e.view.Membership.Leader, s.Member, memberBeingMoved(t).Join.PeerURLs)
		}},
		step.PromoteLearner: {execute: func(ctx ctx, s chosen) error {
			return e.membership.promote(ctx, c, e.view.Membership.Leader, s.Member, s.UID)
		}},
		step.LeaveHeld: {}, // This step is only recorded.

		step.DefragmentMember: {
			record:  func(s chosen, _ time.Time) { countDefragmentation(t, s, 1) },
			retract: func(t *v1alpha1.EtcdMemberTask, s chosen) { countDefragmentation(t, s, -1) },
			execute: e.defragmentMember,
		},
		step.NoteRevision:    {}, // This step is only recorded.
		step.CompactRevision: {execute: func(ctx ctx, _ chosen) error { return e.databases.compact(ctx, c, e.view.Task.Revision) }},
		step.DisarmAlarms:    {execute: func(ctx ctx, _ chosen) error { return e.databases.disarm(ctx, c) }},
		step.ProbeWrites:     {execute: func(ctx ctx, _ chosen) error { return e.databases.probeWrites(ctx, c, probeKey+string(t.UID)) }},

		step.GrowLog: {execute: func(ctx ctx, s chosen) error {
			entries, err := strconv.Atoi(s.Argument)
			if err != nil {
				return fmt.Errorf("adding entries to the log: %w", err)
			}
			return e.databases.growLog(ctx, c, entries)
		}},
		step.ProveVersion: {execute: func(ctx ctx, s chosen) error { return e.databases.proveVersion(ctx, c, s.Argument) }},
		step.ChangeImage:  {execute: func(ctx ctx, s chosen) error { return e.sets.ChangeImage(ctx, c, t, s.UID) }},
		step.RestoreImage: {execute: func(ctx ctx, s chosen) error { return e.sets.RestoreImage(ctx, c, t, s.UID) }},
	}
}

// keepManifest stores the StatefulSet's manifest, and then records the location. The StatefulSet is deleted only after both have succeeded.
func (e *rollEngine) keepManifest(ctx context.Context, step step.Step) error {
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
func (e *rollEngine) yieldTemplate(ctx context.Context, _ step.Step) error {
	if err := e.sets.ForgetManifest(ctx, e.c, e.t); err != nil {
		return err
	}
	w := e.t.Status.Workload
	w.KeepTemplate, w.OldSetUID, w.Manifest, w.ManifestHash = new(true), "", "", ""
	return nil
}

// recordStrategy records the update strategy that the task is about to override. For a recreated StatefulSet, the stored manifest already
// has the original strategy. If that manifest was deleted and the StatefulSet is as requested, the current strategy is recorded.
func (e *rollEngine) recordStrategy(step step.Step, _ time.Time) {
	w, now := e.t.Status.Workload, e.view.Workload
	original := w.OldSetUID == "" || string(w.OldSetUID) == step.UID
	manifestLost := !now.Kept && now.Right
	if original || manifestLost {
		w.OldSetUID, w.UpdateStrategy = v1alpha1.UID(step.UID), e.c.Set.Value.UpdateStrategy
	}
}

// recordVolumes records the volumes that become archives when a member's PVC or pod is deleted.
func (e *rollEngine) recordVolumes(step step.Step, now time.Time) {
	if m := e.c.Member(step.Member); m != nil {
		e.recordKept(m, step, now)
	}
}

// deleteClaim deletes a PVC. The deletion is irreversible, so a dry run first checks that the member's pod can be evicted (safety rule 5).
func (e *rollEngine) deleteClaim(ctx context.Context, step step.Step) error {
	if state := podState(e.c, step.Member); state != nil && state.Ready == "True" && state.Deleting.IsZero() {
		if err := e.pods.Evict(ctx, e.t.Namespace, podOf(e.c, step.Member), state.UID, true); err != nil {
			return err
		}
	}
	return e.claims.DeleteClaim(ctx, e.t.Namespace, step.Claim, step.UID)
}

// sizeOf returns the size that GrowClaim requests. It returns nil for a PVC that does not contain the database, because such a PVC keeps
// its size.
func (e *rollEngine) sizeOf(step step.Step) *resource.Quantity {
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
