package revise

import (
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
)

// Advice that is right for one finding can fail or destroy data in combination with another finding. A check cannot see that, so these
// revisions correct the advice when all findings are known.

// suspendProbesFirst overrides the advice for the alarm NOSPACE while probes kill the members. No space can be freed until the members keep running.
func (rv *reviser) suspendProbesFirst() {
	for i, f := range rv.findings {
		if f.Code == finding.AlarmRaised && f.Severity == finding.Critical {
			rv.findings[i].Steps = rv.advisor.Quota.SuspendProbes().Or(f.Steps)
		}
	}
}

// protectOriginalData overrides advice that discards a member's data, if that data may be the original. The checks that give such advice
// see only one member, and assume that the other members have the same history.
func (rv *reviser) protectOriginalData() {
	for i, f := range rv.findings {
		if guard := rv.findProtection(f.Subject); guard != nil && len(f.Steps) > 0 && f.Severity != finding.Notice {
			if !guard.Steps.Has(advice.FollowsCheck) {
				guard.Steps = rv.advisor.OriginalData.RepairAfterCheck(guard.Steps, f.Steps, f.Subject)
			}
			if f.Steps.Has(advice.DiscardsData) {
				rv.findings[i].Steps = advice.Do("do not replace this member before you have compared its data").That(advice.Waits)
			}
			continue
		}
		if f.Steps.Has(advice.FollowsCheck) {
			continue
		}
		m := rv.Cluster.Member(f.Subject)
		if m == nil || !f.Steps.Has(advice.DiscardsData) || rv.diagnoser.IsDataGone(*m) {
			continue
		}
		keep := rv.advisor.OriginalData.KeepOnlyCopy(*m)
		// In a split cluster, a member may be discarded only if a serving quorum has older data.
		if keep == nil && rv.state.IsSplit && !rv.advisor.OriginalData.IsNewerThanServingQuorum(*m) {
			keep = rv.advisor.OriginalData.ReplaceLoneMember().Or(advice.Do("do not replace " + m.Name + " until you know which cluster has the real data"))
		}
		if keep != nil {
			rv.findings[i].Steps = rv.advisor.Filter.KeepPossible(keep)
		}
	}
}

// findProtection returns the finding which says that another member may have the latest writes. It returns nil if there is none.
func (rv *reviser) findProtection(member string) *finding.Finding {
	protects := func(s advice.Step) bool { return s.Effect&advice.ProtectsData != 0 && slices.Contains(s.Pods, member) }
	for i, f := range rv.findings {
		if finding.UrgencyOf(f.Code) == finding.UrgencyLostData && f.Subject != member && slices.ContainsFunc(f.Steps, protects) {
			return &rv.findings[i]
		}
	}
	return nil
}

// warnOfErasingStart puts a warning before all other advice while a start would erase data. Almost every repair ends with the start of a member.
func (rv *reviser) warnOfErasingStart() {
	if !rv.Cluster.Set.Value.Template.ErasesData || !rv.LacksHealthyMajority() {
		return
	}
	for i, f := range rv.findings {
		mayStartMember := len(f.Steps) > 0 && (f.Severity != finding.Notice || f.Steps.Has(advice.UsesAPIServer))
		if mayStartMember && f.Code != finding.StartErasesData {
			rv.findings[i].Steps = f.Steps.Postpone("before any member starts or restarts, follow finding StartErasesData")
		}
	}
}

// warnOfAutomaticRecovery tells the user of HyperShift that the data of a crashing member does not wait for a repair. HyperShift's recovery Job is on
// by default for highly available clusters.
func (rv *reviser) warnOfAutomaticRecovery() {
	if !strings.HasPrefix(rv.Cluster.Set.Value.Owner, "HostedControlPlane/") || rv.Size() < 2 {
		return
	}
	for i, f := range rv.findings {
		m := rv.Cluster.Member(f.Subject)
		if m == nil || !f.IsMemberFailure() || !facts.HasExited(m.PodState.Value.Etcd) {
			continue
		}
		warning := advice.Do("HyperShift deletes the PVC of a crashing member automatically. To keep the data, set the volume's reclaim policy to Retain now").
			That(advice.Prohibits)
		rv.findings[i].Steps = f.Steps.Then(warning)
	}
}

// warnOfBadRemoval adds the defects of etcd's version to all advice that removes a member. Replacing a member removes the member too.
func (rv *reviser) warnOfBadRemoval() {
	for i, f := range rv.findings {
		if f.Steps.Has(advice.DiscardsData | advice.RemovesMember) {
			rv.findings[i].Steps = rv.advisor.Membership.GuardRemoval(f.Steps)
		}
	}
}

// keepFirstUndo keeps the command that undoes a rollout only in the first finding. A second undo would bring the broken template back.
func (rv *reviser) keepFirstUndo() {
	var first *finding.Finding
	for i := range rv.findings {
		f := &rv.findings[i]
		switch at := slices.IndexFunc(f.Steps, rv.undoesRollout); {
		case at < 0:
		case first == nil:
			first = f
		case f.Steps.String() != first.Steps.String(): // Identical advice is printed only once.
			f.Steps = f.Steps[:at].Do("To roll back instead, run the commands of finding " + string(first.Code) + " above. Run them only once, because a second undo brings the broken template back")
		}
	}
}

func (rv *reviser) undoesRollout(s advice.Step) bool {
	return slices.ContainsFunc(s.Commands, func(c advice.Command) bool { return c.String() == rv.advisor.Commands.UndoSet().String() })
}
