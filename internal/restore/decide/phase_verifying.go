package decide

import (
	"cmp"
	"fmt"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/estimate"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/newcluster"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/statement"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// decideVerifying waits for the restored members, and checks their cluster ID, revision, hashes, alarms and a write. Only the members' responses
// prove that the restore has succeeded.
func decideVerifying(v *restore.View) *decision.Decision {
	if v.Set.Gated { // Step StartMembers is recorded, but has not taken effect.
		return decidePlacing(v)
	}
	if v.WantsNoMembers() {
		done := decision.Succeed("the members have the restored data, and " + statement.DescribeLoss(v.Statement))
		done.Message += done.Marks.Instruction(". The cluster is scaled to zero, so the result was not verified. When the cluster runs again, "+
			"check the data with "+advice.Plugin("doctor").For(v.Cluster).With("--hash").Quoted()) +
			done.Marks.Repeat(". The old volumes are kept") + done.Marks.Instruction(statement.AdviseInitialState(v))
		return cmp.Or(releaseCluster(v), done)
	}
	// Check each member as soon as the member responds, because clients could write to a member with the wrong data while the task waits for the
	// others.
	if d := cmp.Or(verifyClusterAndRevision(v), awaitLogin(v), awaitMembers(v)); d != nil {
		return d
	}
	for _, m := range v.Members {
		if l := v.Live[m.Name]; !l.Answers {
			return restore.Wait(safety.RuleVerifyFromOutside, v1alpha1.TaskReasonNotObserved,
				"%s serves, but does not report its cluster and revision: %s. The task queries the member again automatically", m.Name, l.Why)
		}
	}
	switch alarms := findAlarms(v); {
	case !v.Compared:
		return restore.Act(step.CompareHashes, "", "", "count the members' keys, and compare their data hashes at one revision")
	case v.Unequal != "":
		return restore.Refuse(safety.RuleVerifyFromOutside, v1alpha1.TaskReasonDataDiffers,
			"%s. The restored members are running, but their data may be wrong. Stop the clients, and do not delete any volume. "+
				"To restore again, %s, and specify a snapshot or an old volume with --from. To list the old volumes, run %s",
			v.Unequal, statement.AdviseManualStop(v), advice.Plugin("archive list").In(v.Cluster.Namespace).Quoted())
	// An alarm from the source survives the restore and blocks writes. Report the alarm before the test write fails.
	case alarms != "":
		return restore.Refuse(safety.RuleVerifyFromOutside, v1alpha1.TaskReasonAlarm,
			"the data is restored%s", statement.DescribeAlarms(v.Cluster, &v1alpha1.RestoreMade{Alarms: []string{alarms}}))
	case !v.Written:
		return restore.Act(step.ProbeWrites, "", "", "write and delete a test key through each member")
	}
	return cmp.Or(releaseCluster(v), reportSuccess(v))
}

// verifyClusterAndRevision fails the task if a member does not run with the new data. If the task has no record of the new data, only the raised
// revision can be checked.
func verifyClusterAndRevision(v *restore.View) *decision.Decision {
	remedy := func(served int64) string {
		var missing int64
		if v.Statement != nil {
			missing = v.Statement.Revision - served
		}
		return "The member does not use the restored data. " +
			statement.AdviseAfterLoss(v, missing, "Check the start script, the init containers, and etcd's data directory and volume mount")
	}
	made := cmp.Or(v.Made, &v1alpha1.RestoreMade{Revision: restore.Bump})
	for _, m := range v.Members {
		switch l := v.Live[m.Name]; {
		case !l.Answers:
		case made.ClusterID != "" && l.ClusterID != string(made.ClusterID):
			return restore.Refuse(safety.RuleVerifyFromOutside, v1alpha1.TaskReasonNotRestored,
				"%s is a member of cluster %s instead of the restored cluster %s. %s", m.Name, l.ClusterID, made.ClusterID, remedy(l.Revision))
		case l.Revision < made.Revision:
			return restore.Refuse(safety.RuleVerifyFromOutside, v1alpha1.TaskReasonNotRestored,
				"%s has revision %d, but the restored data has at least revision %d. %s", m.Name, l.Revision, made.Revision, remedy(l.Revision))
		}
	}
	return nil
}

// findAlarms returns the alarms of the first member that reports any, or an empty string.
func findAlarms(v *restore.View) string {
	for _, m := range v.Members {
		if alarms := v.Live[m.Name].Alarms; alarms != "" {
			return alarms
		}
	}
	return ""
}

// firstBackupTimeout is how long the task waits for the restored cluster's first backup, and for etcd-druid's status. The timeout is extended for a
// large database.
const firstBackupTimeout = 3 * time.Minute

// reportSuccess waits a limited time for etcd-druid's first backup and status, and for a ready pod. The sidecar takes a full snapshot
// automatically, because the revisions after its last snapshot are compacted. Until then, the store contains only the old cluster.
func reportSuccess(v *restore.View) *decision.Decision {
	backup, mayWait := "", v.Desired != v1alpha1.DesiredAborted && v.Now.Sub(v.LastStep) < estimate.Timeout(firstBackupTimeout, v.LargestDB)
	switch {
	case !v.Druid || !v.Store:
	case v.BackedUp:
		backup = ", and has a new full backup"
	case mayWait:
		return restore.Wait(safety.RuleNone, v1alpha1.TaskReasonStarting, "the cluster serves; waiting for the first full snapshot of its backup sidecar")
	default:
		backup = fmt.Sprintf(", but has no backup yet: run '%s'", advice.Plugin("snapshot").For(v.Cluster).With("--to backup"))
	}
	// Otherwise, a status command right after the restore would still show the old cluster.
	if v.StatusLags && mayWait {
		return restore.Wait(safety.RuleNone, v1alpha1.TaskReasonStarting, "the cluster serves; waiting until etcd-druid's Leases and conditions show the new members")
	}
	done := decision.Succeed("the cluster is restored" + backup)
	marks := &done.Marks
	if v.StatusLags {
		done.Message += marks.Instruction(". The status of the Etcd resource does not show the new members yet. See " +
			advice.Plugin("doctor").For(v.Cluster).With("--live").Quoted())
	}
	if !v.IsCopy() {
		done.Message += marks.Repeat("; "+statement.DescribeLoss(v.Statement)) +
			marks.Instruction(". Restart all clients, because their watches, leases and login tokens belong to the old cluster")
	}
	if newcluster.IsSmaller(v, v.Statement) {
		done.Message += marks.Instruction(fmt.Sprintf(". Put replicas: %d into your manifest, since scaling up can start a second cluster", v.Statement.Voters))
	} else if v.ScaledToZero && !v.Druid {
		done.Message += marks.Instruction(fmt.Sprintf(". Put replicas: %d into your manifest, since applying replicas: 0 would stop all members", len(v.Members)))
	}
	if len(v.OldVolumes) > 0 {
		done.Message += marks.Repeat(". The old volumes are kept")
	}
	done.Message += marks.Instruction(statement.AdviseInitialState(v))
	return requireReadyPod(v, done)
}

// ExplainUnverifiable says why the started members cannot be queried to verify the result. For an aborted task, a member that does not serve is also
// a reason. It returns an empty string if the members can be queried, or may still be starting.
// The executor uses the result to end a task that would otherwise wait forever.
func ExplainUnverifiable(v *restore.View) string {
	if !v.Started || v.Set.Gated || v.WantsNoMembers() {
		return ""
	}
	if d := awaitLogin(v); d != nil {
		return d.Message
	}
	for _, m := range v.Members {
		l := v.Live[m.Name]
		// A failed query is expected while a pod starts. If the pod is ready or the member serves, the problem is the controller's access.
		outOfReach := (l.NotAsked && l.Ready) || (l.Serves && !l.Answers)
		if l.Denied || outOfReach {
			return m.Name + " is running, but the controller cannot query the member: " + l.Why
		}
	}
	if d := awaitServing(v); d != nil && v.Desired == v1alpha1.DesiredAborted {
		return "the task was aborted, and " + d.Message
	}
	return ""
}
