package decide

import (
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restorecheck"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// The sidecar's Leases only announce that snapshots were taken. A test restore shows whether the snapshots are usable, and which revision they
// reach.

// backupReadTimeout is how long reading a backup may take. After that time, the state of the backup is recorded as unknown.
const backupReadTimeout = time.Hour

// readBackup restores the latest backup to a temporary volume, and records the backup's state. The backup is read only once.
func readBackup(v *restore.View) *decision.Decision {
	if d := restorecheck.BeforeReadingBackup.Check(v); d != nil {
		return d
	}
	switch r := v.BackupReader; {
	case v.Backup != nil && r.Exists:
		// The temporary volume stays, because the sender's worker mounts that volume if the backup becomes the source.
		return restore.Act(restore.RemoveWorkers, "", "", "delete the pod that has read the backup")
	case v.Backup != nil:
		return restorecheck.AfterReadingBackup.Check(v)
	case !r.Exists:
		return restore.Act(restore.ReadBackup, "", "", "restore the latest backup to a temporary volume as a test")
	case r.Done || v.Now.Sub(r.Created) > backupReadTimeout:
		return restore.Act(restore.RecordBackup, "", "", "record the state of the backup")
	default:
		return restore.Wait(safety.RuleNone, v1alpha1.TaskReasonSurveying, "%s", strings.TrimSuffix("restoring the latest backup to a temporary volume: "+r.Message, ": "))
	}
}
