package engine

import (
	"fmt"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/cleanup"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/precondition"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/procedure"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/workload"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Each member was verified when it was done, but the cluster may have changed since. A task therefore checks the whole cluster again before it
// reports success.

// finishTask verifies the result, lets the procedure conclude, cleans up, and ends a task whose members are all done.
func finishTask(s *state.State) *decision.Decision {
	for i := range s.Members {
		// A pending member that is not in the queue has the newest template, but is not skipped until it is healthy.
		if m := &s.Members[i]; member.IsPending(m) {
			return decision.Wait(safety.RuleNone, v1alpha1.TaskReasonMemberPending, "%s %s", m.Name, s.ExplainUnhealthy(m))
		}
	}
	for _, m := range s.Members {
		if s.HasEffect(state.AppliesTemplate) && m.Task && m.Pod.Exists && !m.Pod.Current {
			return decision.Refuse(safety.RuleRecordSteps, v1alpha1.TaskReasonWrongRevision,
				"the pod of %s is outdated again, because the StatefulSet was changed after the pod was replaced. Roll the pods again", m.Name)
		}
	}
	if !s.Task.Compared && mustCompareLast(s) {
		if d := precondition.BeforeHarmlessChange.Check(s, nil); d != nil {
			return d
		}
		if d := cleanup.NextStep(s); d != nil && workload.MayResumeDruidEarly(s) {
			return d
		}
		return decision.Act(step.Step{Name: step.CompareHashes}, "compare the members' data hashes at one revision%s", describeFailedBefore(s))
	}
	if d := precondition.BeforeFinishingTask.Check(s, nil); d != nil {
		return d
	}
	if d := s.Procedure.Conclude(s); d != nil {
		return d
	}
	if d := workload.RecordIntent(s); d != nil {
		return d
	}
	if d := cleanup.NextStep(s); d != nil {
		return d
	}
	if s.IsHibernatedCopy() {
		return cleanup.WithLeftovers(s, decision.Succeed(cleanup.DescribeResult(s)+". The cluster is hibernated, so no member was queried"))
	}
	for i := range s.Members {
		// A member may have failed after it was done, or after the hashes were compared.
		changesMembers := s.HasEffect(state.ReplacesData | state.CopiesVolumes | state.AppliesTemplate)
		if m := &s.Members[i]; m.Task && changesMembers && !member.IsHealthyVoter(m) {
			return decision.Wait(safety.RuleNone, v1alpha1.TaskReasonMemberUnhealthy,
				"all members are done, but %s %s. The task ends when the member is healthy again or when you abort the task", m.Name, s.ExplainUnhealthy(m))
		}
	}
	done := decision.Succeed(cleanup.DescribeResult(s))
	if s.Task.Type == view.RollPods && !s.HasMemberInPhase(v1alpha1.TaskMemberDone) {
		done.Message += ". That does not show whether the pods use a changed ConfigMap or Secret"
	}
	if w := &s.Workload; s.HasEffect(state.AppliesTemplate) && w.RollingUpdate && !w.Druid {
		done.Message += done.Marks.Instruction(". Set updateStrategy to OnDelete before you change the template again. " +
			"Otherwise, the StatefulSet's controller replaces pods without checking etcd")
	}
	if s.Task.Probed {
		done.Message += ". The cluster accepts writes"
	}
	// NOSPACE stays raised until someone disarms the alarm, even if the task has given the members more space or a higher quota.
	if s.IsFull() && !s.Task.Disarmed {
		done.Message += done.Marks.Instruction(". The cluster still refuses writes because of the alarm NOSPACE. Run " +
			advice.Plugin("defrag").For(s.Key).Quoted())
	}
	done.Message += done.Marks.Instruction(advice.Prefixed(". ", DescribeVersionDefect(s))) + describeOutvoted(s) + describeUnconfirmedFinish(s)
	return cleanup.WithLeftovers(s, done)
}

// mustCompareLast also covers a roll that has nothing left to do. A repeated roll must not succeed while the data still differs, or
// before anything has verified the changes of a roll that has failed.
func mustCompareLast(s *state.State) bool {
	if s.HasMemberInPhase(v1alpha1.TaskMemberDone) {
		return needsFinalComparison(s)
	}
	isRoll := slices.Contains([]view.Type{view.RollVolumes, view.RollPods, view.Upgrade}, s.Task.Type)
	isInDoubt := s.SignOfDifference != "" || s.FailedBefore != ""
	return isRoll && isInDoubt && !s.Hibernated
}

// describeFailedBefore continues the message of a comparison that is the only work of a task.
func describeFailedBefore(s *state.State) string {
	if s.FailedBefore == "" || s.HasMemberInPhase(v1alpha1.TaskMemberDone) {
		return ""
	}
	return ", because task/" + s.FailedBefore + " has not verified its result"
}

// needsFinalComparison reports whether the members' hashes are compared at the end of the task.
func needsFinalComparison(s *state.State) bool {
	return s.HasEffect(state.CopiesVolumes|state.ReplacesData|state.UpgradesImage) && !s.IsHibernatedCopy()
}

// IsFinalComparisonNear reports whether the task will stop no further pod and delete no further PVC before its final comparison.
func IsFinalComparisonNear(v view.View) bool {
	s := procedure.NewState(&v)
	mayChange := func(m *view.Member) bool {
		isReplaced := m.Record.Phase != v1alpha1.TaskMemberInProgress || m.Pod.UID != m.Record.OldPod
		runs := m.Pod.Exists && m.Pod.Class == view.PodAlive && !m.Pod.Terminating && !m.Pod.Lost
		return m.Wanted && (member.IsPending(m) || !isReplaced || !runs)
	}
	isRunning := s.Procedure != nil && s.Task.Begun && s.Task.Desired == v1alpha1.DesiredRun
	return isRunning && !s.Task.Compared && needsFinalComparison(s) && s.Find(mayChange) == nil
}

// HasSkippedFinalComparison reports whether all members have rejoined, and a hibernation has ended the task before their data was compared.
func HasSkippedFinalComparison(v view.View) bool {
	s := procedure.NewState(&v)
	hibernates := s.Hibernating || s.Hibernated
	return hibernates && s.Procedure != nil && s.HaveAllRejoined() && !s.Task.Compared
}

// describeOutvoted names the members whose data differed from the majority's, in sentences to append to a message.
func describeOutvoted(s *state.State) (text string) {
	for _, m := range s.Members {
		if c := m.Record.Comparison; c != nil && slices.Contains(c.Differing, m.Name) {
			text += ". The old data of " + m.Name + " differed from the majority's data, so 'archive prune' keeps the old volume"
		}
	}
	return text
}

// DescribeVersionDefect says what replacing a member leaves behind with some versions of etcd (rule 10). An upgrade requires the patch release that
// repairs the defect. It returns an empty string if the task is not affected.
func DescribeVersionDefect(s *state.State) string {
	m := s.Find(func(m *view.Member) bool { return safety.HarmsOnlyUpgrades(m.Version) })
	if s.Task.Type != view.Replace || m == nil {
		return ""
	}
	text := fmt.Sprintf("etcd %s can keep traces of the former member that break etcd 3.6. Upgrade to %s or a newer patch release before you upgrade to 3.6",
		m.Version, safety.OldestPatchBefore("3.6"))
	if bad := s.Find(func(m *view.Member) bool { return safety.BadRemoval(m.Version) != "" }); bad != nil {
		text += ". Also, " + safety.BadRemoval(bad.Version)
	}
	return text
}

// describeUnconfirmedFinish says that an upgrade has passed its point of no return without the user, in sentences to append to a message.
func describeUnconfirmedFinish(s *state.State) string {
	hadOtherMinor := func(v v1alpha1.TaskVoter) bool {
		return v.Version != "" && !safety.IsSameMinor(v.Version, s.Task.Image.Version)
	}
	if before := s.Task.Baseline; !s.HasEffect(state.UpgradesImage) || s.Task.Finish || before == nil || !slices.ContainsFunc(before.Voters, hadOtherMinor) {
		return ""
	}
	return ". Nobody confirmed the end of the upgrade, but something else restarted the last member. The old image no longer starts"
}
