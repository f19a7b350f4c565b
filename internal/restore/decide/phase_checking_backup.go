package decide

import (
	"cmp"
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restorecheck"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/statement"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Only a restore proves that a backup is usable. This phase lets a user try a backup before a disaster happens.

// decideCheckingBackup restores a backup to a temporary volume, and reports the result. The members are not touched, so the cluster may be
// serving.
func decideCheckingBackup(v *restore.View) *decision.Decision {
	if v.Desired == v1alpha1.DesiredAborted {
		return decideAborting(v)
	}
	if d := cmp.Or(verifyStore(v), handlingLosses(rehearse)(v)); d != nil {
		return d
	}
	if d := checkVerdict(v); d != nil {
		return d
	}
	if v.Left {
		return cleanUp()
	}
	result := &decision.Decision{Kind: decision.KindDone, Reason: v1alpha1.TaskReasonSucceeded}
	if r := v.Rehearsal; r != nil {
		result.Message = fmt.Sprintf("%s was restored in %ds, and etcd has started with revision %d and %s",
			r.Backup, *r.DurationSeconds, r.Revision, plural.Of(int(*r.Keys), "key"))
	} else {
		result.Message = "the backup can be restored: " + statement.DescribeBackup(v)
	}
	return result
}

// checkVerdict fails the verification of a backup that can be restored, but is late or in doubt.
func checkVerdict(v *restore.View) *decision.Decision {
	fault := ""
	if v.Snapshot != nil {
		fault = v.Snapshot.Fault
	} else if v.Backup != nil && v.Backup.Late != "" {
		fault = v.Backup.Late + ". To find the cause, run " + advice.Plugin("doctor").For(v.Cluster).Quoted()
	}
	if fault == "" {
		return nil
	}
	return restore.Refuse(safety.RuleNone, v1alpha1.TaskReasonBackupInDoubt, "the backup can be restored. However, %s", fault)
}

// verifyStore reads etcd-druid's backup, if that is the source. It returns nil when the backup is known to be complete.
func verifyStore(v *restore.View) *decision.Decision {
	if v.Request.Source != v1alpha1.RestoreFromBackup {
		return nil
	}
	if d := cmp.Or(restorecheck.WhileCheckingBackup.Check(v), readBackup(v)); d != nil || v.Backup.Message == "" {
		return d
	}
	// The restored data is intact at this point, but ends before the revision that the sidecar has announced.
	return restore.Refuse(safety.RuleNoAutomaticRepair, v1alpha1.TaskReasonBackupUnusable,
		"the backup can be restored up to revision %d, but %s. %s", v.Backup.Revision, v.Backup.Message, statement.AdviseOnUnusableBackup(v))
}

// rehearse lets the sender's Maker build the data as in a restore, and start etcd on that data. The decision is nil once the result is recorded.
func rehearse(v *restore.View) *decision.Decision {
	if !v.IsRehearsal() || v.Rehearsal != nil {
		return nil
	}
	if d := cmp.Or(restorecheck.WhileRehearsing.Check(v), requestReport(v)); d != nil {
		return d
	}
	w := datasource.Sender(v).Maker
	switch d := buildFromExternalSource(v); {
	case v.IsCommandGone && v.Request.Source == v1alpha1.RestoreFromFile && !hasBuiltData(w):
		return restore.Refuse(safety.RuleNoHopelessWait, v1alpha1.TaskReasonExpired,
			"the command that uploads the snapshot has stopped. Run the command again")
	case hasRefusedChoice(v):
		return restore.Refuse(safety.RuleNone, v1alpha1.TaskReasonBackupUnusable, "%s", v.Snapshot.Fault)
	case d != nil && d.Kind == decision.KindRefuse:
		return restore.Refuse(safety.RuleNoAutomaticRepair, v1alpha1.TaskReasonBackupUnusable, "the rehearsal of %s has failed: %s", datasource.Name(v), w.Message)
	case d != nil:
		return d
	case !w.Made.Rehearsed:
		return restore.Refuse(safety.RuleStopIfUnknown, v1alpha1.TaskReasonNotSupported, "the agent's image is too old for a rehearsal. "+
			"Specify the agent's image of the controller's release with %s", advice.Plugin("install --agent-image IMAGE").Quoted())
	}
	return restore.Act(restore.RecordRehearsal, "", "", "record the result of the rehearsal")
}
