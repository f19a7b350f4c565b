package remedy

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/precondition"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/procedure"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Advice is checked like a step (safety rule 19). This file runs the precondition table of rolls on the facts that doctor has.
//
// A task knows more than doctor, because a task queries every member and starts helper pods. Some rows therefore fail here only because a fact is
// missing. The callers look only for the reasons that the facts in buildTaskView decide.

// taskChecker predicts which preconditions a task would fail.
type taskChecker struct {
	*facts.Facts
}

// failedPreconditions are the preconditions that an advised task would fail.
type failedPreconditions []*decision.Decision

// has reports whether a precondition has failed with one of the reasons.
func (all failedPreconditions) has(reasons ...string) bool {
	return slices.ContainsFunc(all, func(d *decision.Decision) bool { return slices.Contains(reasons, d.Reason) })
}

// checkRestart checks a task that restarts every member with its data. roll-pods and roll-volumes share these preconditions.
func (tc *taskChecker) checkRestart() failedPreconditions {
	return checkTask(tc.buildTaskView(view.RollPods))
}

// checkDefragmentation checks a task that defragments every member.
func (tc *taskChecker) checkDefragmentation() failedPreconditions {
	v := tc.buildTaskView(view.Defragment)
	v.Wanted = max(v.Wanted, len(tc.MemberList())) // For a cluster on hosts, only the member list may show the size.
	return checkTask(v)
}

// checkReplacement checks a task that replaces a broken member.
func (tc *taskChecker) checkReplacement(broken model.Member) failedPreconditions {
	v := tc.buildTaskView(view.Replace)
	for i := range v.Members {
		m := &v.Members[i]
		// The task covers only the broken member, which is assumed not to respond.
		if m.Task = m.Name == broken.Name; m.Task || !m.Answers {
			m.Answers, m.Version = false, "" // The task learns versions only from members that respond.
		}
	}
	return checkTask(v)
}

// checkTask evaluates the preconditions of the whole task, and those for stopping each member of the task.
func checkTask(v *view.View) failedPreconditions {
	effects := procedure.NewState(v).Procedure.Effects()
	s := state.ForEffects(v, effects)
	failed := precondition.OfTask(effects).Failures(s, nil)
	for i := range v.Members {
		if m := &v.Members[i]; m.Task && effects.Has(state.RestartsPods) {
			failed = append(failed, precondition.BeforeStop.Failures(s, m)...)
		}
	}
	return failed
}

// buildTaskView describes a new task for all members, without any flags.
func (tc *taskChecker) buildTaskView(typ view.Type) *view.View {
	v := &view.View{Key: tc.Cluster.Key, Task: view.Task{Type: typ}, Wanted: tc.Size(), Workload: view.Workload{Set: view.SetPresent}}
	if tc.Cluster.NoSet {
		v.Workload.Set = view.SetAbsent
	}
	for _, m := range tc.Cluster.Members {
		v.Members = append(v.Members, tc.buildMemberView(m))
		// Unless a PDB blocks all evictions, doctor does not know how many evictions the PDB allows when all pods are ready.
		if facts.IsNeverEvictable(m) && v.Workload.Budgets == nil {
			for _, budget := range m.Budgets.Value {
				v.Workload.Budgets = append(v.Workload.Budgets, budget.Name)
			}
		}
	}
	return v
}

// buildMemberView describes a member whose turn has not begun. A node that was deleted or is out of service counts as fenced, which means
// that the member certainly no longer runs there.
func (tc *taskChecker) buildMemberView(from model.Member) view.Member {
	m := view.Member{
		Name: from.Name, Wanted: true, Task: true, Record: view.Record{Phase: v1alpha1.TaskMemberPending},
		Answers: tc.CanRespond(from), Version: facts.VersionOf(from), ClaimsUnknown: true,
		Pod: view.Pod{Exists: true, Lost: tc.DescribeLostNode(from) != "", Fenced: from.NoNode || from.Node.Value.OutOfService},
	}
	if facts.HasRemovalHook(from) {
		m.Pod.Hooks.Removing = "its preStop hook"
	}
	if facts.HasDataOffClaim(from) {
		m.Restart.Data.Ephemeral = "the database or the WAL is not on a PVC"
	}
	return m
}
