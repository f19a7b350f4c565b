package executor

import (
	"cmp"
	"context"
	"path"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapshots"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// recordRehearsal records what the sender's Maker has restored, and how long that took.
func (e *restoreEngine) recordRehearsal(ctx context.Context, s step.Step) error {
	v, since := &e.view, func(t time.Time) *int64 { return new(int64(e.now().Sub(t).Seconds())) }
	made := datasource.Sender(v).Maker.Made
	r := &v1alpha1.RestoreRehearsal{Revision: made.From.Revision, Keys: &made.Keys, Alarms: v.ReportedData().Alarms, DurationSeconds: since(e.t.Status.StartedAt.Time)}
	switch v.Request.Source {
	case v1alpha1.RestoreFromBackup:
		r.Backup, r.TakenAt = "backup", v.Backup.TakenAt
	case v1alpha1.RestoreFromClaim:
		r.Backup, r.TakenAt = path.Join("pvc", v.Request.ClaimName, made.File), restore.OptionalTime(snapshots.TimeOf(made.File))
	default:
		r.Backup, r.TakenAt = truncate(cmp.Or(v.SnapshotLocation, "file"), 2048), restore.OptionalTime(snapshots.TimeOf(v.SnapshotLocation))
	}
	if r.TakenAt != nil {
		r.AgeSeconds = since(r.TakenAt.Time)
	}
	e.restoreStatus().Rehearsal = r
	return e.saveStep(ctx, s)
}
