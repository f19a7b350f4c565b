package health

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestSchedule(t *testing.T) {
	for name, tc := range map[string]struct {
		change  func(*model.SnapshotSchedule)
		code    finding.Code
		message string
	}{
		"in time":   {func(*model.SnapshotSchedule) {}, "", ""},
		"running":   {func(s *model.SnapshotSchedule) { s.Due = now.Add(-30 * time.Minute) }, "", ""},
		"late":      {func(s *model.SnapshotSchedule) { s.Due = now.Add(-40 * time.Minute) }, finding.BackupStale, "last snapshot 5h ago, expected every 6h (0 */6 * * *)"},
		"suspended": {func(s *model.SnapshotSchedule) { s.Suspended = true }, finding.BackupStale, "CronJob main-snapshots is suspended and saves no snapshots: the last snapshot was saved 5h ago"},
		"never": {func(s *model.SnapshotSchedule) { s.Last, s.Due = time.Time{}, now.Add(-time.Hour) }, finding.BackupMissing,
			"there is no snapshot: CronJob main-snapshots has saved none in 7h"},
		"not yet":  {func(s *model.SnapshotSchedule) { s.Last, s.Due = time.Time{}, now.Add(time.Hour) }, "", ""},
		"no times": {func(s *model.SnapshotSchedule) { s.Due, s.Interval = time.Time{}, 0 }, "", ""},
	} {
		t.Run(name, func(t *testing.T) {
			s := model.SnapshotSchedule{
				CronJob: "main-snapshots", Claim: "backups", Cron: "0 */6 * * *", Interval: 6 * time.Hour,
				Created: now.Add(-7 * time.Hour), Last: now.Add(-5 * time.Hour), Due: now.Add(time.Hour),
			}
			tc.change(&s)
			c := druid(1, plain(""))
			c.Schedule = model.Known(s, model.SourceWorkload, now)
			report := Judge(c, Options{Now: now})
			var code finding.Code
			for _, f := range report.Findings {
				if f.Code == finding.BackupStale || f.Code == finding.BackupMissing {
					code = f.Code
					namesEvents := strings.Contains(f.Advice, "reason=FailedCreate")
					if f.Message != tc.message || !strings.Contains(f.Advice, "-n ns") || namesEvents == s.Suspended {
						t.Errorf("%q, next: %q", f.Message, f.Advice)
					}
				}
			}
			if code != tc.code {
				t.Errorf("finding %q, want %q", code, tc.code)
			}
			if got := report.Members[0].Backup.Value; !got.Equal(s.Last) {
				t.Errorf("the member's backup is of %s, want %s", got, s.Last)
			}
		})
	}
}
