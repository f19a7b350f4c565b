// Package engine decides the next step of a roll. It contains the sequence that all procedures share: check the task, prepare, change one member at a
// time, conclude, and clean up. It also decides when a pause or an abort takes effect.
//
// Start with Decide. Package internal/roll defines the terms, and lists the other packages.
package engine

import (
	"cmp"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/cleanup"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/precondition"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/procedure"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/procedure/upgrade"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/repair"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/workload"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Decide returns the next step of a task, or the reason to wait, refuse or end. The executor observes the cluster, calls Decide, records the step,
// carries the step out, and starts again. Decide has no memory, so the task can continue after a crash at any point.
func Decide(v view.View) decision.Decision { return DecideForPlan(v, false) }

// DecideForPlan is like Decide. isPlanned is true if the steps that the task has taken so far were only simulated.
func DecideForPlan(v view.View, isPlanned bool) decision.Decision {
	s := procedure.NewState(&v)
	s.IsPlanned = isPlanned
	if s.Procedure == nil {
		return *decision.Refuse(safety.RuleStopIfUnknown, v1alpha1.TaskReasonNotSupported, "this version cannot carry out tasks of type %q. "+
			"Check that the controller is as new as the plugin", v.Task.Type)
	}
	if s.EndsForHibernation = v.Task.Desired != v1alpha1.DesiredAborted && mustEndForHibernation(s); s.EndsForHibernation {
		v.Task.Desired = v1alpha1.DesiredAborted
	}
	d := precondition.Guard(s, chooseStep(s))
	if !v.Local { // The plugin has tried its own access, and does not create pods.
		d = rejectWithoutAccess(s, workload.CreateBlockedPod(s, d))
	}
	if d = repair.AddAdvice(s, d); d.Kind == decision.KindWait && d.Reason != v1alpha1.TaskReasonPaused {
		d.Message += repair.DescribeNextStep(s, d) + describeDelayedStop(s)
	}
	if d.Kind == decision.KindRefuse && v.Task.Begun {
		// A task cleans up before it fails.
		v.Task.Refusal = cmp.Or(v.Task.Refusal, safety.Objection{Rule: d.Rule, Reason: d.Reason, Message: d.Message})
		if c := cleanup.NextStep(s); c != nil {
			c.Refusal = v.Task.Refusal
			return *c
		}
		d.Message += cleanup.DescribeLeftovers(s)
	}
	return *d
}

// chooseStep handles what is urgent first, such as a missing StatefulSet or a held member. Then it pauses, aborts or continues the task.
func chooseStep(s *state.State) *decision.Decision {
	m, err := s.FindMemberInProgress()
	if err != nil {
		return decision.Wait(safety.RuleOneMemberAtATime, v1alpha1.TaskReasonRecordBroken, "%v", err)
	}
	if gone := s.Workload.Gone; gone != "" {
		// The cluster's owner removes what is left, and a new cluster of the same name does not belong to this task (rule 7).
		if s.Task.Desired == v1alpha1.DesiredAborted {
			return cleanup.Abort(s)
		}
		return decision.Refuse(safety.RuleStopIfUnknown, v1alpha1.TaskReasonClusterGone,
			"%s. The task cannot continue, and any old volumes that the task has retained are kept", gone)
	}
	if s.External != "" {
		return decision.Refuse(safety.RuleStopIfUnknown, v1alpha1.TaskReasonExternallyManaged, "%s", s.External)
	}
	if w := &s.Workload; w.Set == view.SetAbsent && w.Orphaned && w.Kept {
		// No pod comes back without the StatefulSet, so nothing else is checked first (rule 6).
		return decision.Act(step.Step{Name: step.CreateSet}, "recreate the StatefulSet with the new claim templates, and let it adopt the running pods")
	}
	if d := workload.RestoreDruidAnnotations(s); d != nil {
		return d
	}
	if d := settleMember(s, m); d != nil {
		return d
	}
	// The procedure must not run again, because it would redo what the cleanup has undone.
	if o := s.Task.Refusal; o.Reason != "" {
		return decision.Refuse(o.Rule, o.Reason, "%s", o.Message)
	}
	if o := s.Task.GaveUp; s.Task.IsWithdrawn() {
		return decision.Refuse(safety.RuleNoAutomaticRepair, o.Reason, "%s", o.Message)
	} else if o.Reason != "" {
		return decision.Refuse(safety.RuleTryFirst, o.Reason, "%s", o.Message)
	}
	// In a half-finished upgrade, a rolling update would upgrade the remaining members unchecked. That must not happen during a pause either.
	if upgrade.NeedsOnDelete(s) {
		return workload.SetOnDelete(s)
	}
	if d := deleteRedundantBudget(s); d != nil {
		return d
	}
	// A rollback is how an upgrade aborts, so the rollback must continue.
	if s.Task.Desired != v1alpha1.DesiredRun && !s.HasEffect(state.RevertsImage) && !mustFinishFirst(s, m) {
		return pauseOrAbort(s, m)
	}
	started := m != nil && m.Wanted && s.IsPastPointOfNoReturn(m) // Such a member must be finished first.
	switch {
	case s.Unread != "" && started && workload.NeedsOnDelete(s):
		return workload.SetOnDelete(s) // This step is urgent, and needs none of the unread facts.
	case s.Unread != "":
		return decision.Wait(safety.RuleStopIfUnknown, v1alpha1.TaskReasonNotObserved, "%s", s.Unread)
	case s.Procedure.Effects() == state.None:
		// Archives and transfers of leadership begin no member, so they do not need the shared sequence.
		return s.Procedure.Advance(s, nil)
	case started:
		if d := advanceMember(s, m); d.Kind != decision.KindWait || !workload.NeedsOnDelete(s) {
			return d
		}
		// Someone has reset the update strategy to RollingUpdate. Steps that bring m back are more urgent, but a wait is not.
		return workload.SetOnDelete(s)
	}
	return continueTask(s, m)
}

// continueTask decides while no member is past its point of no return. m is the member in progress, or nil.
func continueTask(s *state.State, m *view.Member) *decision.Decision {
	if s.IsRecreatingSet() {
		// The StatefulSet is recreated even if a precondition blocks the members.
		if d := workload.Prepare(s); d != nil {
			return d
		}
	}
	if d := precondition.WhileContinuing.Check(s, nil); d != nil {
		return d
	}
	if d := precondition.Preflight(s); d != nil {
		if s.Task.Begun {
			// The cause has appeared during the task, and may go away. Failing would leave only some of the members changed.
			return decision.AsWait(d)
		}
		return d
	}
	if d := precondition.BeforeFirstChange.Check(s, nil); d != nil {
		return d
	}
	// unprepared stays set only if the preparation waits for a quorum that an expansion may restore. The members then come first, and the wait is
	// returned after the last member, so that the task does not finish with the old claim templates.
	var unprepared *decision.Decision
	if needsWorkloadFirst(s) && s.HasWorkLeft() {
		if unprepared = workload.Prepare(s); unprepared != nil && !mayExpansionHelp(s, unprepared) {
			return unprepared
		}
	}
	if m != nil {
		return advanceMember(s, m)
	}
	if d := s.Procedure.Prepare(s); d != nil {
		return d
	}
	if d := chooseNextMember(s); d != nil {
		return d
	}
	if unprepared != nil {
		return unprepared
	}
	return finishTask(s)
}

// needsWorkloadFirst reports whether the workload is prepared before the first member. A copy changes the claim templates last, and so does a task that
// joins the members itself.
func needsWorkloadFirst(s *state.State) bool {
	return s.HasEffect(state.ExpandsVolumes|state.ReplacesData) && !s.HasEffect(state.JoinsMember)
}

// mayExpansionHelp reports whether expanding the volumes may end the wait d, because members with full volumes do not serve. An expansion disrupts no
// member, so it may precede the change of the StatefulSet.
func mayExpansionHelp(s *state.State, d *decision.Decision) bool {
	return s.CanBeginAnyMember() && !s.IsRecreatingSet() && (d.Reason == v1alpha1.TaskReasonMembershipNotKnown || d.Reason == v1alpha1.TaskReasonQuorumAtRisk)
}

// deleteRedundantBudget deletes the task's PodDisruptionBudget if another PDB has appeared. The API server does not evict a pod that two PDBs select.
// It returns nil if there is no such conflict.
func deleteRedundantBudget(s *state.State) *decision.Decision {
	if w := &s.Workload; w.OwnBudget && len(w.Budgets) > 1 {
		return decision.Act(step.Step{Name: step.DeleteBudget}, "delete the task's PodDisruptionBudget, because another one selects the pods now")
	}
	return nil
}
