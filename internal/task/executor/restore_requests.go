package executor

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/decide"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/newcluster"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// This file turns the steps of a restore into requests to the Makers.

func (e *restoreEngine) checkRebuild(ctx context.Context, step step.Step) error {
	v := decide.WithLikelySource(&e.view)
	request, err := e.trialOf(v, step.Member)
	if err != nil {
		return err
	}
	source := datasource.MemberData(v)
	request.Job.FromMember, request.MountsSource = source.Member, decide.MayMountOldVolumes(v)
	// A copy during the survey would delay the question.
	request.Draft = (request.MountsSource || datasource.Sender(v).Maker.OldVolumesOf != "") && len(e.view.Data) > 0
	if source.DBSize != nil {
		request.Job.Size = source.DBSize.Value()
	}
	return e.ignoreIfEarly(e.restorer.RequestSender(ctx, e.c, e.t, request))
}

func (e *restoreEngine) tryTransfer(ctx context.Context, step step.Step) error {
	v := decide.WithLikelySource(&e.view)
	sender := datasource.Sender(v)
	hasDraft := sender.Maker.Draft || datasource.IsExternal(v)
	// The step has an argument once the sender listens. Until then, the step only creates the missing pods.
	address := ""
	if step.Argument != "" {
		address = sender.Maker.Address
	}
	var requests []restore.Request
	for _, m := range v.Members {
		if m.Name == sender.Name || (address == "" && m.Maker.Exists) {
			continue
		}
		request, err := e.trialOf(v, m.Name)
		if err != nil {
			return err
		}
		request.Sender, request.Draft = address, hasDraft && decide.WantsDrafts(v)
		requests = append(requests, request)
	}
	return e.ignoreIfEarly(e.restorer.RequestTargets(ctx, e.c, e.t, requests))
}

// ignoreIfEarly ignores a denial during the survey, whose pods may use the quota. The task repeats the step afterwards.
func (e *restoreEngine) ignoreIfEarly(err error) error {
	if len(e.view.Data) == 0 && kubeclient.IsRefusal(err) {
		return nil
	}
	return err
}

// trialOf returns the request that tries a member's new volumes.
func (e *restoreEngine) trialOf(v *restore.View, member string) (restore.Request, error) {
	layout, err := newcluster.LayoutOf(v, member)
	return restore.Request{Work: restore.Try, Job: restore.Job{Token: string(e.t.UID), Layout: layout, Member: restore.Peer{Name: member}}}, err
}

// removeMakers deletes the chosen Makers, if there are any.
func (e *restoreEngine) removeMakers(ctx context.Context, isChosen func(restore.Worker) bool) error {
	var members []string
	for _, m := range e.view.Members {
		if isChosen(m.Maker) {
			members = append(members, m.Name)
		}
	}
	if len(members) == 0 {
		return nil
	}
	return e.restorer.RemoveMakers(ctx, e.c, e.t, members)
}

// freeQuota deletes the workers that only save time, because they may use the quota that a denied step needs. Before the stop, the task cannot
// do without the Makers once the survey has ended.
func (e *restoreEngine) freeQuota(ctx context.Context) error {
	if e.view.HasStandby() {
		return e.restorer.RemoveReaders(ctx, e.c, e.t)
	}
	areNeeded := !e.view.HasStoppedMembers() && e.view.IsSurveyed()
	return e.removeMakers(ctx, func(w restore.Worker) bool { return w.Work == restore.Try && !areNeeded })
}

func (e *restoreEngine) rebuildSource(ctx context.Context, step step.Step) error {
	r := e.restoreStatus()
	for i := 0; i < len(e.c.Members) && r.Version == ""; i++ { // A rehearsal has no survey.
		e.recordVersion(e.c.Members[i].Version.Value)
	}
	if r.PublishedRevision == 0 && step.Name == restore.RebuildSource { // Every member's data must be built with the same revision.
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
	return e.restorer.RequestSender(ctx, e.c, e.t, restore.Request{
		Work: restore.Build, Job: jobs[slices.IndexFunc(jobs, func(j restore.Job) bool { return j.Member.Name == step.Member })],
		ExitsToReport: e.view.NeedsExitToReport || step.Name == restore.RequestReport,
	})
}

func (e *restoreEngine) rebuildTargets(ctx context.Context, step step.Step) error {
	jobs, err := e.jobs()
	if err != nil {
		return err
	}
	sender := datasource.Sender(&e.view)
	var requests []restore.Request
	for _, job := range jobs {
		if name := job.Member.Name; name != sender.Name && (step.Member == "" || step.Member == name) {
			requests = append(requests, restore.Request{Work: restore.Build, Job: job, Sender: sender.Maker.Address})
		}
	}
	return e.restorer.RequestTargets(ctx, e.c, e.t, requests)
}

// recordBootstrapToken records the token with the first step, because all Makers must derive the same IDs even if the template changes.
func (e *restoreEngine) recordBootstrapToken() {
	if token := newcluster.BootstrapToken(&e.view); token != "" && !e.view.Begun {
		e.restoreStatus().BootstrapToken = token
	}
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
	if len(e.view.Members) > 1 { // A single member has no peer that could refuse its bootstrap.
		job.BootstrapToken = e.t.Status.Restore.BootstrapToken
	}
	job.AllowLoss, job.Rehearse = ptr.Deref(e.view.Request.AllowDataLoss, false), e.view.IsRehearsal()
	job.Paced = e.view.BuildsBesideClients()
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
		job.Upload, job.Uploaded = !e.view.HasStoppedMembers(), e.view.HasStoppedMembers()
	case v1alpha1.RestoreFromClaim:
		job.Snapshot, job.Path, job.Cluster = true, from.Path, e.c.Key.Name
		if from.Before != nil {
			job.Before = from.Before.Time
		}
	default:
		job.Archive = true
	}
	// Hashing reads every value, so a snapshot is hashed only for a copy that can be compared, and that the user has not given up anyway.
	for _, c := range datasource.Copies(&e.view) {
		isWanted := c.Kind == history.Archive || (c.Kind == history.Volume && !job.AllowLoss)
		if isWanted && !job.Archive && !c.IsUnread() && c.Revision > 1 {
			job.Checkpoints, job.Ends = true, append(job.Ends, c.Revision)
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
