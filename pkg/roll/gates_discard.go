package roll

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Rule 22: hashes are compared before a member gives up its data. A stop can amount to that, too.

// comparisonLasts is how long a comparison counts. A task that was paused or has waited makes another one.
const comparisonLasts = 10 * time.Minute

// leadsToDiscard reports whether a step discards a member's data, or begins that. A stopped member has no hash, so its stop counts.
func (s *state) leadsToDiscard(step Step, m *Member) bool {
	switch {
	case !s.proc.replacesData || m == nil:
		return false
	case step.Name == BeginMember:
		return m.pending()
	}
	return step.Effects.Has(safety.DiscardsData|safety.StopsMember) && !s.pastPointOfNoReturn(m)
}

// beforeDiscard is the next step until the hashes are known, and the leader, whose data the member gets, has that of the majority.
func (s *state) beforeDiscard(m *Member) *Decision {
	c, leader := m.Record.Comparison, s.member(s.Membership.Leader)
	switch {
	case m.Ahead && !s.Task.AllowDataLoss: // its hash can't be compared, so the others would outvote it
		return refuse(22, v1alpha1.TaskReasonDataDiffers, "%s has revisions that other members lack, so it keeps its data: see '%s'", m.Name, advice.Plugin("explain RevisionsDiffer"))
	case c == nil, m.Serves && s.Now.Sub(c.ComparedAt.Time) > comparisonLasts:
		return compareBeforeDiscard(m)
	case len(c.Majority) == 0, leader == nil, leader == m, slices.Contains(c.Majority, leader.Name):
		return nil
	case leader.Serves && !slices.Contains(c.Differing, leader.Name):
		return compareBeforeDiscard(m) // it was down at that time
	}
	if to := s.find(func(o *Member) bool { return o != m && s.fit(o) && slices.Contains(c.Majority, o.Name) }); to != nil && leader.Serves {
		return transferTo(to)(s, leader)
	}
	return wait(22, v1alpha1.TaskReasonNoHeir, "%s would get the data of the leader %s, which is not known to be that of the majority", m.Name, leader.Name)
}

// beforeCatchingUp compares once, before the first healthy member is stopped.
func (s *state) beforeCatchingUp(m *Member) *Decision {
	switch {
	case !m.healthy(), s.healthyVoters() < 2:
	case s.full() && !s.proc.copies: // no member can be replaced until the database is freed
	case s.Task.Unequal != "":
		return refuse(22, v1alpha1.TaskReasonDataDiffers, "%s, and a member that is stopped may get the leader's: see '%s'",
			s.Task.Unequal, advice.Plugin("explain HashesDiffer"))
	case !s.Task.Image.Compared:
		return act(comparisonBefore(""), "compare the members' data hashes before one is stopped")
	}
	return nil
}

// compareFirst compares before storage and StatefulSet are prepared, so that a refusal leaves them as they were (rule 13).
func (s *state) compareFirst() *Decision {
	if !s.proc.replacesData || s.anyBegun() || s.Workload.Orphaned || s.find(func(m *Member) bool { return m.Record.Comparison != nil }) != nil {
		return nil
	}
	if m := s.first(); m != nil && s.evaluate(beforeMember, m) == nil {
		return compareBeforeDiscard(m)
	}
	return nil
}

func compareBeforeDiscard(m *Member) *Decision {
	return act(comparisonBefore(m.Name), "compare the members' data hashes before %s gives up its data", m.Name)
}

// comparisonBefore returns the comparison that precedes a member giving up its data. Without a member, the comparison precedes the first stop.
func comparisonBefore(member string) Step {
	return Step{Name: CompareHashes, Member: member, Argument: v1alpha1.ComparisonBeforeChange}
}

// mayDiscard asks the gate about a recorded comparison. Waiting does not make data equal, so an objection ends the task.
func mayDiscard(s *state, m *Member) *Decision {
	inProgress := m.Record.Phase == v1alpha1.TaskMemberInProgress
	if m.Record.Comparison == nil || (!m.pending() && !inProgress) {
		return nil
	}
	discard := safety.Discard{Member: m.Name, Cluster: s.Key, Hashes: *m.Record.Comparison, AllowDataLoss: s.Task.AllowDataLoss}
	for _, other := range s.Members {
		if other.MayHaveOriginalData {
			discard.Older = append(discard.Older, other.Name)
		}
	}
	o := discard.Check()
	if o != nil && inProgress && s.proc.holds {
		return abandonJoin(m, o.Message)
	}
	return refusal(o)
}

// outvoted names the members whose data differed from the majority's, as the end of a sentence.
func (s *state) outvoted() (text string) {
	for _, m := range s.Members {
		if c := m.Record.Comparison; c != nil && slices.Contains(c.Differing, m.Name) {
			text += "; the old data of " + m.Name + " differed from that of the majority, so 'archive prune' keeps its volume"
		}
	}
	return text
}

func recallComparison(t *Task, s v1alpha1.TaskStep) {
	if Name(s.Name) == CheckHashes || s.Object == v1alpha1.ComparisonBeforeChange {
		t.Image.Compared = s.DoneAt != nil
	}
}

func simulateComparison(v *View, m *Member, s Step) {
	if s.Argument != v1alpha1.ComparisonBeforeChange {
		v.Task.Compared = true
		return
	}
	v.Task.Image.Compared = true
	if m != nil {
		m.Record.Comparison = &v1alpha1.TaskComparison{ComparedAt: metav1.NewTime(v.Now)}
	}
}
