package memberhealth

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// etcd-druid's Leases, a member's published status and a CronJob can each record snapshots. The report shows the newest snapshot of any
// source, because its age tells the user how much a restore would lose.

// SetBackupTimes records for each member the time of the newest snapshot from which the member can be restored.
func (ev *Evaluator) SetBackupTimes() {
	b, known := ev.Cluster.Backups.Get()
	leasesRead := known && b.Full.Unreadable == "" && b.Delta.Unreadable == ""
	noBackups := ev.Cluster.Etcd.Known() && !known
	for i := range ev.state.Members {
		m := &ev.state.Members[i]
		// A known zero time means "no snapshot". Do not claim that if a Lease could not be read.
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
