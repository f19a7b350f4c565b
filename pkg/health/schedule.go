package health

import (
	"fmt"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// schedule reports scheduled snapshots that are not saved.
func (j *backupJudge) schedule() {
	s, known := j.report.Schedule.Get()
	if !known || j.FreshnessUnknown {
		return
	}
	last := "it has never saved one"
	if !s.Last.IsZero() {
		last = "the last one was " + age(j.Now, s.Last) + " ago"
	}
	if s.Suspended {
		j.find(BackupStale, Warning, "", fmt.Sprintf("CronJob %s is suspended and saves no snapshots: %s", s.CronJob, last),
			advice.Do("", j.kubectl("patch cronjob", s.CronJob, "-p", `{"spec":{"suspend":false}}`)))
		return
	}
	if s.Due.IsZero() || j.Now.Sub(s.Due) <= max(backupStart, time.Duration(float64(s.Interval)*backupLate)) {
		return
	}
	see := advice.Do("read the log of its pods", j.kubectl("logs -l", v1alpha1.LabelComponent+"="+v1alpha1.ComponentSnapshot, "--prefix"))
	if savedAt(s) == "" {
		see = advice.Do("find its last pod, and read its log", j.kubectl("get jobs,pods").Pipe(advice.Program("grep", s.CronJob)))
	}
	if s.Last.IsZero() {
		j.find(BackupMissing, Warning, "", fmt.Sprintf("there is no snapshot: CronJob %s has saved none in %s", s.CronJob, age(j.Now, s.Created)), see)
		return
	}
	j.find(BackupStale, Warning, "", fmt.Sprintf("last snapshot %s ago, expected every %s (%s)", age(j.Now, s.Last), duration(s.Interval), s.Cron), see)
}

// savedAt is the argument of --from for a schedule's snapshots. Empty: other software saves them.
func savedAt(s model.SnapshotSchedule) string {
	if s.Claim != "" {
		return "pvc/" + s.Claim
	}
	return s.Bucket
}
