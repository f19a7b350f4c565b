package revise

import (
	"cmp"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
)

// Findings are sorted by how bad they are, but the worst finding often cannot be repaired first. For example, freeing a full database
// waits for a member that hangs. Only this file chooses the next step.

// chooseNext marks the finding with the most urgent repair whose needs hold. A repair that lacks a condition passes its turn to the repair
// that mends this condition. A generic check gets its turn only if no known fix can run.
func (rv *reviser) chooseNext() {
	var byUrgency []int
	for i, f := range rv.findings {
		if len(f.Steps) > 0 && f.Severity != finding.Notice {
			byUrgency = append(byUrgency, i)
		}
	}
	// Of equally urgent findings, the first is nearest to the cause.
	slices.SortStableFunc(byUrgency, func(a, b int) int { return cmp.Compare(urgencyOf(rv.findings[b]), urgencyOf(rv.findings[a])) })
	var runnable []int
	for _, i := range byUrgency {
		runnable = append(runnable, rv.listRunnable(i, map[int]bool{})...)
	}
	// Any diagnosed cause says more than a query for the quorum.
	if slices.ContainsFunc(rv.findings, func(f finding.Finding) bool {
		return f.Cause != "" && f.Rank > finding.RankUnrelated && len(f.Steps) > 0
	}) {
		runnable = slices.DeleteFunc(runnable, func(i int) bool { return rv.asksForQuorum(rv.findings[i]) })
	}
	switch {
	case len(byUrgency) == 0:
	case len(runnable) == 0: // All advice says what to wait for.
		rv.findings[slices.Min(byUrgency)].IsNext = true
	case rv.isGeneric(rv.findings[runnable[0]]):
		rv.findings[runnable[max(slices.IndexFunc(runnable, rv.isKnownFix), 0)]].IsNext = true
	default:
		rv.findings[runnable[0]].IsNext = true
	}
}

// listRunnable returns the indexes of the findings whose repairs the user can begin for the sake of a finding.
func (rv *reviser) listRunnable(i int, seen map[int]bool) (all []int) {
	steps := rv.findings[i].Steps
	if seen[i] || len(steps) == 0 {
		return nil
	}
	if seen[i] = true; !steps.Has(advice.Waits | advice.Refers) {
		return []int{i}
	}
	for _, o := range rv.listBroken(i, steps.Lacks()) {
		for _, mender := range o.mendedBy {
			all = append(all, rv.listRunnable(mender, seen)...)
		}
	}
	return all
}

// isGeneric reports whether the advice of a finding only says where to look for a cause.
func (rv *reviser) isGeneric(f finding.Finding) bool {
	first, _ := f.Steps.Beginning()
	return rv.asksForQuorum(f) || (first.Has(advice.IsGeneric|advice.ReadsLog) && !first.Has(advice.ProtectsData))
}

func (rv *reviser) asksForQuorum(f finding.Finding) bool {
	return f.Code == finding.QuorumUnknown && rv.count.IsUnexplained
}

// isKnownFix reports whether the advice of a finding repairs a known fault of the members, or lets other repairs run.
func (rv *reviser) isKnownFix(i int) bool {
	f := rv.findings[i]
	first, _ := f.Steps.Beginning()
	repairs := rv.startsTaskThatNeeds(first, advice.Login) || first.Has(advice.ChangesPods|advice.DiscardsData|advice.StartsCluster|advice.ProtectsData)
	mendsCluster := slices.ContainsFunc(rv.broken, func(o brokenCondition) bool {
		return o.need&(advice.Restart|advice.Login) != 0 && slices.Contains(o.mendedBy, i)
	})
	isKnown := f.Rank >= finding.RankLogged || urgencyOf(f) == finding.UrgencyBlocksRepair || (repairs && !f.Steps.Has(advice.RemovesMember))
	return !rv.isGeneric(f) && (mendsCluster || (isKnown && urgencyOf(f) > finding.UrgencyLostData))
}

// urgencyOf adjusts the declared urgency of a finding to what its repair does.
func urgencyOf(f finding.Finding) finding.Urgency {
	replaces := f.Steps.Has(advice.DiscardsData) && !f.Steps.Has(advice.StartsCluster|advice.FollowsCheck)
	switch declared := finding.UrgencyOf(f.Code); {
	case replaces && declared == finding.UrgencyIntegrity:
		return declared
	case replaces && f.Code != finding.NodeLost: // A node may come back with the member's data.
		return finding.UrgencyNewData
	case f.Steps.Has(advice.ProtectsData):
		return finding.UrgencyProtectsData
	case declared == finding.UrgencyAlarm, declared == finding.UrgencyLostData && !f.Steps.Has(advice.StartsCluster):
		return declared
	case f.Severity == finding.Critical:
		return max(declared, finding.UrgencyOutage)
	case declared == finding.UrgencyMemberDown && f.Subject != "" && f.Rank == finding.RankUnrelated:
		return finding.UrgencyOther
	default:
		return declared
	}
}

// applyRefusal replaces a task that its own plan refuses with the way out. The finding keeps its turn, because its fault is as urgent as before.
func (rv *reviser) applyRefusal() {
	r := rv.Tried.Refusal
	for i := 0; r.Task.Verb != "" && i < len(rv.findings); i++ {
		rv.findings[i].Steps = rv.findings[i].Steps.Refused(r.Task, rv.advisor.Tasks.ResolveRefusal(r))
	}
}
