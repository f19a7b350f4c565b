package source

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// publishedComparison converts status.lastComparison. It returns nil if the comparison has no time.
func publishedComparison(c *v1alpha1.Comparison) *model.Comparison {
	if c == nil || c.ComparedAt == nil {
		return nil
	}
	return &model.Comparison{Result: model.ComparisonResult(c.Result), At: c.ComparedAt.Time, Revision: c.Revision, MemberID: string(c.MemberID), Task: c.Task}
}

// lastVerification returns the newest result of Verify, which the controller may not have recorded yet. It returns nil if
// there is no result.
func lastVerification(m *model.Member, recorded *v1alpha1.Verification) *model.Verification {
	if a := m.Action; a != nil && !a.End.IsZero() {
		recorded = lifecycle.LastVerification(&v1alpha1.EtcdMemberStatus{
			ID: v1alpha1.EtcdID(m.ID.Value), LastVerification: recorded,
			Action: &v1alpha1.MemberActionStatus{
				Type: v1alpha1.MemberActionType(a.Type), State: v1alpha1.Outcome(a.Status), Reason: a.Reason,
				Message: a.Message, FinishedAt: &metav1.Time{Time: a.End},
			},
		})
	}
	if recorded == nil {
		return nil
	}
	return &model.Verification{
		IsDamaged: recorded.Result == v1alpha1.VerificationDamaged, Message: recorded.Message,
		At: recorded.VerifiedAt.Time, MemberID: string(recorded.MemberID),
	}
}

// taskComparisons adds to each member the newest comparison that a task has recorded. The controller may not have published that comparison.
func (b *builder) taskComparisons() {
	for i := range b.memberTasks {
		t := &b.memberTasks[i]
		c := b.clusters[b.resolve(t.clusterKey())]
		if c == nil {
			continue
		}
		for _, m := range c.members {
			for _, found := range t.comparisonsOf(m.Name) {
				if found.Task = t.Metadata.Name.Value; m.TaskComparison == nil || !found.At.Before(m.TaskComparison.At) {
					m.TaskComparison = &found
				}
			}
		}
	}
}

// comparisonsOf returns the task's results for a member.
func (o *memberTaskObject) comparisonsOf(member string) (all []model.Comparison) {
	evidence, hasResults := o.Status.Value.Evidence.Value, false
	for _, check := range []*v1alpha1.TaskDataCheck{evidence.ComparedBefore.Value, evidence.ComparedAtEnd.Value} {
		if check == nil || check.ComparedAt == nil {
			continue
		}
		hasResults = true
		for _, r := range check.Results {
			if r.Name == member {
				all = append(all, model.Comparison{Result: model.ComparisonResult(r.Result), At: check.ComparedAt.Time, Revision: check.Revision, MemberID: string(r.ID)})
			}
		}
	}
	if !hasResults {
		return o.comparisonsWithoutIDs(member)
	}
	return all
}

// comparisonsWithoutIDs reads the results of a task that was stored in format 5 or earlier.
func (o *memberTaskObject) comparisonsWithoutIDs(member string) (all []model.Comparison) {
	status := &o.Status.Value
	for _, m := range status.Members.Value {
		if c := m.Value.Comparison.Value; c != nil {
			if result := model.ComparisonResults(c.Majority, c.Differing, model.EmptyMajority{})[member]; result != "" {
				all = append(all, model.Comparison{Result: result, At: c.ComparedAt.Time, Revision: c.Revision})
			}
		}
	}
	if status.Evidence.Value.Hash.Value != "" && status.FinishedAt.OK {
		all = append(all, model.Comparison{Result: model.ComparisonEqual, At: time.Time(status.FinishedAt.Value)})
	}
	return all
}
