// Package defragmentation makes the members rewrite their databases. It also frees a cluster that refuses writes with the alarm NOSPACE. The task has
// these steps:
//
//  1. On request, NoteRevision and CompactRevision turn deleted keys and old versions into free pages.
//  2. DefragmentMember removes the free pages from the file of one member at a time. The member does not respond meanwhile.
//  3. If NOSPACE is raised, or on request, DisarmAlarms makes the cluster accept writes again, and ProbeWrites verifies that.
package defragmentation

import (
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/precondition"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Procedure defragments one member at a time.
type Procedure struct{ state.Defaults }

// Effects declares that members are blocked while they defragment. Their pods keep running.
func (Procedure) Effects() state.Effects {
	return state.InterruptsMembers | state.Defragments
}

// NeedsChange reports whether the member's database is worth defragmenting, or has an unknown size.
func (Procedure) NeedsChange(s *state.State, m *view.Member) bool {
	return m.DB < 0 || m.DBInUse < 0 || s.IsWorthDefragmenting(m)
}

// ExplainSkip says that too little of the database is free.
func (Procedure) ExplainSkip(m *view.Member) string {
	if free := m.DB - m.DBInUse; free > 0 && free < member.MinimumGain {
		return fmt.Sprintf("the database of %s has %s, and freeing less than %s is not worth blocking the member", m.Name, describeDatabase(m), safety.Bytes(member.MinimumGain))
	}
	return fmt.Sprintf("the database of %s has %s, so there is little to free", m.Name, describeDatabase(m))
}

// Prepare compacts the cluster. The free space is measured first, because a compaction cannot be undone (rule 13).
func (Procedure) Prepare(s *state.State) *decision.Decision {
	if s.MustDisarm() && !s.Task.Disarm && !s.Task.Begun {
		if d := precondition.BeforeCallingAllMembers.Check(s, nil); d != nil {
			return failUnlessRequested(s, d)
		}
	}
	if s.WillCompact() {
		if d := precondition.BeforeCompaction.Check(s, nil); d != nil {
			return d
		}
	}
	return compact(s)
}

// Advance returns the member's next step.
func (Procedure) Advance(s *state.State, m *view.Member) *decision.Decision {
	switch {
	case m.Record.NotDefragmented != "":
		return decision.Refuse(safety.RuleNone, v1alpha1.TaskReasonNotDefragmented, "%s could not defragment its database: %s. "+
			"Read the member's log, and check the free space on its volume. If etcd has left member/snap/db.tmp.* in the data directory, delete those files. "+
			"Then run the command again", m.Name, m.Record.NotDefragmented)
	case m.Record.Defragmented > 0 && !member.IsHealthyVoter(m):
		// A member does not respond while it defragments, so this wait is ordinary progress.
		return decision.Wait(safety.RuleNone, v1alpha1.TaskReasonDefragmenting, "%s is defragmenting, and %s", m.Name, s.ExplainUnhealthy(m))
	case !member.IsHealthyVoter(m):
		return decision.Wait(safety.RuleStopIfUnknown, v1alpha1.TaskReasonMemberUnhealthy, "%s %s", m.Name, s.ExplainUnhealthy(m))
	case !s.IsWorthDefragmenting(m):
		// Success is read from the size of the database, because the response to the request is lost if the controller restarts.
		return decision.Act(step.Step{Name: step.FinishMember, Member: m.Name}, "the database of %s has %s", m.Name, describeDatabase(m))
	case m.Record.Defragmented > 1:
		// Retry only once, in case the controller crashed before it sent the request. Any other cause would recur, and each attempt blocks the member.
		return decision.Refuse(safety.RuleNone, v1alpha1.TaskReasonNotDefragmented, "the database of %s still has %s after two attempts. "+
			"Read the member's log. If etcd has left member/snap/db.tmp.* in the data directory, delete those files. "+
			"Then run the command again", m.Name, describeDatabase(m))
	}
	if d := precondition.BeforeDefragmentation.Check(s, m); d != nil {
		return d
	}
	// DBInUse is 0 only in a plan, which cannot know what a compaction leaves.
	if m.DBInUse == 0 {
		return decision.Act(step.Step{Name: step.DefragmentMember, Member: m.Name, UID: m.ID},
			"defragment the database of %s: %s before compaction", m.Name, safety.Bytes(m.DB))
	}
	return decision.Act(step.Step{Name: step.DefragmentMember, Member: m.Name, UID: m.ID},
		"defragment the database of %s: %s of %s in use", m.Name, safety.Bytes(m.DBInUse), safety.Bytes(m.DB))
}

// IsPastPointOfNoReturn reports whether the member is still busy with a defragmentation that the task has requested.
func (Procedure) IsPastPointOfNoReturn(_ *state.State, m *view.Member) bool {
	return m.Record.Defragmented > 0 && !member.IsHealthyVoter(m)
}

// Conclude disarms NOSPACE once every database is well below its quota, and verifies that the cluster accepts writes.
func (Procedure) Conclude(s *state.State) *decision.Decision {
	t := &s.Task
	switch {
	case !s.MustDisarm(), t.Probed:
		return nil
	case t.Disarmed:
		return precondition.AllowHarmless(s, step.Step{Name: step.ProbeWrites}, "write and delete a test key through every voter")
	}
	return failUnlessRequested(s, disarm(s))
}

// failUnlessRequested turns a wait for the conditions of disarming into a refusal, unless the user has requested the disarming. A
// scheduled task would otherwise keep the cluster's lock while nobody watches. d may be nil.
func failUnlessRequested(s *state.State, d *decision.Decision) *decision.Decision {
	if d == nil || d.Kind != decision.KindWait || s.Task.Disarm || s.Task.DisarmBegun {
		return d
	}
	return decision.Refuse(d.Rule, d.Reason, "the cluster refuses writes, and the alarm NOSPACE cannot be disarmed: %s. To find the cause, run %s",
		d.Message, advice.Plugin("doctor").For(s.Key).Quoted())
}

// disarm returns the step that disarms NOSPACE, or the reason why the alarm must stay.
func disarm(s *state.State) *decision.Decision {
	if d := precondition.BeforeCallingAllMembers.Check(s, nil); d != nil {
		return d
	}
	for i := range s.Members {
		switch m := &s.Members[i]; {
		case m.Listed == view.NotListed:
			// A member outside the member list cannot raise the alarm again.
		case m.Quota <= 0 || m.DB < 0:
			return decision.Wait(safety.RuleStopIfUnknown, v1alpha1.TaskReasonQuotaNotKnown, "the database size or quota of %s is unknown, so the alarm stays", m.Name)
		case member.IsNearQuota(m, m.DB):
			return decision.Refuse(safety.RuleRetainData, v1alpha1.TaskReasonLiveKeys,
				"the database of %s has %s with a quota of %s, so the alarm would be raised again. %s",
				m.Name, safety.Bytes(m.DB), safety.Bytes(m.Quota), adviseOnFullDatabase(s, m))
		}
	}
	return decision.Act(step.Step{Name: step.DisarmAlarms}, "disarm the alarm NOSPACE")
}

// adviseOnFullDatabase says how to get a database well below its quota.
func adviseOnFullDatabase(s *state.State, m *view.Member) string {
	defrag := advice.Plugin("defrag").For(s.Key)
	switch {
	case !m.Task && !member.IsNearQuota(m, m.DBInUse):
		return "Defragment all members: " + defrag.String()
	case s.Task.Compact == nil:
		return "Raise the quota (etcd's --quota-backend-bytes), or discard the old versions of keys: " + defrag.With("--compact").String()
	}
	return "Raise the quota (etcd's --quota-backend-bytes), and run the command again"
}

// describeDatabase says how full the database is. DBInUse is 0 only in a plan, which cannot know what a compaction leaves.
func describeDatabase(m *view.Member) string {
	switch {
	case m.DBInUse > 0:
		return safety.Bytes(m.DB) + " with " + safety.Bytes(m.DBInUse) + " in use"
	case m.DB > 0:
		return safety.Bytes(m.DB)
	}
	return "no unused space"
}
