package executor

import (
	"cmp"
	"context"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// recordRehearsal records what the sender's Maker has restored, and how long that took.
func (e *restoreEngine) recordRehearsal(ctx context.Context, s step.Step) error {
	v, since := &e.view, func(t time.Time) *int64 { return new(int64(e.now().Sub(t).Seconds())) }
	made := datasource.Sender(v).Maker.Made
	r := &v1alpha1.RestoreRehearsal{Revision: made.From.Revision, Keys: &made.Keys, Alarms: v.ReportedData().Alarms, DurationSeconds: since(e.t.Status.StartedAt.Time)}
	r.EtcdVersion, r.EmptyDir = truncate(made.EtcdVersion, 64), onlyTrue(datasource.Sender(v).Maker.HasEmptyDir)
	switch {
	case v.Request.Source == v1alpha1.RestoreFromBackup:
		r.Backup, r.TakenAt = "backup", v.Backup.TakenAt
	case v.Snapshot != nil && v.Snapshot.Location != "":
		r.Backup, r.TakenAt = v.Snapshot.Location, v.Snapshot.TakenAt
	default:
		r.Backup = truncate(cmp.Or(v.SnapshotLocation, datasource.RequestedFrom(v)), 2048)
	}
	if r.TakenAt != nil {
		r.AgeSeconds = since(r.TakenAt.Time)
	}
	e.restoreStatus().Rehearsal = r
	return e.saveStep(ctx, s)
}

// recordVerdict records whether the backup has passed, if the task only verifies a backup and has got that far.
func (e *restoreEngine) recordVerdict(last decision.Decision) {
	if !restore.IsTrue(e.view.Request.VerifyOnly) {
		return
	}
	switch last.Reason {
	case v1alpha1.TaskReasonSucceeded:
		e.restoreStatus().Verdict = v1alpha1.BackupPassed
	case v1alpha1.TaskReasonBackupUnusable, v1alpha1.TaskReasonBackupInDoubt:
		e.restoreStatus().Verdict = v1alpha1.BackupFailed
	}
}
