package executor

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/decide"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/newcluster"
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
		step.DeletePod:     func(ctx ctx, s chosen) error { return e.pods.DeletePod(ctx, t.Namespace, podOf(c, s.Member), s.UID) },
		step.CompareHashes: e.namingLoginFix(e.compareWithSource),
		step.ProbeWrites:   e.namingLoginFix(func(ctx ctx, _ chosen) error { return e.databases.probeWrites(ctx, c, probeKey+string(t.UID)) }),
		step.ReleaseMember: func(ctx ctx, s chosen) error { return r.ReleasePlaced(ctx, c, t, s.Member) },
		step.HoldMember:    func(ctx ctx, s chosen) error { return r.HoldUnplaced(ctx, c, t, s.Member) },

		restore.TryTransfer: func(ctx ctx, s chosen) error { return r.TryTransfer(ctx, c, t, s.Member, s.Argument) },
		restore.RecordTrial: func(ctx, chosen) error { return nil }, // The record of the step is its only effect.
		restore.EndTrial:    func(ctx ctx, _ chosen) error { return r.EndTrial(ctx, c, t) },

		restore.RemoveLostWorker: func(ctx ctx, s chosen) error { return e.pods.DeletePod(ctx, t.Namespace, s.Argument, s.UID) },

		restore.SurveyData:        e.surveyData,
		restore.RecordSurvey:      e.finishSurvey,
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
		restore.RecordMembers:  e.recordMembers,
		restore.CheckRebuild:   e.checkRebuild,
		restore.StopMembers:    e.stopMembers,
		restore.StartMembers:   e.startMembers,
		restore.ForgetPod:      e.forgetPod,
		restore.RebuildSource:  e.rebuildSource,
		restore.RebuildTargets: e.rebuildTargets,
		restore.ReadAsOwner:    e.readAsOwner,
		restore.RecordVolumes:  e.recordVolumes,
		restore.RemoveWorkers:  e.removeWorkers,
		restore.CleanUp:        func(ctx ctx, _ chosen) error { return r.RemoveWorkers(ctx, c, t, true) },
		restore.PlaceVolumes:   func(ctx ctx, s chosen) error { return r.PlaceVolumes(ctx, c, t, s.Member) },
	}
}

func (e *restoreEngine) removeWorkers(ctx context.Context, step step.Step) error {
	if step.Argument == restore.OnlyReaders {
		return e.restorer.RemoveReaders(ctx, e.c, e.t)
	}
	return e.restorer.RemoveWorkers(ctx, e.c, e.t, false)
}

func (e *restoreEngine) checkRebuild(ctx context.Context, step step.Step) error {
	source := datasource.MemberData(&e.view)
	layout, err := newcluster.LayoutOf(&e.view, step.Member)
	if err != nil {
		return err
	}
	job := restore.Job{Layout: layout, Member: restore.Peer{Name: step.Member}, FromMember: source.Member}
	if source.DBSize != nil {
		job.Size = source.DBSize.Value()
	}
	return e.restorer.CheckRebuild(ctx, e.c, e.t, job)
}

func (e *restoreEngine) startMembers(ctx context.Context, step step.Step) error {
	e.t.Status.Workload.GuardedPods = nil
	if err := e.saveStep(ctx, step); err != nil {
		return err
	}
	return e.restorer.StartMembers(ctx, e.c, step.UID, decide.ReplicasToStart(&e.view))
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

func (e *restoreEngine) rebuildSource(ctx context.Context, step step.Step) error {
	r := e.t.Status.Restore
	if r.PublishedRevision == 0 { // Every member's data must be built with the same revision.
		r.PublishedRevision = datasource.HighestKnownRevision(&e.view)
	}
	jobs, err := e.jobs()
	if err != nil {
		return err
	}
	if r.Source = ""; !datasource.IsExternal(&e.view) {
		r.Source = datasource.MemberData(&e.view).Member
	}
	if datasource.IsBackup(&e.view) {
		r.FromBackup = new(true)
	}
	if err := e.saveStep(ctx, step); err != nil {
		return err
	}
	return e.restorer.RebuildSource(ctx, e.c, e.t, jobs[slices.IndexFunc(jobs, func(j restore.Job) bool { return j.Member.Name == step.Member })])
}

func (e *restoreEngine) rebuildTargets(ctx context.Context, step step.Step) error {
	jobs, err := e.jobs()
	if err != nil {
		return err
	}
	return e.restorer.RebuildTargets(ctx, e.c, e.t, step.Argument, slices.DeleteFunc(jobs, func(j restore.Job) bool {
		return slices.ContainsFunc(e.view.Members, func(m restore.Member) bool { return m.Name == j.Member.Name && m.Maker.Exists })
	}))
}

// stopMembers records the number of replicas, and then stops the members.
func (e *restoreEngine) stopMembers(ctx context.Context, step step.Step) error {
	r := e.t.Status.Restore
	if r.Replicas == nil {
		replicas := int32(len(e.view.Members))
		r.Replicas, r.SetUID = &replicas, v1alpha1.UID(step.UID)
		if e.view.Set.Replicas == 0 {
			r.ScaledToZero = new(true)
		}
		if !datasource.IsExternal(&e.view) {
			r.Source, r.ConfirmedRevision = datasource.MemberData(&e.view).Member, datasource.MemberData(&e.view).Revision
		}
		e.recordFences()
	}
	// The admission policy etcdmember-rollouts prevents the StatefulSet controller from deleting these pods.
	e.t.Status.Workload.GuardedPods = decide.PodsToStopLater(&e.view)
	if err := e.saveStep(ctx, step); err != nil {
		return err
	}
	return e.restorer.StopMembers(ctx, e.c, e.t, step.UID)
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

// jobs returns the job for each member's helper pod.
func (e *restoreEngine) jobs() ([]restore.Job, error) {
	job, err := e.commonJob()
	if err != nil {
		return nil, err
	}
	var jobs []restore.Job
	for _, job.Member = range job.Members {
		if job.Layout, err = newcluster.LayoutOf(&e.view, job.Member.Name); err != nil {
			return nil, fmt.Errorf("the directories of %s are unknown: %w", job.Member.Name, err)
		}
		jobs = append(jobs, job)
	}
	return jobs, nil
}

// commonJob returns the settings that the jobs of all members share. The member list in a snapshot, a backup or an archived volume is known
// only to the helper pods.
func (e *restoreEngine) commonJob() (restore.Job, error) {
	job := restore.Job{Token: string(e.t.UID), Published: e.t.Status.Restore.PublishedRevision}
	if members := len(e.view.Members); members != len(e.t.Spec.Members) {
		job.Token += fmt.Sprint("-", members) // Change the token, so that no pod reuses data built for the previous members.
	}
	job.AllowLoss = ptr.Deref(e.view.Request.AllowDataLoss, false)
	if !datasource.IsExternal(&e.view) {
		source, ok := datasource.MemberData(&e.view), false
		if source == nil {
			return job, errors.New("no member has data that can be restored")
		}
		if job.Members, ok = newcluster.Peers(&e.view, source); !ok {
			return job, fmt.Errorf("the peer URLs of the members cannot be derived from the data of %s", source.Member)
		}
		job.From, job.Former = restore.Layout{Data: source.DataPath, WAL: source.WALPath}, string(source.ClusterID)
		job.FromMember, job.Damaged = source.Member, source.Recovery.Suffices()
		return job, nil
	}
	switch from := e.view.Request; from.Source {
	case v1alpha1.RestoreFromFile:
		job.Upload = true
	case v1alpha1.RestoreFromClaim:
		job.Snapshot, job.Path, job.Cluster = true, from.Path, e.c.Key.Name
	default:
		job.Archive = true
	}
	for _, a := range datasource.OtherArchives(&e.view) {
		if !job.Archive && datasource.IsArchiveRestorable(a) {
			job.Checkpoints, job.Ends = true, append(job.Ends, a.Data.Revision)
		}
	}
	if log := datasource.WALForSnapshot(&e.view); log != nil {
		job.AddLog, job.FromMember, job.From = true, log.Member, restore.Layout{Data: log.DataPath, WAL: log.WALPath}
	}
	for _, d := range e.view.Data {
		if d.DataPath != "" && d.Superseded == nil {
			job.Former = string(d.ClusterID)
		}
	}
	job.Members = newcluster.PeersForExternalSource(&e.view)
	return job, nil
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
