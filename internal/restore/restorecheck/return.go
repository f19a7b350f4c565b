package restorecheck

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/choice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/statement"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// The members of a return keep accepting writes until they stop. These checks apply to each decision until then.

// CheckWhileServing applies the checks of this file. It returns nil unless the task is a return whose cluster serves.
func CheckWhileServing(v *restore.View) *decision.Decision {
	if !v.StopsQuorum() {
		return nil
	}
	return whileServing.Check(v)
}

// adviseReturn completes a sentence with the command that returns a serving cluster to the requested source.
func adviseReturn(v *restore.View) string {
	return "run " + choice.Command(v.AsReturn()).With("--allow-data-loss").Quoted() +
		". That command builds the new data while the cluster serves, and shows the loss before it stops the members. " + toEarlierKeys
}

// checkWritesGivenUp requires consent before anything is built, because no source contains the writes that are still to come.
func checkWritesGivenUp(v *restore.View) *decision.Decision {
	if restore.IsTrue(v.Request.AllowDataLoss) {
		return nil
	}
	return restore.Refuse(safety.RuleStateLoss, v1alpha1.TaskReasonNewerData,
		"the cluster serves, and its latest writes would remain only on the old volumes. To accept that loss, %s", adviseReturn(v))
}

// checkConfirmationCurrent keeps a forgotten or delayed task from stopping a cluster that serves.
func checkConfirmationCurrent(v *restore.View) *decision.Decision {
	if v.ConfirmableSince.IsZero() || v.Now.Sub(v.ConfirmableSince) <= restore.ConfirmationTimeout {
		return nil
	}
	event := "asked for confirmation"
	if !v.Asked {
		event = "was created, and was confirmed before it had built the data"
	}
	return restore.Refuse(safety.RuleStateLoss, v1alpha1.TaskReasonExpired, "more than %.0f minutes have passed since the task %s. "+
		"The members keep their data. Run the command again, and confirm when the task asks", restore.ConfirmationTimeout.Minutes(), event)
}

// checkRevisionAhead requires that the new data is still far ahead of every revision that a client can have seen.
func checkRevisionAhead(v *restore.View) *decision.Decision {
	made, seen := v.ReportedData(), datasource.HighestKnownRevision(v)
	if made == nil || history.MayHaveRestoreBetween(seen, made.Revision) {
		return nil
	}
	return restore.Refuse(safety.RuleSameCluster, v1alpha1.TaskReasonWrongRevision,
		"the cluster has reached revision %d since the new data was built with revision %d. The members keep their data. Run the command again",
		seen, made.Revision)
}

// checkServingMembersComeBack requires that an abort can start all members again with their data.
func checkServingMembersComeBack(v *restore.View) *decision.Decision {
	if retain := statement.AdviseRetainingVolumes(v); retain != "" {
		return restore.Refuse(safety.RuleMemberComesBack, v1alpha1.TaskReasonClaimTerminating,
			"a member's PVC is being deleted, and disappears when the pod ends. Do not delete any pod. First %s. Then follow %s",
			retain, advice.Plugin("explain ClaimTerminating").Quoted())
	}
	return checkMembersComeBack(v)
}
