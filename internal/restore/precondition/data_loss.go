package precondition

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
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

// checkLossAccepted requires --allow-data-loss if the source lacks, or may lack, any known data. The refusal names the omission with the best remedy.
func checkLossAccepted(v *restore.View) *decision.Decision {
	if !datasource.Exists(v) || restore.IsTrue(v.Request.AllowDataLoss) {
		return nil
	}
	all := loss.Find(v)
	if len(all) == 0 {
		return nil
	}
	if i := slices.IndexFunc(all, func(o loss.Omission) bool { return o.IsChoice }); i >= 0 {
		return refuseToChooseHistory(v, all[i])
	}
	o := loss.MostActionable(all)
	if writes := loss.CountLostWrites(all); writes > 0 {
		o.What = fmt.Sprintf("restoring %s loses at least %s; %s", datasource.Name(v), plural.Of(writes, "write"), o.What)
		o.Remedy = cmp.Or(o.Remedy, "restore a later snapshot with --from if there is one")
	}
	if !o.IsAvoidable {
		o.What += advice.Prefixed("; ", loss.MentionArchives(v))
	}
	if o.Remedy != "" {
		o.Remedy += ", or "
	}
	return restore.Refuse(safety.RuleStateLoss, v1alpha1.TaskReasonNewerData, "%s. To continue, %saccept the loss with --allow-data-loss", o.What, o.Remedy)
}

// refuseToChooseHistory lists the histories. The refusal recommends none of them, because a higher revision may belong to an earlier installation.
func refuseToChooseHistory(v *restore.View, o loss.Omission) *decision.Decision {
	keep := ""
	if datasource.IsExternal(v) && datasource.RequestedArchive(v) == nil {
		keep = fmt.Sprintf("; or %s (revision %d), by adding --allow-data-loss", datasource.Name(v), datasource.AsCopy(v).Revision)
	}
	return restore.Refuse(safety.RuleStateLoss, v1alpha1.TaskReasonNewerData,
		"%s. A higher revision does not show which data is current, because a reinstalled cluster counts from 1 again. %s%s", o.What, loss.ListHistories(v), keep)
}

// checkKnownLossAccepted requires --allow-data-loss only if writes are certainly lost, or if an archive is ahead of the members.
// This check applies if the members restart with their existing data. No data is replaced then, so an unread volume needs no consent.
func checkKnownLossAccepted(v *restore.View) *decision.Decision {
	if d := checkLossAccepted(v); d != nil && (statement.Build(v).Loss == v1alpha1.LossAtLeast || len(loss.FindInArchives(v)) > 0) {
		return d
	}
	return nil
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
			"the data of %s was confirmed, but can no longer be used (%s). Try again, or accept the loss with --from member=%s --allow-data-loss",
			d.Member, d.Message, datasource.MemberData(v).Member)
	}
	return nil
}
