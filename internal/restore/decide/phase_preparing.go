package decide

import (
	"cmp"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/newcluster"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restart"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restorecheck"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/statement"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Stopping the members can make an outage worse. This phase therefore tries everything that can be tried beforehand, so that a refusal leaves the
// cluster unchanged.

// decidePreparing decides while the members are unchanged. A refusal in this phase lists every precondition that is known to fail.
func decidePreparing(v *restore.View) *decision.Decision {
	if d := cmp.Or(releaseOldVolumes(v), requestReport(v)); d != nil {
		return d
	}
	next := prepareStop(v)
	return restorecheck.AddOtherRefusals(v, cmp.Or(restorecheck.CheckEffects(v, next.Step), next))
}

// prepareStop surveys the data, chooses the source, tries everything that the later phases need, and then stops the members.
func prepareStop(v *restore.View) *decision.Decision {
	if d := restorecheck.BeforeSurvey.Check(v); d != nil {
		return d
	}
	if d := surveyData(v, beforeStop); d != nil && d.Kind == decision.KindWait {
		return cmp.Or(tryEarly(v), d)
	} else if d != nil {
		return d
	}
	if d := surveyArchives(v); d != nil {
		return d
	}
	if d := restorecheck.BeforeChoosing.Check(v); d != nil {
		return d
	}
	// The task's first list of members is only a guess. Correct the list before any data is built, because the new data contains the list.
	if newcluster.NeedsOtherMembers(v) {
		return recordMembers(v)
	}
	if d := askAboutEnds(v); d != nil {
		return d
	}
	// If a quorum still has intact data, starting those members keeps the cluster's IDs and revisions.
	if restart.IsSufficient(v) {
		return confirmAndRestart(v)
	}
	if datasource.NeedsBackup(v, datasource.MemberData(v)) {
		if d := readBackup(v); d != nil {
			return d
		}
	}
	if d := restorecheck.AfterChoosing.Check(v); d != nil {
		return d
	}
	trial := tryMakers(v)
	if trial != nil && trial.Kind != decision.KindWait {
		return trial
	}
	if d := prepareSurvey(v); d != nil {
		return d
	}
	if trial != nil && !mayAskDuringTrials(v) {
		return trial
	}
	return confirmAndStop(v)
}

// tryMakers returns nil when the Makers have passed their trials. The Makers of a return have then also built the data of all members.
func tryMakers(v *restore.View) *decision.Decision {
	if d := replaceUnfitMakers(v); d != nil {
		return d
	}
	if d := trySender(v); d != nil {
		return tryTransferMeanwhile(v, d)
	}
	if d := tryTransfer(v); d != nil || !v.IsReturn() || v.IsPlan {
		return d
	}
	return buildData(v)
}

// mayAskDuringTrials reports whether the user can already read the question. The statement needs the contents of an external source. A plan
// waits for the trials, because a plan must show every refusal. A return waits, because its confirmation expires.
func mayAskDuringTrials(v *restore.View) bool {
	isSourceRead := !datasource.IsExternal(v) || hasBuiltData(datasource.Sender(v).Maker)
	return !v.Confirmed && !v.IsPlan && !v.IsReturn() && isSourceRead
}

// recordMembers returns the step that records the members of the restored cluster.
func recordMembers(v *restore.View) *decision.Decision {
	names := newcluster.MemberNames(v, newcluster.Size(v))
	return restore.ActWithArgument(restore.RecordMembers, strings.Join(names, ","), "record the members that come back: %s", strings.Join(names, ", "))
}

// confirmAndStop waits for the user's confirmation, and then returns the steps that lead to phase Rebuilding.
func confirmAndStop(v *restore.View) *decision.Decision {
	if v.Desired == v1alpha1.DesiredPaused {
		return awaitResume(v, "paused before any member was changed")
	}
	if !v.Confirmed {
		return restore.Wait(safety.RuleNoAutomaticRepair, v1alpha1.TaskReasonFinishNotConfirmed, "%s. To stop all members and restore this data, run: %s",
			statement.DescribeRestore(v), advice.Plugin("rollout finish").For(v.Cluster))
	}
	// etcd-druid would undo the changes to the StatefulSet, and start the members again.
	if v.Druid && !v.Suspended {
		return restore.Act(step.SuspendDruid, "", "", "suspend etcd-druid's reconciliation of the cluster")
	}
	stop := restore.Act(restore.StopMembers, "", v.Set.UID, "stop all members, and retain their volumes")
	// The members share one template, so the same checks were skipped for every replacement pod.
	stop = decision.WithRemark(stop, safety.Unchecked(v.Members[0].Restart.Next))
	return stop
}

// confirmAndRestart waits for the user's confirmation, and then returns the step that leads to phase Restarting.
func confirmAndRestart(v *restore.View) *decision.Decision {
	if d := restorecheck.BeforeRestart.Check(v); d != nil {
		return d
	}
	if v.Desired == v1alpha1.DesiredPaused {
		return awaitResume(v, "paused before any member was changed")
	}
	if v.Confirmed {
		return restore.Act(restore.StartMembers, "", v.Set.UID, "start the members: %s", restart.DescribeQuorum(v))
	}
	return restore.Wait(safety.RuleNoAutomaticRepair, v1alpha1.TaskReasonFinishNotConfirmed, "%s. To start the members as they are, run: %s",
		statement.DescribeRestore(v), advice.Plugin("rollout finish").For(v.Cluster))
}

// awaitResume returns the decision of a paused task. The state tells the user whether the members are stopped.
func awaitResume(v *restore.View, state string) *decision.Decision {
	return restore.Wait(safety.RuleNone, v1alpha1.TaskReasonPaused, "%s. To continue the restore, run %s", state, advice.Plugin("rollout resume").For(v.Cluster).Quoted())
}
