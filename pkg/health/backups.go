package health

import (
	"fmt"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// backupJudge checks snapshots, and data that was restored from them.
type backupJudge struct {
	*recorder
	recovery *recovery
	ages     *claimAges
}

// Limits for snapshots.
const (
	// backupLate is the part of its interval by which a full snapshot may be late: a big one takes time.
	backupLate = 0.1
	// backupStart is how long a new cluster may be without a full snapshot.
	backupStart = 10 * time.Minute
)

// backups reports snapshots that are missing or late.
func (j *backupJudge) backups() {
	j.restorePoints()
	b, known := j.report.Backups.Get()
	if !known {
		return
	}
	unreadable := func(what string, s model.Snapshot) {
		if s.Unreadable != "" {
			j.find(BackupUnknown, Warning, "", fmt.Sprintf("the time of the last %s snapshot is unknown: %s", what, s.Unreadable), nil)
		}
	}
	unreadable("full", b.Full)
	unreadable("delta", b.Delta)
	if j.FreshnessUnknown {
		return
	}
	see := advice.Do("read the log of the leader's backup sidecar", j.logs(j.leaderPod(), "backup-restore"))
	if len(j.report.External) > 0 {
		see = advice.Do("read the log of the leader's backup sidecar, which is not in a pod of this cluster")
	}
	old := func(m MemberReport) bool { return !m.Created.IsZero() && j.Now.Sub(m.Created) > backupStart }
	// The Leases of an Etcd that was created again do not show the backups that its store has.
	isRecreated := j.anyMember(func(m model.Member) bool { return j.recovery.diagnoser.diagnose(m).name == causeRecreated })
	if b.Full.Time.IsZero() && b.Full.Unreadable == "" && !isRecreated && slices.ContainsFunc(j.report.Members, old) {
		j.find(BackupMissing, Warning, "", "there is no full snapshot", see)
	}
	if len(j.report.Members) > 0 && !slices.ContainsFunc(j.report.Members, func(m MemberReport) bool { return !j.newPod(m.Member) }) {
		taken := later(b.Full.Time, b.Delta.Time)
		if taken.Before(j.report.Members[0].PodState.Value.Created) {
			return // it has just woken up, and took no snapshots while it hibernated
		}
	}
	if limit := time.Duration(float64(b.FullInterval) * (1 + backupLate)); limit > 0 && !b.Full.Time.IsZero() && j.Now.Sub(b.Full.Time) > limit {
		j.find(BackupStale, Warning, "", fmt.Sprintf("last full snapshot %s ago, expected every %s (%s)", age(j.Now, b.Full.Time), duration(b.FullInterval), b.FullSchedule), see)
	}
	// druid's own limit is twice the period; the Lease is renewed even if nothing was written.
	if b.DeltaPeriod > 0 && !b.Delta.Time.IsZero() && j.Now.Sub(later(b.Delta.Time, b.Full.Time)) > 2*b.DeltaPeriod {
		j.find(BackupStale, Warning, "", fmt.Sprintf("last delta snapshot check %s ago, expected every %s", age(j.Now, b.Delta.Time), duration(b.DeltaPeriod)), see)
	}
}

// leaderPod is the pod of the leader, whose sidecar takes the snapshots. If the leader is unknown, it is that of member 0.
func (j *backupJudge) leaderPod() string {
	for _, m := range j.report.Members {
		if m.Name == j.report.Leader && m.Pod != "" {
			return m.Pod
		}
	}
	return model.PodName(j.report.Key.Name, 0)
}

// restorePoints sets when the newest snapshot was taken that each member can be restored from.
func (j *backupJudge) restorePoints() {
	b, known := j.report.Backups.Get()
	leasesRead := known && b.Full.Unreadable == "" && b.Delta.Unreadable == ""
	noBackups := j.report.Etcd.Known() && !known
	for i := range j.report.Members {
		m := &j.report.Members[i]
		if leasesRead || noBackups {
			m.Backup = model.Known(time.Time{}, model.SourceSnapshotLease, time.Time{})
		}
		for _, f := range []model.Fact[time.Time]{
			{Value: b.Full.Time, Source: model.SourceSnapshotLease}, {Value: b.Delta.Time, Source: model.SourceSnapshotLease}, m.LastFull, m.LastDelta,
			{Value: j.report.Schedule.Value.Last, Source: j.report.Schedule.Source},
		} {
			if f.Value.After(m.Backup.Value) {
				m.Backup = f
			}
		}
	}
}
