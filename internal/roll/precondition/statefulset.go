package precondition

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A task relies on the StatefulSet's controller to recreate pods, but that controller knows nothing about etcd's quorum. These checks ensure
// that a stopped member gets a new pod, and that neither a rolling update nor the garbage collector stops a second member.

// recreateSet is the advice for a StatefulSet that is missing or being deleted.
const recreateSet = "Do not delete any pod or PVC. If the StatefulSet is still being deleted, wait until it is gone. " +
	"Recreate the StatefulSet from your manifest, or let the tool that manages the StatefulSet do so. Then run the command again"

// checkOnlyTaskReplacesPods requires that only the task replaces pods, and that a deleted pod comes back with the newest template (rules 2 and 5).
func checkOnlyTaskReplacesPods(s *state.State, _ *view.Member) *decision.Decision {
	w := &s.Workload
	switch {
	case w.Set == view.SetUnknown:
		return refuseSetUnread()
	case w.Set != view.SetPresent:
		return decision.Refuse(safety.RuleDeleteOnlyIntended, v1alpha1.TaskReasonNoStatefulSet, "there is no StatefulSet to create new pods. %s", recreateSet)
	case w.RollingUpdate && s.HasOutdatedPod():
		return decision.Refuse(safety.RuleOneMemberAtATime, v1alpha1.TaskReasonRollingUpdate,
			"the StatefulSet's updateStrategy is RollingUpdate, so its controller replaces pods without checking etcd. "+
				"Some pods do not have the newest template yet. Set updateStrategy to OnDelete, and run the command again")
	case !w.Seen:
		return decision.AwaitObservedTemplate()
	}
	return nil
}

// checkSetCanBeRecreated requires that the StatefulSet can be recreated, which is the only way to change its claim templates. The task never recreates
// a StatefulSet that someone else has deleted (rules 7 and 8).
func checkSetCanBeRecreated(s *state.State, _ *view.Member) *decision.Decision {
	w := &s.Workload
	switch {
	case w.Set == view.SetUnknown:
		return refuseSetUnread()
	case w.Set != view.SetPresent && !w.Orphaned:
		return decision.Refuse(safety.RuleNoAutomaticRepair, v1alpha1.TaskReasonNoStatefulSet,
			"the StatefulSet is missing or being deleted, and this task did not delete it. %s", recreateSet)
	case w.Druid && !w.Right && !s.WasSetRecreated() && w.StatusMembers != s.Wanted:
		if w.StatusLags {
			return decision.Wait(safety.RuleStopIfUnknown, v1alpha1.TaskReasonStatusMembersShort,
				"Etcd.status.members lists %d of %d members. The task continues automatically when etcd-druid has listed the members that have just started",
				w.StatusMembers, s.Wanted)
		}
		return decision.Refuse(safety.RuleStopIfUnknown, v1alpha1.TaskReasonStatusMembersShort,
			"Etcd.status.members lists %d of %d members, and etcd-druid would recreate the StatefulSet with that many replicas. Wait until all members are listed, and run the command again",
			s.Workload.StatusMembers, s.Wanted)
	}
	return nil
}

func refuseSetUnread() *decision.Decision {
	return decision.Refuse(safety.RuleStopIfUnknown, v1alpha1.TaskReasonWorkloadNotRead, "the StatefulSet could not be read. Check the permission to read StatefulSets, and run the command again")
}

// checkPodWillBeRecreated requires that a StatefulSet exists to recreate the pod (rules 5 and 7).
func checkPodWillBeRecreated(s *state.State, m *view.Member) *decision.Decision {
	switch {
	case s.Workload.Set == view.SetUnknown:
		return decision.Wait(safety.RuleStopIfUnknown, v1alpha1.TaskReasonWorkloadNotRead, "the StatefulSet that recreates the pod of %s could not be read", m.Name)
	case s.Workload.Set != view.SetPresent:
		return decision.Wait(safety.RuleDeleteOnlyIntended, v1alpha1.TaskReasonNoStatefulSet, "there is no StatefulSet to recreate the pod of %s. Recreate the StatefulSet, and do not delete any PVC", m.Name)
	}
	return nil
}

// checkSetIsDeletedOnce refuses to delete the StatefulSet a second time, or after the task has begun to replace volumes. The garbage collector could
// then delete the pods (kubernetes#131284).
func checkSetIsDeletedOnce(s *state.State, _ *view.Member) *decision.Decision {
	w := &s.Workload
	rejoinsByKeeper := s.HasEffect(state.ReplacesData) && !s.HasEffect(state.JoinsMember)
	switch {
	case w.Set != view.SetPresent || w.Right:
		// There is nothing to delete, or the StatefulSet already has the settings that the task needs (Right).
		return nil
	case w.SetUID != w.OldSetUID && (w.Orphaned || w.OldSetUID != ""):
		// The StatefulSet was recreated during the task, and has the wrong settings nevertheless.
		return refuseSetRecreated(s)
	case !w.Orphaned && rejoinsByKeeper && s.HasBegunAnyMember() && w.YieldedAt.IsZero():
		// Members only begin with the right settings, so something else has changed those since. After YieldTemplate, the task itself wants other
		// settings.
		return refuseSetRecreated(s)
	}
	return nil
}

func refuseSetRecreated(s *state.State) *decision.Decision {
	return decision.Refuse(safety.RuleRecordSteps, v1alpha1.TaskReasonSetRecreated,
		"the StatefulSet was recreated during the task with other settings (%s). Update the manifest in the tool that manages the StatefulSet, such as a "+
			"GitOps tool, and start a new task",
		s.Workload.Wrong)
}

// ensurePodsOutliveSet requires that the member's pod exists and is adopted. Nothing creates a pod while the StatefulSet is gone, and a pod that is
// not adopted yet could be deleted with the StatefulSet (rules 2 and 5).
func ensurePodsOutliveSet(s *state.State, m *view.Member) *decision.Decision {
	switch {
	case m.Task && m.Pod.Exists && m.Pod.Lost:
		// A pod on a lost node never finishes terminating, so the wait below would not end.
		return ForceDeleteIfFenced(s, m)
	case m.Wanted && (!m.Pod.Exists || m.Pod.Terminating):
		return decision.Wait(safety.RuleOneMemberAtATime, v1alpha1.TaskReasonPodMissing,
			"%s has no pod, and would not get one while the StatefulSet is recreated", m.Name)
	case m.Wanted && !m.Pod.Owned:
		return decision.Wait(safety.RuleDeleteOnlyIntended, v1alpha1.TaskReasonAdopting, "the StatefulSet has not yet adopted the pod of %s", m.Name)
	}
	return nil
}

// checkHealthyForRollout requires that the member is healthy if any pod is outdated, because the StatefulSet's controller replaces outdated pods
// without checking etcd.
func checkHealthyForRollout(s *state.State, m *view.Member) *decision.Decision {
	if m.Wanted && !member.IsHealthyVoter(m) && s.HasOutdatedPod() {
		return decision.Wait(safety.RuleOneMemberAtATime, v1alpha1.TaskReasonOtherRevision,
			"the StatefulSet's template was changed, and the original update strategy would replace pods immediately while %s %s. "+
				"Repair that member, undo the change, or set updateStrategy yourself",
			m.Name, s.ExplainUnhealthy(m))
	}
	return nil
}

// checkUpdatedPodsAreHealthy requires that a member with the new template is healthy. If the template is at fault, the next member would fail too.
func checkUpdatedPodsAreHealthy(s *state.State, m *view.Member) *decision.Decision {
	if m.Pod.Current && !member.IsHealthyVoter(m) {
		return decision.Wait(safety.RuleOneMemberAtATime, v1alpha1.TaskReasonUpdatedPodUnhealthy, "%s runs the new template, and %s", m.Name, s.ExplainUnhealthy(m))
	}
	return nil
}
