package restorecheck

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/choice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/newcluster"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restart"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// AddOtherRefusals appends all other failed preconditions to the message of a refusal before the stop, because each further attempt prolongs the
// outage. The reason and the rule remain those of the first refusal. Any other decision is returned unchanged.
func AddOtherRefusals(v *restore.View, first *decision.Decision) *decision.Decision {
	if first == nil || first.Kind != decision.KindRefuse {
		return first
	}
	all, seen := *first, []string{first.Message}
	for _, d := range listOtherRefusals(v, first) {
		if !slices.Contains(seen, d.Message) {
			all.Message, seen = all.Message+". The restore is also refused because "+d.Message, append(seen, d.Message)
		}
	}
	return &all
}

// IsAboutSource reports whether a refusal, or another refusal in its message, asks for another source or for consent.
func IsAboutSource(v *restore.View, first *decision.Decision) bool {
	reasons := []string{v1alpha1.TaskReasonNewerData, v1alpha1.TaskReasonNoSource, v1alpha1.TaskReasonSplitCluster, v1alpha1.TaskReasonBackupUnusable}
	// Members may have run since the survey if the scheduling gate is missing.
	if first.Kind != decision.KindRefuse || v.Started || (v.HasStoppedMembers() && !v.Set.Gated) {
		return false
	}
	return slices.ContainsFunc(append(listOtherRefusals(v, first), first), func(d *decision.Decision) bool { return slices.Contains(reasons, d.Reason) })
}

// listOtherRefusals returns every refusal that the user would meet after the first one.
func listOtherRefusals(v *restore.View, first *decision.Decision) []*decision.Decision {
	hasQuorum := first.Reason == v1alpha1.TaskReasonQuorumHolds || first.Reason == v1alpha1.TaskReasonQuorumPossible
	// If the cluster needs no restore, further refusals would only send the user to fix problems that do not matter.
	needsNoRestore := hasQuorum && v.Request.Source == v1alpha1.RestoreFromSurvivor
	if v.HasStoppedMembers() || v.Started || needsNoRestore {
		return nil
	}
	if first.Reason == v1alpha1.TaskReasonQuorumHolds && restore.AllowsReturn(v.Request) {
		v = v.AsReturn()
	}
	all := listClusterRefusals(v)
	if !hasQuorum { // The data of serving members changes until the user stops them.
		all = append(all, listDataRefusals(v)...)
	}
	return slices.DeleteFunc(all, func(d *decision.Decision) bool { return d == nil || d.Kind != decision.KindRefuse })
}

// listClusterRefusals evaluates the preconditions that do not depend on the members' data. The result contains nil for each precondition that holds.
func listClusterRefusals(v *restore.View) []*decision.Decision {
	all := []*decision.Decision{checkFenced(v), checkFencedMembersSilent(v), checkWorkersCanStart(v), checkClaimsReplaceable(v)}
	if !v.Set.DeletesClaims { // checkAccess advises scaling the StatefulSet to zero, which would delete the PVCs.
		all = append(all, checkAccess(v))
	}
	return append(all, listStopRefusals(v)...)
}

// listDataRefusals evaluates the preconditions that depend on the members' data, if the survey is complete. For a split cluster, the preconditions
// are evaluated for one of the sides. The result contains nil for each precondition that holds.
func listDataRefusals(v *restore.View) []*decision.Decision {
	if slices.ContainsFunc(v.All(), func(m restore.Member) bool { return restore.NeedsRead(restore.DataOf(v.Data, m.Name)) }) {
		return nil
	}
	advised, split := *v, checkSideNamed(v)
	if split != nil {
		advised.Request.Member, advised.Request.AllowDataLoss = history.Group(v.Data)[0][0].Member, new(true)
	}
	all := []*decision.Decision{split}
	// Do not report problems of a source or a size that the task might not use.
	if !isChoiceFinal(&advised) {
		return append(all, checkNoRemovingHook(&advised))
	}
	for _, check := range AfterChoosing {
		all = append(all, check(&advised))
	}
	return all
}

// isChoiceFinal reports whether later steps would keep the current size and source, and would not just start the members.
func isChoiceFinal(v *restore.View) bool {
	hasUnreadArchive := slices.ContainsFunc(v.Archives, func(a v1alpha1.RestoreArchive) bool { return restore.IsTrue(a.Pending) })
	awaitsArchive := hasUnreadArchive && !v.IsArchiveRefused()
	if awaitsArchive || checkSize(v) != nil || newcluster.NeedsOtherMembers(v) || restart.IsSufficient(v) {
		return false
	}
	if choice.Choose(v).Question() != nil {
		return false
	}
	return v.Backup != nil || !datasource.NeedsBackup(v, datasource.MemberData(v))
}
