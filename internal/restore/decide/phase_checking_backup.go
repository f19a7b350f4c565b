package decide

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restorecheck"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/statement"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Only a restore proves that a backup is usable. This phase lets a user try etcd-druid's backup before a disaster happens.

// decideCheckingBackup restores the latest backup to a temporary volume, and reports the result. The members are not touched, so the cluster may be
// serving.
func decideCheckingBackup(v *restore.View) *decision.Decision {
	if v.Desired == v1alpha1.DesiredAborted {
		return decideAborting(v)
	}
	if d := restorecheck.WhileCheckingBackup.Check(v); d != nil {
		return d
	}
	if d := readBackup(v); d != nil {
		return d
	}
	switch {
	// The restored data is intact at this point. A message means that the data ends before the revision that the sidecar has announced.
	case v.Backup.Message != "":
		return restore.Refuse(safety.RuleNoAutomaticRepair, v1alpha1.TaskReasonBackupUnusable,
			"the backup can be restored up to revision %d, but %s. %s", v.Backup.Revision, v.Backup.Message, statement.AdviseOnUnusableBackup(v))
	case v.Left:
		return cleanUp()
	}
	return &decision.Decision{Kind: decision.KindDone, Reason: v1alpha1.TaskReasonSucceeded, Message: "the backup can be restored: " + statement.DescribeBackup(v)}
}
