package revise

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
)

// A finding can be true and still mislead. For example, a cluster that has never formed has no backup, but the backup is not what the user
// must fix. This file removes such findings.

// KeepDamage returns the findings that still matter for a member that etcd-druid is removing. The member is meant to stop, so only critical findings remain.
// This revision runs before the checks of the cluster, which must not react to the other findings.
func KeepDamage(ofMember []finding.Finding) []finding.Finding {
	return slices.DeleteFunc(ofMember, func(f finding.Finding) bool { return f.Severity != finding.Critical })
}

// dropSuperseded removes each finding whose code is in the field Supersedes of a later finding.
func (rv *reviser) dropSuperseded() {
	all := rv.findings
	// The list is rebuilt in order, so that a finding removes only earlier findings. Sharing the array is safe, because the new list never grows
	// past the finding that is being read.
	rv.findings = all[:0]
	for _, f := range all {
		rv.addFinding(f)
	}
}

// addFinding appends a finding, and removes the earlier findings that it supersedes.
func (rv *reviser) addFinding(f finding.Finding) {
	rv.dropCodes(f.Supersedes...)
	rv.findings = append(rv.findings, f)
}

func (rv *reviser) dropCodes(codes ...finding.Code) {
	if len(codes) > 0 {
		rv.findings = slices.DeleteFunc(rv.findings, func(f finding.Finding) bool { return slices.Contains(codes, f.Code) })
	}
}

// dropIfNeverFormed removes the findings about things that a cluster cannot have before it has formed, such as a leader, data or backups.
func (rv *reviser) dropIfNeverFormed() {
	if !rv.count.IsNew {
		return
	}
	rv.dropCodes(finding.NoLeaderKnown, finding.BackupMissing, finding.BackupStale, finding.BackupUnknown,
		finding.StatusMembersShort, finding.DataWithoutClaim, finding.ClaimYoung)
	// As a notice, this finding is only about a possible alarm, which would distract from why the cluster does not form.
	rv.findings = slices.DeleteFunc(rv.findings, func(f finding.Finding) bool {
		return f.Code == finding.ProbeFailsOnAlarm && f.Severity == finding.Notice
	})
	for i, f := range rv.findings {
		if f.IsMemberFailure() && f.Steps.Has(advice.StartsCluster) {
			rv.findings[i].Steps = advice.Do("keep the volume. The cluster has never formed, so check the member's settings and where its volume came from")
		}
	}
}

// dropExplainedTrial removes the result of trying a pod if a real pod has failed, whose finding also knows what a rollout would do next.
func (rv *reviser) dropExplainedTrial() {
	explains := func(f finding.Finding) bool {
		breaks := finding.BrokenBy(f.Code)&advice.PodsStart != 0 && rv.keepsPodsFromStarting(f)
		return f.Code == finding.RolloutFails || (breaks && f.Code != finding.NextPodFails)
	}
	if rv.Cluster.NextPod != nil && slices.ContainsFunc(rv.findings, explains) {
		rv.dropCodes(finding.NextPodFails)
	}
}

// attributeToScaleDown makes a scale-down below the quorum the first finding. The remaining members need no repair, the stopped
// members must not be removed, and their PVCs must not be deleted.
func (rv *reviser) attributeToScaleDown() {
	if rv.count.ScaledDown == nil {
		return
	}
	rv.dropCodes(finding.ClaimWithoutMember, finding.MembersSurplus, finding.PodMissing, finding.MemberWithoutPod)
	for i, f := range rv.findings {
		if f.IsMemberFailure() {
			// The usual advice would repair a member that only lacks its peers. ScaledDown has the advice that helps, which is to scale up again.
			rv.findings[i].Steps = nil
		}
	}
	rv.findings = slices.Insert(rv.findings, 0, *rv.count.ScaledDown)
}

// dropWhileHibernated removes the findings that do not matter while no member runs.
func (rv *reviser) dropWhileHibernated() {
	rv.findings = slices.DeleteFunc(rv.findings, func(f finding.Finding) bool { return !slices.Contains(keptWhileHibernated, f.Code) })
}

// keptWhileHibernated are the findings that still matter when no member runs. The next start can lose data, tasks also work on a hibernated cluster, and unreadable
// objects make the report incomplete.
var keptWhileHibernated = []finding.Code{
	finding.RestoreUnfinished, finding.StartErasesData, finding.ClaimMissing,
	finding.Unreadable, finding.TaskStalled, finding.TaskNotPickedUp, finding.TaskInProgress,
}
