package executor

import (
	"cmp"
	"context"
	"path"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapshotreport"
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
		r.Backup = path.Join("pvc", v.Request.ClaimName, made.File)
	default:
		r.Backup = truncate(cmp.Or(v.SnapshotLocation, "file"), 2048)
	}
	if name, ok := snapshotreport.ParseName(path.Base(r.Backup)); ok {
		r.TakenAt = restore.OptionalTime(name.Time)
	}
	if r.TakenAt != nil {
		r.AgeSeconds = since(r.TakenAt.Time)
	}
	e.restoreStatus().Rehearsal = r
	return e.saveStep(ctx, s)
}
