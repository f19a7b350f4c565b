package controller

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

// takeRestore makes the changes that a step of a restore consists of.
func (p *pass) takeRestore(ctx context.Context, step roll.Step) error {
	t, c, do := p.t, p.c, p.restorer
	switch step.Name {
	case restore.SurveyData:
		return do.SurveyData(ctx, c, t, strings.Split(step.UID, ","))
	case restore.RecordSurvey:
		p.recordSurvey(step.UID == "stopped=true")
		return p.saveStep(ctx, step)
	case restore.ReadBackup:
		return p.readBackup(ctx)
	case restore.RecordBackup:
		p.recordBackup()
		return p.saveStep(ctx, step)
	case restore.CheckRebuild:
		source := p.r.Source()
		job := restore.Job{Layout: restore.Layout{Data: source.DataPath, WAL: source.WALPath}, Member: restore.Peer{Name: source.Member}}
		if source.DBSize != nil {
			job.Size = source.DBSize.Value()
		}
		return do.CheckRebuild(ctx, c, t, job)
	case restore.StopMembers:
		return p.stopMembers(ctx, step)
	case restore.StartMembers:
		replicas := p.r.Replicas
		if replicas == 0 {
			replicas = len(p.r.Members)
		} else if !p.r.Recorded && ptr.Deref(t.Status.Restore.ScaledToZero, false) {
			replicas = 0 // as it was: members without data would bootstrap a cluster
		}
		return do.StartMembers(ctx, c, step.UID, replicas)
	case restore.ForgetPod:
		p.recordFences()
		if err := p.saveStep(ctx, step); err != nil {
			return err
		}
		return do.ForceDeletePod(ctx, t.Namespace, podOf(c, step.Member), step.UID)
	case restore.RebuildSource:
		if t.Status.Restore.PublishedRevision == 0 { // all members' data must be made with the same one
			t.Status.Restore.PublishedRevision = p.r.Newest()
		}
		jobs, err := p.jobs()
		if err != nil {
			return err
		}
		t.Status.Restore.Source = step.Member
		if p.r.Elsewhere() {
			t.Status.Restore.Source = ""
		}
		if p.r.RestoresBackup() {
			t.Status.Restore.FromBackup = new(true)
		}
		if err := p.saveStep(ctx, step); err != nil {
			return err
		}
		return do.RebuildSource(ctx, c, t, jobs[slices.IndexFunc(jobs, func(j restore.Job) bool { return j.Member.Name == step.Member })])
	case restore.RebuildTargets:
		jobs, err := p.jobs()
		if err != nil {
			return err
		}
		return do.RebuildTargets(ctx, c, t, step.UID, slices.DeleteFunc(jobs, func(j restore.Job) bool {
			return slices.ContainsFunc(p.r.Members, func(m restore.Member) bool { return m.Name == j.Member.Name && m.Maker.Exists })
		}))
	case restore.RecordVolumes:
		return p.recordVolumes(ctx, step)
	case restore.RemoveWorkers:
		return do.RemoveWorkers(ctx, c, t, false)
	case restore.CleanUp:
		return do.RemoveWorkers(ctx, c, t, true)
	case restore.PlaceVolumes:
		return do.PlaceVolumes(ctx, c, t, step.Member)
	default:
		return fmt.Errorf("step %s is not implemented", step)
	}
}

// stopMembers records how many replicas there are, and then stops them.
func (p *pass) stopMembers(ctx context.Context, step roll.Step) error {
	r := p.t.Status.Restore
	if r.Replicas == nil {
		replicas := int32(max(p.r.Set.Replicas, len(p.r.Members)))
		r.Replicas, r.SetUID = &replicas, v1alpha1.UID(step.UID)
		if p.r.Set.Replicas == 0 {
			r.ScaledToZero = new(true)
		}
		if !p.r.Elsewhere() {
			r.Source, r.ConfirmedRevision = p.r.Source().Member, p.r.Source().Revision
		}
		p.recordFences()
		if err := p.saveStep(ctx, step); err != nil {
			return err
		}
	}
	return p.restorer.StopMembers(ctx, p.c, p.t, step.UID)
}

// jobs describe the work of the members' pods.
func (p *pass) jobs() ([]restore.Job, error) {
	if p.r.Elsewhere() {
		return p.jobsElsewhere(), nil
	}
	source := p.r.Source()
	if source == nil {
		return nil, errors.New("no member has data that can be restored")
	}
	peers, ok := p.r.Peers(source)
	if !ok {
		return nil, fmt.Errorf("the peer URLs of the members do not follow from the data of %s", source.Member)
	}
	published := p.t.Status.Restore.PublishedRevision
	jobs := make([]restore.Job, 0, len(peers))
	for _, peer := range peers {
		jobs = append(jobs, restore.Job{
			Layout: restore.Layout{Data: source.DataPath, WAL: source.WALPath}, Member: peer, Members: peers,
			Token: string(p.t.UID), Former: string(source.ClusterID), Published: published,
		})
	}
	return jobs, nil
}

// jobsElsewhere are those for a snapshot, a backup or a kept volume, whose membership only the pods know. The data belongs where that of any member was found.
func (p *pass) jobsElsewhere() []restore.Job {
	job := restore.Job{Token: string(p.t.UID), Published: p.t.Status.Restore.PublishedRevision}
	switch from := p.r.Request; from.Source {
	case v1alpha1.RestoreFromFile:
		job.Upload = true
	case v1alpha1.RestoreFromClaim:
		job.Snapshot, job.Path, job.Cluster = true, from.Path, p.c.Key.Name
	default:
		job.Archive = true
	}
	for _, d := range p.r.Data {
		if d.DataPath != "" {
			job.Layout, job.Former = restore.Layout{Data: d.DataPath, WAL: d.WALPath}, string(d.ClusterID)
		}
	}
	job.Members = p.r.PeersElsewhere()
	var jobs []restore.Job
	for _, m := range job.Members {
		job.Member = m
		jobs = append(jobs, job)
	}
	return jobs
}

// recordVolumes records the members' old and new volumes. With that the restore only goes forward.
func (p *pass) recordVolumes(ctx context.Context, step roll.Step) error {
	if err := p.restorer.RetainRestored(ctx, p.c, p.t); err != nil {
		return err
	}
	now := metav1.NewTime(p.now())
	for _, m := range p.r.Members {
		i := slices.IndexFunc(p.t.Status.Members, func(s v1alpha1.TaskMemberStatus) bool { return s.Name == m.Name })
		to := &p.t.Status.Members[i]
		to.Phase, to.StartedAt, to.Claims = v1alpha1.TaskMemberInProgress, &now, nil
		if d := restore.DataOf(p.r.Data, m.Name); d != nil {
			to.OldID = d.MemberID
		}
		for _, claim := range m.Claims {
			if claim.NewVolume == "" {
				return fmt.Errorf("the new volume for claim %s is unknown", claim.Name)
			}
			to.Claims = append(to.Claims, v1alpha1.TaskClaim{Name: claim.Name, OldUID: v1alpha1.UID(claim.UID), OldVolume: claim.Volume, NewVolume: claim.NewVolume})
			if claim.Volume != "" {
				p.t.Status.Archives = append(p.t.Status.Archives, v1alpha1.TaskArchive{
					Name: claim.Volume, Member: m.Name, Mode: v1alpha1.ArchiveRetainVolume, Location: claim.Volume, CreatedAt: &now,
				})
			}
		}
	}
	return p.saveStep(ctx, step)
}
