package executor

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/member/compare"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/engine"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/procedure"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// The step CompareHashes (rule 22) runs at three moments: before a member is stopped, before a member gives up its data, and at the end of a
// task. If the data cannot be compared harmlessly (rule 25), the task records why, and continues.

func isFinalComparison(chosen step.Step) bool {
	return chosen.Name == step.CompareHashes && chosen.Argument != v1alpha1.ComparisonBeforeChange
}

func (e *rollEngine) compare(ctx context.Context, step step.Step) error {
	switch policy := procedure.NewState(&e.view).Comparison; {
	case isFinalComparison(step):
		hashes, err := e.hashMembers(ctx, e.listedCluster(), step)
		return e.recordFinalComparison(ctx, step, hashes, append(e.rejoinedMembers(), policy.PossiblyOverwritten...), err)
	case step.Member == "":
		return e.compareBeforeStop(ctx, step, policy.PossiblyOverwritten)
	default:
		return e.compareBeforeDiscard(ctx, step, policy)
	}
}

// recordFinalComparison records as evidence whether all members have the same data. err is the comparison's error. For filled, see safety.Sides.
func (p *pass) recordFinalComparison(ctx context.Context, step step.Step, hashes dataHashes, filled []string, err error) error {
	if errors.Is(err, compare.ErrPastLimit) {
		return p.recordSkippedComparison(ctx, step, err)
	}
	if err != nil {
		return err
	}
	evidence := p.evidence()
	evidence.ComparedAtEnd = p.dataCheckOf(hashes, len(hashes.of), filled, nil)
	hash, difference := hashes.common()
	evidence.Hash, evidence.HashRevision, evidence.Difference = hash, hashes.revision, describeDifference(difference, filled)
	return p.saveComparison(ctx, step)
}

// recordSkippedComparison records why the task ends without the final comparison.
func (p *pass) recordSkippedComparison(ctx context.Context, step step.Step, err error) error {
	p.evidence().ComparedAtEnd = p.dataCheckOf(dataHashes{}, 0, nil, err)
	p.setVerified(metav1.ConditionFalse, v1alpha1.TaskReasonNotVerified, "the members' data was not compared, because "+err.Error())
	return p.saveComparison(ctx, step)
}

// compareBeforeStop is for tasks in which each member keeps its own data. Such a task is not held up by a comparison that keeps failing.
func (e *rollEngine) compareBeforeStop(ctx context.Context, step step.Step, overwritten []string) error {
	hashes, err := dataHashes{}, errors.New("fewer than two serving members are known to have kept their own data")
	if untouched := e.servingVoters(overwritten...); len(overwritten) == 0 || len(untouched.Members) > 1 {
		if hashes, err = e.hashMembers(ctx, untouched, step); err != nil && !errors.Is(err, compare.ErrPastLimit) && !e.isFailingPersistently() {
			return err
		}
	}
	evidence := e.evidence()
	evidence.ComparedBefore = e.dataCheckOf(hashes, e.view.Membership.Voters, overwritten, err)
	if err == nil {
		_, difference := hashes.common()
		evidence.Difference = describeDifference(difference, overwritten)
		return e.saveComparison(ctx, step)
	}
	step.Message = truncate("continue without a comparison: "+err.Error(), 512)
	e.t.Status.Steps[len(e.t.Status.Steps)-1].Message = step.Message
	return e.saveComparison(ctx, step)
}

// compareBeforeDiscard records the comparison on the step's member. Without hashes, the member is in no majority, so its old volume is not pruned.
func (e *rollEngine) compareBeforeDiscard(ctx context.Context, step step.Step, policy state.ComparisonPolicy) error {
	hashes, err := e.hashMembers(ctx, e.servingVoters(), step)
	if err != nil && e.isServingVoter(step.Member) && e.view.Task.Type == view.Replace {
		// A member that has diverged may have no revision in common with the others.
		hashes, err = e.hashMembers(ctx, e.servingVoters(step.Member), step)
	}
	repairCannotWait := !e.isServingVoter(step.Member) && e.now().Sub(e.lastStepAt()) > engine.ObstacleGrace
	if err != nil && !errors.Is(err, compare.ErrPastLimit) && !repairCannotWait {
		return err
	}
	c := &v1alpha1.TaskComparison{ComparedAt: metav1.NewTime(e.now())}
	var filled []string
	for i := range e.t.Status.Members {
		switch m := &e.t.Status.Members[i]; {
		case m.Name == step.Member:
			m.Comparison = c
		case m.Phase == v1alpha1.TaskMemberDone:
			filled = append(filled, m.Name)
		default:
			m.Comparison = nil // The order has changed, and this member needs a new comparison in its turn.
		}
	}
	e.evidence().ComparedBefore = e.dataCheckOf(hashes, e.view.Membership.Voters, filled, err)
	if err == nil {
		c.Revision = hashes.revision
		c.Majority, c.Differing = e.sides(hashes, e.view.Membership.Voters, filled)
	}
	if policy.CountsForAll && len(c.Differing) == 0 {
		// The result counts for each waiting member, unless the member was down and so has missed the comparison.
		for i, m := range e.t.Status.Members {
			if m.Phase == v1alpha1.TaskMemberPending && e.isServingVoter(m.Name) {
				e.t.Status.Members[i].Comparison = c
			}
		}
	}
	return e.saveComparison(ctx, step)
}

// isFailingPersistently reports whether the current step is being retried after a failure, and is older than engine.ObstacleGrace.
func (p *pass) isFailingPersistently() bool {
	return p.retries && p.now().Sub(p.lastStepAt()) > engine.ObstacleGrace
}

func (e *rollEngine) isServingVoter(member string) bool {
	return slices.ContainsFunc(e.view.Members, func(m view.Member) bool { return m.Name == member && m.Listed == view.Voter && m.Serves })
}

// servingVoters returns the cluster with only the voters that serve.
func (e *rollEngine) servingVoters(except ...string) *model.Cluster {
	c := *e.c
	c.Members = slices.DeleteFunc(slices.Clone(c.Members), func(m model.Member) bool { return slices.Contains(except, m.Name) || !e.isServingVoter(m.Name) })
	return &c
}

// describeDifference returns the text for evidence.difference. For filled, see safety.Sides.
func describeDifference(difference string, filled []string) string {
	if difference != "" && len(filled) > 0 {
		difference += fmt.Sprintf(". Do not count %s towards a majority, because that data may be a copy of the leader's", plural.Enumerate(filled))
	}
	return truncate(difference, 1024)
}

func (p *pass) evidence() *v1alpha1.TaskEvidence {
	if p.t.Status.Evidence == nil {
		p.t.Status.Evidence = &v1alpha1.TaskEvidence{}
	}
	return p.t.Status.Evidence
}

// dataCheckOf describes a comparison. If skipped is not nil, the result instead says why the task continues without a comparison. For
// voters and filled, see safety.Sides.
func (p *pass) dataCheckOf(hashes dataHashes, voters int, filled []string, skipped error) *v1alpha1.TaskDataCheck {
	if skipped != nil {
		return &v1alpha1.TaskDataCheck{Skipped: truncate(skipped.Error(), 1024)}
	}
	members := hashes.members()
	check := &v1alpha1.TaskDataCheck{Members: members[:min(len(members), maxVoters)], Revision: hashes.revision, ComparedAt: new(metav1.NewTime(p.now()))}
	majority, differing := p.sides(hashes, max(voters, len(members)), filled)
	if hashes.damage != "" && len(differing) == 0 {
		return check // The only member is damaged, so it must not count as equal.
	}
	if len(majority) == 0 && len(differing) > 0 {
		differing = append(differing, filled...) // These members must not decide a later comparison either.
	}
	results := model.ComparisonResults(majority, differing, p.c.EmptyMajority())
	for _, name := range slices.Sorted(maps.Keys(results)) {
		if m := p.c.Member(name); m != nil && len(check.Results) < maxVoters {
			check.Results = append(check.Results, v1alpha1.TaskComparedMember{Name: name, ID: v1alpha1.EtcdID(m.ID.Value), Result: v1alpha1.ComparisonResult(results[name])})
		}
	}
	return check
}

// sides is safety.Sides, except that a majority of disputed members counts only if the user accepts the loss of the other data.
func (p *pass) sides(hashes dataHashes, voters int, filled []string) (majority, differing []string) {
	majority, differing = safety.Sides(hashes.of, voters, filled)
	replace := p.t.Spec.Config.Replace
	if isAccepted := replace != nil && ptr.Deref(replace.AllowDataLoss, false); len(differing) > 0 && !isAccepted && p.c.IsDisputedMajority(majority) {
		return nil, hashes.members()
	}
	return majority, differing
}

// rejoinedMembers are the members that the task has given the leader's data.
func (p *pass) rejoinedMembers() (names []string) {
	for _, m := range p.t.Status.Members {
		if m.NewID != "" && m.NewID != m.OldID {
			names = append(names, m.Name)
		}
	}
	return names
}

// saveComparison saves the result together with the end of the step.
func (p *pass) saveComparison(ctx context.Context, step step.Step) error {
	if err := ctx.Err(); err != nil {
		return err // A comparison that was interrupted has not failed, and must be repeated.
	}
	p.t.Status.Steps[len(p.t.Status.Steps)-1].DoneAt = new(v1alpha1.NewMicroTime(p.now()))
	return p.saveStep(ctx, step)
}

// hasOnlyCompared reports whether a task is refused because of a comparison, before the task has changed anything in the cluster.
func (e *rollEngine) hasOnlyCompared(d decision.Decision) bool {
	changes := func(s v1alpha1.TaskStep) bool {
		return !slices.Contains([]step.Name{step.CompareHashes, step.CheckHashes, step.CreateBudget, step.DeleteBudget}, step.Name(s.Name))
	}
	return d.Kind == decision.KindRefuse && (d.Rule == safety.RuleCompareData || d.Reason == v1alpha1.TaskReasonKnownBadVersion) && !slices.ContainsFunc(e.t.Status.Steps, changes)
}
