package executor

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"golang.org/x/mod/semver"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/choice"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// surveyData starts the pods that read the members' volumes. The first survey also starts the pods for every archive that may matter, so that all
// volumes are attached at the same time.
func (e *restoreEngine) surveyData(ctx context.Context, step step.Step) error {
	if err := e.recordIdleChecksum(ctx, step); err != nil {
		return err
	}
	if err := e.restorer.SurveyData(ctx, e.c, e.t, strings.Split(step.Argument, ",")); err != nil || !e.findFirstArchives(ctx) {
		return err
	}
	return e.beginReadingArchives(ctx, step)
}

// findFirstArchives reports whether the task has just found the cluster's first archives, before any member's data was recorded.
func (e *restoreEngine) findFirstArchives(ctx context.Context) bool {
	if !e.view.IsBeforeFirstRead() {
		return false
	}
	e.findArchives(ctx)
	status := e.restoreStatus()
	return len(status.Archives) > 0 || (restore.IsTrue(status.HasArchives) && !e.view.HasArchives)
}

func (e *restoreEngine) beginReadingArchives(ctx context.Context, step step.Step) error {
	if err := e.saveStep(ctx, step); err != nil {
		return err
	}
	return e.surveyArchives(ctx, step)
}

// recordIdleChecksum records that no member can run. The record counts only if it precedes every read of the data.
func (e *restoreEngine) recordIdleChecksum(ctx context.Context, step step.Step) error {
	hasRead := len(e.view.Data) > 0 || slices.ContainsFunc(e.view.All(), func(m restore.Member) bool { return m.Reader.Exists })
	if hasRead || e.view.IdleChecksum() == e.view.IdleAtSurvey {
		return nil
	}
	e.restoreStatus().IdleChecksum = e.view.IdleChecksum()
	return e.saveStep(ctx, step)
}

// finishSurvey records the members' data. After the first survey, that data decides which archives matter.
func (e *restoreEngine) finishSurvey(ctx context.Context, step step.Step) error {
	// If no volume had to be read so far, an archive is a reason to read the WALs of the running members first.
	hasReader := slices.ContainsFunc(e.view.All(), func(m restore.Member) bool { return m.Reader.Exists })
	if !hasReader && e.findFirstArchives(ctx) {
		return e.beginReadingArchives(ctx, step)
	}
	stopped, early := step.Argument == restore.WhileStopped, e.view.Archives
	e.recordSurvey(stopped)
	if stopped || (len(e.view.Data) > 0 && len(early) > 0) {
		return e.saveStep(ctx, step)
	}
	e.findArchives(ctx)
	isPending := func(a v1alpha1.RestoreArchive) bool { return restore.IsTrue(a.Pending) }
	if err := e.saveStep(ctx, step); err != nil || len(early) == 0 || slices.ContainsFunc(e.restoreStatus().Archives, isPending) {
		return err
	}
	return e.restorer.ReleaseArchives(ctx, e.c, e.t) // No step RecordArchives follows.
}

// recordSurvey records what the helper pods have found on the volumes, or what a running member reports.
func (e *restoreEngine) recordSurvey(stopped bool) {
	r := e.restoreStatus()
	for i := range e.c.Members {
		e.recordVersion(e.c.Members[i].Version.Value)
	}
	alarms := map[string][]model.Alarm{}
	for _, m := range e.view.All() {
		before := restore.DataOf(r.Data, m.Name)
		if before != nil && restore.NeedsRead(before) {
			recordAnswer(before, m.Reader)
			continue
		}
		if before != nil && (!stopped || ptr.Deref(before.Stopped, false)) {
			continue
		}
		if stopped && e.view.CanReuseSurvey(m.Name) {
			before.Stopped = new(true)
			continue
		}
		data, known := e.dataOf(m)
		data.Stopped, data.Served, alarms[m.Name] = onlyTrue(stopped), onlyTrue(e.view.Live[m.Name].Serves), known
		if before == nil {
			r.Data = append(r.Data, data)
		} else {
			// The PVC of a running member has been deleted meanwhile. The volume is retained, and may have writes that nobody has compared.
			if before.State == v1alpha1.RestoreDataInUse && before.Volume != data.Volume && before.Revision != 1 {
				data = v1alpha1.RestoreData{Member: m.Name, State: v1alpha1.RestoreDataUnknown, Volume: before.Volume, Stopped: new(true)}
				data.Message = "volume " + before.Volume + " has lost its PVC since the member was running"
			}
			data.FencedAddress, data.Served = before.FencedAddress, before.Served
			*before = data
		}
	}
	if stopped {
		e.recordEmptyVolumes()
	}
	history.MarkAlarms(r.Data, alarms)
	history.MarkSuperseded(r.Data, e.view.Request.Member)
}

// recordLastRevisions updates the survey of the serving members just before they stop. A return does not read their volumes again, and the
// stated loss and the records of the archives come from this survey.
func (e *restoreEngine) recordLastRevisions() {
	for name, live := range e.view.Live {
		d := restore.DataOf(e.restoreStatus().Data, name)
		wasRunning := d != nil && d.State == v1alpha1.RestoreDataInUse
		if wasRunning && live.Serves && live.ClusterID == string(d.ClusterID) && live.AppliedIndex >= d.Index {
			d.Revision, d.Index, d.Unapplied, d.Served = live.Revision, live.AppliedIndex, 0, new(true)
		}
	}
}

// askAboutEnds records the question on the source's data, which is then read again.
func (e *restoreEngine) askAboutEnds(ctx context.Context, step step.Step) error {
	e.recordQuestion()
	return e.saveStep(ctx, step)
}

func (e *restoreEngine) recordQuestion() {
	chosen, status := choice.Choose(&e.view), e.restoreStatus()
	question := chosen.Question()
	question.Pending = new(true)
	if chosen.Source.Record == nil {
		restore.DataOf(status.Data, chosen.Source.Member).Ends = question
		return
	}
	a := restore.ArchiveNamed(status.Archives, chosen.Source.Record.Name)
	a.Pending, a.Data.Ends = new(true), question
}

// recordAnswer records what a pod has found at the ends of other copies. Without a report, the answer stays empty, and proves nothing.
func recordAnswer(d *v1alpha1.RestoreData, reader restore.Worker) {
	found, _ := reader.Found()
	d.Ends.Pending, d.Ends.Entries, d.Ends.Checkpoints = nil, truncate(found.EndEntries, 1024), truncate(found.EndCheckpoints, 512)
}

// checkEmptyVolumes starts the pods that read the old volumes. A failure only means that the volumes are kept, so it must not hold up the restore.
func (e *restoreEngine) checkEmptyVolumes(ctx context.Context, step step.Step) error {
	if err := e.restorer.SurveyData(ctx, e.c, e.t, strings.Split(step.Argument, ",")); err != nil {
		e.event(e.t, true, string(step.Name), fmt.Sprintf("could not %s, so prune will keep those volumes: %v", step.Message, err))
	}
	return nil
}

// recordEmptyVolumes records whose volumes the pods have found empty. Call it only while all members are stopped.
func (e *restoreEngine) recordEmptyVolumes() {
	// If the members had to be stopped again after the check began, they may have written data that the pods did not see.
	steps := e.t.Status.Steps
	isStep := func(name step.Name) func(v1alpha1.TaskStep) bool {
		return func(s v1alpha1.TaskStep) bool { return s.Name == string(name) }
	}
	if i := slices.IndexFunc(steps, isStep(restore.CheckEmptyVolumes)); i >= 0 && slices.ContainsFunc(steps[i:], isStep(restore.StopMembers)) {
		return
	}
	for _, m := range e.view.Members {
		if d := restore.DataOf(e.restoreStatus().Data, m.Name); d != nil && m.IsFoundBlank() {
			d.Empty = new(true)
		}
	}
}

// onlyTrue returns the value for an optional field. It returns nil for false, so that the field is omitted.
func onlyTrue(b bool) *bool {
	if !b {
		return nil
	}
	return &b
}

// dataOf returns the description of a member's data, and the alarms that the member knows about.
func (e *restoreEngine) dataOf(m restore.Member) (v1alpha1.RestoreData, []model.Alarm) {
	data := v1alpha1.RestoreData{Member: m.Name, State: v1alpha1.RestoreDataUnknown}
	if len(m.Claims) > 0 {
		data.Volume, data.DataSince = m.Claims[0].Volume, restore.OptionalTime(m.Claims[0].DataSince)
	}
	if c := e.c.Member(m.Name); e.view.StoppedReplicas == 0 && e.view.Live[m.Name].Answers && c != nil {
		data.State, data.Message = v1alpha1.RestoreDataInUse, "the member is running without a quorum"
		if c.Live.Value.Serves {
			data.Message = "the member is serving"
		}
		data.ClusterID, data.MemberID = v1alpha1.EtcdID(c.ClusterID.Value), v1alpha1.EtcdID(c.ID.Value)
		data.Node, data.DBSize = m.Pod.Node, resource.NewQuantity(c.DBSize.Value, resource.BinarySI)
		data.Term, data.Index, data.Revision = c.RaftTerm.Value, c.RaftIndex.Value, c.Revision.Value
		if found, err := m.Reader.Found(); err == nil {
			data.Index = max(data.Index, int64(found.Index))
			addFiles(&data, &found)
		}
		data.Unapplied, data.Learner = max(0, data.Index-c.RaftAppliedIndex.Or(data.Index)), onlyTrue(c.Live.Value.Learner)
		for _, listed := range c.Live.Value.List {
			if !listed.Learner && listed.Name != "" { // A member without a name has never started.
				data.Voters = append(data.Voters, v1alpha1.RestoreVoter{Name: listed.Name, ID: v1alpha1.EtcdID(listed.ID), PeerURLs: listed.PeerURLs})
			}
		}
		return data, c.Live.Value.Alarms
	}
	if len(m.Claims) > 0 && !m.HasVolume() {
		data.State, data.Message = v1alpha1.RestoreDataLost, fmt.Sprintf("PVC %s has no volume", m.Claims[0].Name)
		return data, nil
	}
	data, found := readReport(data, m.Reader, m.Unreadable)
	e.recordVersion(found.Version)
	return data, found.Alarms
}

// readReport adds the report of a worker to data. Without a report, the result only says why. unreadable is a cause that is already known, or empty.
func readReport(data v1alpha1.RestoreData, reader restore.Worker, unreadable string) (v1alpha1.RestoreData, restore.Found) {
	if !reader.Done {
		data.Message = truncate(cmp.Or(unreadable, "the volume could not be read in time: "+reader.Message), 1024)
		return data, restore.Found{}
	}
	found, err := reader.Found()
	if err != nil {
		data.Message = truncate(fmt.Sprintf("the pod that read the volume returned an invalid result: %v", err), 1024)
		return data, restore.Found{}
	}
	data.Node = reader.Node
	return foundData(data, &found), found
}

// foundData copies the findings of a helper pod into data.
func foundData(data v1alpha1.RestoreData, f *restore.Found) v1alpha1.RestoreData {
	switch {
	case f.Sound:
		data.State = v1alpha1.RestoreDataSound
	case f.InUse:
		data.State, data.Message = v1alpha1.RestoreDataInUse, "etcd is starting on this data, without a quorum"
	case f.Empty:
		data.State, data.Message = v1alpha1.RestoreDataLost, "the volume is empty"
	case f.Corrupt != "":
		data.State, data.Message = v1alpha1.RestoreDataCorrupt, truncate(f.Corrupt, 1024)
	default:
		data.Message = truncate(f.Err, 1024)
	}
	data.ClusterID, data.Term, data.Index, data.Revision = v1alpha1.EtcdID(f.ClusterID), int64(f.Term), int64(f.Index), f.Revision
	data.MemberID, data.Unapplied, data.Recovery = v1alpha1.EtcdID(f.MemberID), f.Unapplied, f.Recovery
	data.Inconsistent, data.WithoutLog, data.Hashes = onlyTrue(f.Inconsistent), onlyTrue(f.WithoutLog), f.Hashes
	data.Checkpoints, data.CompactRevision = truncate(f.Checkpoints, 512), f.Compacted
	addFiles(&data, f)
	if f.Size > 0 {
		data.DBSize = resource.NewQuantity(f.Size, resource.BinarySI)
	}
	if f.Needed > 0 {
		data.NeededSize = resource.NewQuantity(f.Needed, resource.BinarySI)
	}
	if !f.Written.IsZero() {
		data.WrittenAt = &metav1.Time{Time: f.Written}
	}
	data.Removed, data.Learner, data.V2Keys = onlyTrue(f.Removed), onlyTrue(f.Learner), onlyTrue(f.V2Keys)
	for _, v := range f.Voters {
		if v.Name == "" {
			continue // The member has never started.
		}
		data.Voters = append(data.Voters, v1alpha1.RestoreVoter{Name: v.Name, ID: v1alpha1.EtcdID(v.ID), PeerURLs: v.PeerURLs})
	}
	return data
}

// addFiles copies the findings that a helper pod also has while etcd is running.
func addFiles(data *v1alpha1.RestoreData, f *restore.Found) {
	data.DataPath, data.WALPath, data.KnownIDs = f.Layout.Data, f.Layout.WAL, knownIDs(f)
	data.IDFile, data.OtherFiles = f.Layout.IDFile, truncate(f.OtherFiles, 256)
	data.Entries, data.Terms, data.LogStart, data.LastCommitted = truncate(f.Entries, 1024), f.Terms, int64(f.LogStart), int64(f.LastCommitted)
	data.Origin, data.BeganAt, data.Auth = truncate(f.Origin, 16), restore.OptionalTime(f.Began), truncate(f.Auth, 16)
	data.AuthEnabled = onlyTrue(f.AuthEnabled)
}

func knownIDs(f *restore.Found) (ids []v1alpha1.EtcdID) {
	for _, id := range f.IDs[:min(len(f.IDs), restore.MaxKnownIDs)] {
		ids = append(ids, v1alpha1.EtcdID(id))
	}
	return ids
}

// recordVersion records the newest minor version that was found. Data with an older version is from before an upgrade.
func (e *restoreEngine) recordVersion(version string) {
	r := e.restoreStatus()
	if minor := restore.Minor(version); semver.Compare("v"+minor, "v"+r.Version) > 0 {
		r.Version = minor
	}
}

// prepareSurvey starts the Standby workers. They only save time, so a failure must not hold up the restore.
func (e *restoreEngine) prepareSurvey(ctx context.Context, step step.Step) error {
	_ = e.restorer.PrepareSurvey(ctx, e.c, e.t, strings.Split(step.Argument, ",")) // The second survey creates the missing pods.
	return nil
}

// releaseOldVolumes deletes the workers that keep old volumes mounted before the stop.
func (e *restoreEngine) releaseOldVolumes(ctx context.Context, _ step.Step) error {
	if e.view.HasStandby() {
		if err := e.restorer.RemoveReaders(ctx, e.c, e.t); err != nil {
			return err
		}
	}
	return e.removeMakers(ctx, func(w restore.Worker) bool { return w.OldVolumesOf != "" })
}
