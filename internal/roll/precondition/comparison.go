package precondition

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/repair"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// The members' hashes are compared before a member gives up its data (rule 22). A stop can have the same result, because a member that misses too many
// writes gets the leader's database. State.Comparison says which of these comparisons a task makes.

// ensureDataIsComparedFirst compares the hashes before storage and the StatefulSet are prepared, so that a refusal leaves both unchanged (rule 13).
func ensureDataIsComparedFirst(s *state.State, _ *view.Member) *decision.Decision {
	// This early comparison is made only once, before the first change. ensureLeaderHasMajorityData covers each later member.
	if !s.HasEffect(state.ReplacesData) || s.HasBegunAnyMember() || s.Workload.Orphaned || s.Find(func(m *view.Member) bool { return m.Record.Comparison != nil }) != nil {
		return nil
	}
	if !s.Comparison.ComparesFirst {
		return nil
	}
	// If the member cannot begin, a later check reports the cause, and the comparison would be wasted.
	if m := s.FindCurrentOrNext(); m != nil && BeforeBeginningMember.Check(s, m) == nil {
		return compareBeforeDiscard(m)
	}
	return nil
}

// ensureLeaderHasMajorityData returns the next step until the hashes are known and the leader has the data of the majority. The member will get its
// data from the leader.
func ensureLeaderHasMajorityData(s *state.State, m *view.Member) *decision.Decision {
	c, leader := m.Record.Comparison, s.Member(s.Membership.Leader)
	switch {
	case m.Ahead && !s.Task.AllowDataLoss: // The member's hash cannot be compared, so the others would outvote the member.
		return decision.Refuse(safety.RuleCompareData, v1alpha1.TaskReasonDataDiffers,
			"%s has revisions that other members lack, so its data is not discarded. See '%s'", m.Name, advice.Plugin("explain RevisionsDiffer"))
	case c == nil && !s.Comparison.ComparesFirst:
		return nil
	case c == nil, m.Serves && s.Comparison.HasExpired(c, s.Now):
		// An old comparison is only repeated while the member serves, because a stopped member cannot report a hash.
		return compareBeforeDiscard(m)
	case len(c.Majority) == 0, leader == nil, leader == m, slices.Contains(c.Majority, leader.Name):
		// No transfer is needed here. checkDataMayBeDiscarded handles a missing majority. Other checks wait for a leader, and move leadership away from
		// m.
		return nil
	case leader.Serves && !slices.Contains(c.Differing, leader.Name):
		return compareBeforeDiscard(m) // The leader was down during the comparison.
	}
	if to := s.Find(func(o *view.Member) bool {
		return o != m && s.CanBecomeLeader(o) && slices.Contains(c.Majority, o.Name)
	}); to != nil && leader.Serves {
		return decision.TransferLeadership(leader, to)
	}
	return decision.Wait(safety.RuleCompareData, v1alpha1.TaskReasonNoHeir,
		"%s would get the data of the leader %s, which is not known to match the majority's data", m.Name, leader.Name)
}

func compareBeforeDiscard(m *view.Member) *decision.Decision {
	return decision.Act(step.CompareBefore(m.Name), "compare the members' data hashes before the data of %s is discarded", m.Name)
}

// ensureDataIsComparedBeforeStop compares the hashes at most once, before a healthy member is stopped. The comparison is skipped with fewer
// than two healthy voters, or if the database is full and the task does not copy volumes.
func ensureDataIsComparedBeforeStop(s *state.State, m *view.Member) *decision.Decision {
	switch overwritten := s.Comparison.PossiblyOverwritten; {
	case !member.IsHealthyVoter(m), s.CountHealthyVoters() < 2:
		// Stopping a member that is down already adds no risk, and a comparison needs two members.
	case s.IsFull() && !s.HasEffect(state.CopiesVolumes): // No member could be replaced until the database is freed.
	case s.Task.Unequal != "":
		return refuseStopWithDifferentData(s)
	case s.Comparison.HasCompared:
	case len(overwritten) > 0:
		return decision.Act(step.CompareBefore(""), "compare the other members' data hashes, because %s may have received the leader's database",
			plural.Enumerate(overwritten))
	case s.Comparison.ComparesFirst:
		return decision.Act(step.CompareBefore(""), "compare the members' data hashes before a member is stopped")
	}
	return nil
}

func refuseStopWithDifferentData(s *state.State) *decision.Decision {
	d := decision.Refuse(safety.RuleCompareData, v1alpha1.TaskReasonDataDiffers,
		"%s. The task stops no member, because the leader's data may overwrite the data of a member that is stopped. %s",
		s.Task.Unequal, adviseOnDifference(s))
	if !s.HasEffect(state.UpgradesImage) {
		return d
	}
	// A failed task restores the update strategy, and the StatefulSet's controller would then restart the remaining members.
	d.Message += ". To return to the old image, run " + advice.Plugin("rollout abort").For(s.Key).Quoted()
	return decision.AsWait(d)
}

// checkDataMayBeDiscarded evaluates the recorded comparison. A failure ends the task, because waiting does not make the data equal.
func checkDataMayBeDiscarded(s *state.State, m *view.Member) *decision.Decision {
	inProgress := m.Record.Phase == v1alpha1.TaskMemberInProgress
	if m.Record.Comparison == nil || (!member.IsPending(m) && !inProgress) {
		return nil
	}
	discard := safety.Discard{Member: m.Name, Cluster: s.Key, Hashes: *m.Record.Comparison, AllowDataLoss: s.Task.AllowDataLoss}
	for _, other := range s.Members {
		if other.MayHaveOriginalData {
			discard.Older = append(discard.Older, other.Name)
		}
	}
	o := discard.Check()
	if o != nil && inProgress && s.HasEffect(state.CreatesEmptyClaims) {
		// A plain refusal would leave the hold and the new volumes behind. AbandonReplacement makes the procedure clean up first.
		return decision.AbandonReplacement(m, o.Message)
	}
	return toRefusal(o)
}

// checkDataIsEqual ends the task if a comparison has found different data. Such members are neither repaired automatically nor upgraded.
func checkDataIsEqual(s *state.State, _ *view.Member) *decision.Decision {
	if s.Task.Unequal != "" {
		return decision.Refuse(safety.RuleNoAutomaticRepair, v1alpha1.TaskReasonDataDiffers, "%s. %s", s.Task.Unequal, adviseOnDifference(s))
	}
	return nil
}

// adviseOnDifference names replace only for a member that a majority has outvoted. Otherwise any member may have the only correct data.
func adviseOnDifference(s *state.State) string {
	m := s.Find(func(m *view.Member) bool { return m.Name == s.Task.Outvoted && !m.Ahead })
	if m == nil {
		return "Do not replace any member until you know which data is correct. See " + advice.Plugin("explain HashesDiffer").Quoted()
	}
	return "To give " + m.Name + " the data of the majority, run " + repair.ReplaceCommand(s, m).Quoted()
}

// checkLossIsAccepted requires the user's consent before a member gives up writes that the other members may lack, and that no hash can show.
func checkLossIsAccepted(s *state.State, m *view.Member) *decision.Decision {
	switch {
	case !member.IsPending(m), s.Task.AllowDataLoss:
	case m.MayHaveOwnWrites:
		return decision.Refuse(safety.RuleStateLoss, v1alpha1.TaskReasonSplitCluster,
			"%s belongs to another cluster than the other members, and may have data that they lack. "+
				"To compare both sides, run %s. If the other members have the data that you need, run %s. The old volume of %s is kept",
			m.Name, advice.Plugin("plan restore").For(s.Key).Quoted(), repair.ReplaceCommand(s, m).With("--allow-data-loss").Quoted(), m.Name)
	case m.WasBypassed:
		return decision.Refuse(safety.RuleStateLoss, v1alpha1.TaskReasonDataDiffers,
			"%s may have the only copy of the latest writes, because another member started empty while %s was down. "+
				"To compare the data, run %s. Only if that command finds no later writes, run %s",
			m.Name, m.Name, advice.Plugin("plan restore").For(s.Key).With("--from", "member="+m.Name).Quoted(),
			repair.ReplaceCommand(s, m).With("--allow-data-loss").Quoted())
	}
	return nil
}
