package members

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// SetBackupTimes records for each member the time of the newest snapshot from which the member can be restored.
func (ev *Evaluator) SetBackupTimes() {
	b, known := ev.Cluster.Backups.Get()
	leasesRead := known && b.Full.Unreadable == "" && b.Delta.Unreadable == ""
	noBackups := ev.Cluster.Etcd.Known() && !known
	for i := range ev.state.Members {
		m := &ev.state.Members[i]
		if leasesRead || noBackups {
			m.Backup = model.Known(time.Time{}, model.SourceSnapshotLease, time.Time{})
		}
		for _, f := range []model.Fact[time.Time]{
			{Value: b.Full.Time, Source: model.SourceSnapshotLease}, {Value: b.Delta.Time, Source: model.SourceSnapshotLease}, m.LastFull, m.LastDelta,
			{Value: ev.Cluster.Schedule.Value.Last, Source: ev.Cluster.Schedule.Source},
		} {
			if f.Value.After(m.Backup.Value) {
				m.Backup = f
			}
		}
	}
}
