package executor

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestStoredBackup(t *testing.T) {
	began := time.Unix(1e9, 0)
	announced := func(revision int64, at time.Time) model.Backups {
		return model.Backups{Full: model.Snapshot{Revision: 10, Time: began.Add(-time.Hour)}, Delta: model.Snapshot{Revision: revision, Time: at}}
	}
	const sound = `{"sound":true,"revision":20,"keys":3,"size":4096}`
	for _, c := range []struct {
		name      string
		reader    restore.Worker
		announced model.Backups
		state     v1alpha1.RestoreDataState
		words     string
		taken     time.Time
	}{
		{"it is complete", restore.Worker{Done: true, Result: sound}, announced(20, began.Add(-time.Minute)), v1alpha1.RestoreDataSound, "", began.Add(-time.Minute)},
		{"nothing was written since the full snapshot", restore.Worker{Done: true, Result: sound}, announced(0, began), v1alpha1.RestoreDataSound, "", began},
		{"the last snapshot is missing", restore.Worker{Done: true, Result: sound}, announced(30, began.Add(-time.Minute)), v1alpha1.RestoreDataSound, "up to revision 30", time.Time{}},
		{"another snapshot was taken meanwhile", restore.Worker{Done: true, Result: sound}, announced(15, began), v1alpha1.RestoreDataSound, "", began},
		{"there are no Leases", restore.Worker{Done: true, Result: sound}, model.Backups{}, v1alpha1.RestoreDataSound, "", time.Time{}},
		{"the store is empty", restore.Worker{Done: true, Result: `{"empty":true}`}, model.Backups{}, v1alpha1.RestoreDataLost, "no full snapshot", time.Time{}},
		{"a page is damaged", restore.Worker{Done: true, Result: `{"corrupt":"page 7"}`}, model.Backups{}, v1alpha1.RestoreDataCorrupt, "page 7", time.Time{}},
		{"the sidecar has failed", restore.Worker{Done: true, Message: "a gap"}, model.Backups{}, v1alpha1.RestoreDataUnknown, "a gap", time.Time{}},
		{"a delta is missing", restore.Worker{Done: true, Message: "x : mismatched event revision while applying"}, model.Backups{},
			v1alpha1.RestoreDataCorrupt, "mismatched", time.Time{}},
		{"the result is cut off", restore.Worker{Done: true, Result: `{"sound`}, model.Backups{}, v1alpha1.RestoreDataUnknown, "returned an invalid result", time.Time{}},
		{"it takes too long", restore.Worker{}, model.Backups{}, v1alpha1.RestoreDataUnknown, "in time", time.Time{}},
	} {
		t.Run(c.name, func(t *testing.T) {
			c.reader.Announced = lastSnapshot(c.announced)
			b := storedBackup(c.reader)
			if b.State != c.state || !strings.Contains(b.Message, c.words) || c.words == "" && b.Message != "" {
				t.Errorf("%s: %s", b.State, b.Message)
			}
			if b.State == v1alpha1.RestoreDataSound && (b.Revision != 20 || b.Keys != 3 || b.DBSize.Value() != 4096) {
				t.Errorf("%+v", b)
			}
			if taken := b.TakenAt; c.taken.IsZero() != (taken == nil) || taken != nil && !taken.Time.Equal(c.taken) {
				t.Errorf("taken at %v, want %v", taken, c.taken)
			}
		})
	}
}
