package executor

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/choice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/decide"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// actions maps each step of package restore to the function that executes the step.
func (e *restoreEngine) actions() map[step.Name]func(context.Context, step.Step) error {
	type (
		ctx    = context.Context
		chosen = step.Step
	)
	r, c, t := e.restorer, e.c, e.t
	return map[step.Name]func(ctx, chosen) error{
		step.SuspendDruid:  e.suspendDruid,
		step.ReleaseDruid:  e.releaseDruid,
		step.CreatePod:     e.createPod,
		step.DeletePod:     e.replacePod,
		step.CompareHashes: e.namingLoginFix(e.compareWithSource),
		step.ProbeWrites:   e.namingLoginFix(func(ctx ctx, _ chosen) error { return e.databases.probeWrites(ctx, c, probeKey+string(t.UID)) }),
		step.ReleaseMember: func(ctx ctx, s chosen) error { return r.ReleasePlaced(ctx, c, t, s.Member) },
		step.HoldMember:    func(ctx ctx, s chosen) error { return r.HoldUnplaced(ctx, c, t, s.Member) },

		restore.TryTransfer:   e.tryTransfer,
		restore.RecordTrial:   func(ctx, chosen) error { return nil }, // The record of the step is its only effect.
		restore.RemoveMakers:  func(ctx ctx, s chosen) error { return r.RemoveMakers(ctx, c, t, strings.Split(s.Argument, ",")) },
		restore.RequestReport: e.rebuildSource,

		restore.ReleaseOldVolumes: e.releaseOldVolumes,
		restore.PrepareSurvey:     e.prepareSurvey,
		restore.RemoveLostWorker:  func(ctx ctx, s chosen) error { return e.pods.DeletePod(ctx, t.Namespace, s.Argument, s.UID) },

		restore.SurveyData:        e.surveyData,
		restore.RecordSurvey:      e.finishSurvey,
		restore.AskAboutEnds:      e.askAboutEnds,
		restore.SurveyArchives:    e.surveyArchives,
		restore.RecordArchives:    e.recordArchives,
		restore.CheckEmptyVolumes: e.checkEmptyVolumes,
		restore.CompareWithSurvey: e.compareWithSurvey,
		restore.CompareMembers:    e.compareMembers,
		restore.ReadBackup:        func(ctx ctx, _ chosen) error { return e.readBackup(ctx) },
		restore.RecordBackup: func(ctx ctx, s chosen) error {
			e.recordBackup()
			return e.saveStep(ctx, s)
		},
		restore.RecordRehearsal: e.recordRehearsal,
		restore.RecordMembers:   e.recordMembers,
		restore.CheckRebuild:    e.checkRebuild,
		restore.StopMembers:     e.stopMembers,
		restore.StartMembers:    e.startMembers,
		restore.ForgetPod:       e.forgetPod,
		restore.RebuildSource:   e.rebuildSource,
		restore.RebuildTargets:  e.rebuildTargets,
		restore.ReadAsOwner:     e.readAsOwner,
		restore.RecordVolumes:   e.recordVolumes,
		restore.RemoveWorkers:   e.removeWorkers,
		restore.CleanUp:         func(ctx ctx, _ chosen) error { return r.RemoveWorkers(ctx, c, t, true) },
		restore.PlaceVolumes:    e.placeVolumes,
	}
}

func (e *restoreEngine) removeWorkers(ctx context.Context, step step.Step) error {
	if step.Argument == restore.OnlyReaders {
		return e.restorer.RemoveReaders(ctx, e.c, e.t)
	}
	return e.restorer.RemoveWorkers(ctx, e.c, e.t, false)
}

func (e *restoreEngine) startMembers(ctx context.Context, step step.Step) error {
	e.t.Status.Workload.GuardedPods = nil
	if err := e.saveStep(ctx, step); err != nil {
		return err
	}
	// A worker could keep an old volume from its member. The start must not depend on the deletion, which the cleanup repeats.
	if slices.ContainsFunc(e.view.All(), func(m restore.Member) bool { return m.Reader.Exists || m.Standby.Exists || m.Maker.OldVolumesOf != "" }) {
		_ = e.restorer.RemoveWorkers(ctx, e.c, e.t, false)
	}
	return e.restorer.StartMembers(ctx, e.c, step.UID, decide.ReplicasToStart(&e.view))
}

func (e *restoreEngine) placeVolumes(ctx context.Context, step step.Step) error {
	var members []string
	for _, m := range e.view.Members {
		if !m.HasNewVolumes() && (step.Member == "" || step.Member == m.Name) {
			members = append(members, m.Name)
		}
	}
	return e.restorer.PlaceVolumes(ctx, e.c, e.t, members...)
}

// recordMembers records a changed set of members. It first deletes the helper pods, because the data that they have built contains the
// previous member list.
func (e *restoreEngine) recordMembers(ctx context.Context, step step.Step) error {
	if err := e.restorer.RemoveWorkers(ctx, e.c, e.t, false); err != nil {
		return err
	}
	e.t.Status.Members = pendingMembers(strings.Split(step.Argument, ","))
	return e.saveStep(ctx, step)
}

func (e *restoreEngine) forgetPod(ctx context.Context, step step.Step) error {
	e.recordFences()
	if err := e.saveStep(ctx, step); err != nil {
		return err
	}
	return e.pods.ForceDeletePod(ctx, e.t.Namespace, podOf(e.c, step.Member), step.UID)
}

// stopMembers records the number of replicas, and then stops the members.
func (e *restoreEngine) stopMembers(ctx context.Context, step step.Step) error {
	r := e.t.Status.Restore
	if r.Replicas == nil {
		r.Replicas, r.SetUID = new(int32(len(e.view.Members))), v1alpha1.UID(step.UID)
		if !e.view.HasUserConfirmed() { // The task was created with its confirmation.
			r.Consent = choice.Choose(&e.view).Consent()
		}
		if e.view.Set.Replicas == 0 {
			r.ScaledToZero = new(true)
		}
		if !datasource.IsExternal(&e.view) {
			r.Source, r.ConfirmedRevision = datasource.MemberData(&e.view).Member, datasource.MemberData(&e.view).Revision
		}
		if e.view.StopsQuorum() {
			e.recordLastRevisions()
		}
		e.recordFences()
	}
	// The admission policy etcdmember-rollouts prevents the StatefulSet controller from deleting these pods.
	e.t.Status.Workload.GuardedPods = decide.PodsToGuard(&e.view)
	if err := e.saveStep(ctx, step); err != nil {
		return err
	}
	return e.restorer.StopMembers(ctx, e.c, e.t, step.UID, decide.PodsToStopLater(&e.view))
}

func (e *restoreEngine) readAsOwner(ctx context.Context, step step.Step) (err error) {
	if e.t.Status.Restore.SnapshotOwner, err = strconv.ParseInt(step.Argument, 10, 64); err != nil {
		return err
	}
	if err := e.saveStep(ctx, step); err != nil {
		return err
	}
	return e.restorer.RemoveWorkers(ctx, e.c, e.t, false)
}

// recordVolumes records the members' old and new volumes. This is the restore's point of no return.
func (e *restoreEngine) recordVolumes(ctx context.Context, step step.Step) error {
	if err := e.restorer.RetainRestored(ctx, e.c, e.t); err != nil {
		return err
	}
	now := metav1.NewTime(e.now())
	e.t.Status.Restore.Made = e.view.ReportedData()
	e.recordEmptyVolumes()
	for _, m := range e.view.Members {
		i := slices.IndexFunc(e.t.Status.Members, func(s v1alpha1.TaskMemberStatus) bool { return s.Name == m.Name })
		to := &e.t.Status.Members[i]
		to.Phase, to.StartedAt, to.Claims = v1alpha1.TaskMemberInProgress, &now, nil
		if d := restore.DataOf(e.view.Data, m.Name); d != nil {
			to.OldID = d.MemberID
		}
		for _, claim := range m.Claims {
			if claim.NewVolume == "" {
				return fmt.Errorf("the new volume for PVC %s is unknown", claim.Name)
			}
			to.Claims = append(to.Claims, v1alpha1.TaskClaim{Name: claim.Name, OldUID: v1alpha1.UID(claim.UID), OldVolume: claim.Volume, NewVolume: claim.NewVolume})
			if claim.Volume != "" {
				e.t.Status.Archives = append(e.t.Status.Archives, v1alpha1.TaskArchive{
					Name: claim.Volume, Member: m.Name, Mode: v1alpha1.ArchiveRetainVolume, Location: claim.Volume, CreatedAt: &now,
				})
			}
		}
	}
	e.recordContinued(ctx)
	return e.saveStep(ctx, step)
}
