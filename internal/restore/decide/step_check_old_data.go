package decide

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/loss"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restart"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/statement"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A task starts members with their old data instead of a restore, and after a restore that has failed or was aborted. A start script can replace that
// data, so these paths check what the members serve.

// refuseIfDataLost fails the task if the started members lack data. It returns nil if no loss is evident.
func refuseIfDataLost(v *restore.View) *decision.Decision {
	lost := restart.FindLoss(v)
	if lost == nil {
		return nil
	}
	if v.MutualCheck != nil && v.Unequal != "" {
		return restore.Refuse(safety.RuleVerifyFromOutside, v1alpha1.TaskReasonDataDiffers,
			"the members have started with different data: %s. Stop the clients, and do not replace any member. To choose the data to keep, %s, and run %s",
			v.Unequal, statement.AdviseManualStop(v), advice.Plugin("restore").For(v.Cluster).Quoted())
	}
	return restore.Refuse(safety.RuleSameCluster, v1alpha1.TaskReasonDataNotKept, "the members have lost data when they started: %s. %s",
		lost.Evidence, statement.AdviseAfterLoss(v, lost.Writes, "Check the start script and the init containers"))
}

// compareWithSurvey returns the step that compares the keys of a serving member. It returns nil if that is done, or is impossible.
func compareWithSurvey(v *restore.View) *decision.Decision {
	member, hash := restart.FindHash(v)
	if member == "" || v.Compared || v.NotCompared != "" {
		return nil
	}
	return restore.Act(restore.CompareWithSurvey, member, "", "check that %s still has the keys of revision %d", member, hash.Revision)
}

// compareMembers requires that the started members have equal data. It returns nil if they do. If the members cannot be compared, only a survey
// that has compared the data of all voters lets the task succeed.
func compareMembers(v *restore.View) *decision.Decision {
	switch {
	case len(v.Members) == 1:
	case v.MutualCheck == nil:
		return restore.Act(restore.CompareMembers, "", "", "compare the members' data hashes at one revision")
	case v.MutualCheck.Skipped != "" && loss.ListUncompared(v.Data, datasource.MemberData(v)) != nil:
		return restore.Refuse(safety.RuleVerifyFromOutside, v1alpha1.TaskReasonNotVerified,
			"the members serve, but may have different data, which could not be compared: %s. To compare the data, run %s",
			v.MutualCheck.Skipped, advice.Plugin("doctor").For(v.Cluster).With("--hash").Quoted())
	}
	return nil
}

// isStartUnchecked reports whether a script has started the members, and none of the members with data serves.
func isStartUnchecked(v *restore.View) bool {
	data := restart.ListStartedData(v)
	serves := slices.ContainsFunc(data, func(d *v1alpha1.RestoreData) bool { return v.Live[d.Member].Serves })
	startedOnOldData := v.Started && !v.VolumesRecorded && v.Set.Replicas > 0
	return startedOnOldData && v.Set.Scripted && len(data) > 0 && !serves
}

// checkOldDataAfterAbort checks the members that an aborted or failing task has started. Those members usually have no quorum, and never serve. The
// task therefore waits only briefly, and only if a script could have given them a quorum with other data.
func checkOldDataAfterAbort(v *restore.View) *decision.Decision {
	if !v.Started || v.VolumesRecorded {
		return nil
	}
	if d := refuseIfDataLost(v); d != nil {
		return d
	}
	if isStartUnchecked(v) && v.Now.Sub(v.StartedAt) < restore.TransientErrorTimeout {
		return restore.Wait(safety.RuleSameCluster, v1alpha1.TaskReasonStarting, "waiting briefly to see whether the start script keeps the members' data")
	}
	return compareWithSurvey(v)
}

// describeUncheckedStart returns the end of a task's last message if the task could not check what the members serve.
func describeUncheckedStart(v *restore.View) string {
	switch {
	case v.VolumesRecorded:
	case v.NotCompared != "":
		return ". The revisions are as expected, but " + v.NotCompared
	case isStartUnchecked(v):
		return ". No member with data serves, so it is unknown whether the start script has kept the data"
	}
	return ""
}

// HasLostData reports whether the started members lack the old data, or else the restored data. The decision then needs View.Copies.
func HasLostData(v *restore.View) bool {
	return restart.FindLoss(v) != nil || (v.Phase() == restore.Verifying && verifyClusterAndRevision(v) != nil)
}

// MustStayVisible reports whether a task that ends with a reason leaves the members stopped, or leaves them with wrong data. doctor then repeats the
// warning (safety.RuleEveryTaskEnds).
func MustStayVisible(v *restore.View, reason string) bool {
	hasWrongData := reason == v1alpha1.TaskReasonDataNotKept || reason == v1alpha1.TaskReasonNotRestored
	hasWrongData = hasWrongData || (reason == v1alpha1.TaskReasonDataDiffers && restart.FindLoss(v) != nil)
	return hasWrongData || v.Set.Gated || restart.ExplainStayingStopped(v) != ""
}
