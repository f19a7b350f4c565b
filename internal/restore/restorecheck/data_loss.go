package restorecheck

import (
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/choice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/loss"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/statement"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// The user must accept a known or suspected loss explicitly. The data is read again after the members have stopped, and a volume may have
// failed by then. These checks also keep the task from restoring less than the user has confirmed.

// checkLossAccepted requires the user's consent if the source lacks, or may lack, known data. The refusal names one omission, and prefers
// data that still exists.
func checkLossAccepted(v *restore.View) *decision.Decision {
	c := choice.Choose(v)
	unaccepted := c.Unaccepted()
	if len(unaccepted) == 0 {
		return nil
	}
	o := unaccepted[0]
	if writes := loss.CountLostWrites(unaccepted); writes > 0 {
		o.What = fmt.Sprintf("restoring %s loses at least %s; %s", datasource.Name(v), plural.Of(writes, "write"), o.What)
	}
	if c.Source.IsRunning() && c.Source.Entries == "" && !o.IsOfMembers() && o.Writes == 0 {
		o.What += ". The WAL of " + c.Source.Member + " could not be read. To compare that WAL, " + statement.AdviseManualStop(v) + ", and run the command again"
	}
	if restore.IsTrue(v.Request.AllowDataLoss) {
		o.What += ". --allow-data-loss does not cover that copy, because the confirmation did not list it"
	}
	if v.OldCluster != nil {
		o.What = v.Request.OldCluster + " " + v.OldCluster.Reason + ", so the new cluster is not only a copy; " + o.What
	}
	unlisted := statement.WarnOfUnlistedArchives(v)
	if o.Copy.ID == datasource.Unlisted {
		unlisted = ""
	}
	return restore.Refuse(safety.RuleStateLoss, v1alpha1.TaskReasonNewerData, "%s%s%s%s",
		o.What, advice.Prefixed(". To keep that data, ", o.Remedy), statement.WarnOfOtherSnapshots(v), unlisted)
}

// checkAllCompared requires that the source of the new data was read, and was compared with every copy that the user has not given up.
func checkAllCompared(v *restore.View) *decision.Decision {
	c := choice.Choose(v)
	var why string
	switch uncompared := c.Uncompared(); {
	case !c.IsDecided():
		why = "no source is chosen"
	case !datasource.IsRead(v), c.Source.IsUnread(), history.MaxRevision(c.Source.RestoreData) == 0:
		why = "the revision of " + c.Source.Name + " is unknown"
	case !datasource.IsExternal(v) && c.Source.Member != v.ConfirmedMember:
		why = "the new data was not built from " + c.Source.Name
	case len(uncompared) > 0:
		why = uncompared[0].Name + " was not read after the stop"
	default:
		return nil
	}
	return restore.Refuse(safety.RuleStateLoss, v1alpha1.TaskReasonNewerData,
		"the task cannot tell which writes the restore would leave out, because %s. Run the command again", why)
}

// checkConfirmedRevision requires that the source can still reach the revision that the user has confirmed.
func checkConfirmedRevision(v *restore.View) *decision.Decision {
	if source := datasource.MemberData(v); history.MaxRevision(source) < v.ConfirmedRevision {
		return restore.Refuse(safety.RuleNoAutomaticRepair, v1alpha1.TaskReasonNewerData,
			"revision %d was confirmed, but the data that is readable now belongs to %s and has only revision %d%s. Run the command again",
			v.ConfirmedRevision, source.Member, source.Revision, statement.ListUnusableData(v))
	}
	return nil
}

// checkConfirmedMember refuses to fall back to another member if the confirmed member's data has become unusable. The confirmed member's WAL may have
// had more writes than its revision shows.
func checkConfirmedMember(v *restore.View) *decision.Decision {
	if d := restore.DataOf(v.Data, v.ConfirmedMember); d != nil && !history.IsUsable(d) && d != datasource.MemberData(v) && !restore.IsTrue(v.Request.AllowDataLoss) {
		return restore.Refuse(safety.RuleStopIfUnknown, v1alpha1.TaskReasonNewerData,
			"the data of %s was confirmed, but can no longer be used (%s). Run the command again", d.Member, d.Message)
	}
	return nil
}
