package cleanup

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/repair"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Abort cleans up, and then ends the task as aborted.
func Abort(s *state.State) *decision.Decision {
	if d := NextStep(s); d != nil {
		return d
	}
	var marks advice.Marks
	aborted := marks.Repeat("the task was aborted, and ")
	message, left := aborted+"finished members keep their changes", ""
	// An aborted task waits only a limited time for its member. If the member is still down, the message must say what to do next.
	if m, _ := s.FindMemberInProgress(); s.HasEffect(state.CreatesEmptyClaims) {
		left = describeUnfinishedJoin(s, m)
	} else if m != nil && m.Record.Released && !member.IsHealthyVoter(m) && !s.IsHibernatedCopy() {
		left = ". " + m.Name + " has its new volumes, but " + s.ExplainUnhealthy(m) + repair.MentionOldVolumes(s)
	}
	if s.EndsForHibernation {
		return WithLeftovers(s, endForHibernation(s, left))
	}
	if s.HasEffect(state.RevertsImage) {
		message = aborted + "all members have the old image"
	}
	if s.Task.Type == view.RollVolumes && left == "" && !s.AreMembersFinished() {
		message += ". Members whose volumes were not changed yet stay on their old volumes. If you still want to change those volumes, run the original command again"
	}
	if s.Workload.Druid && s.Storage.RejoinRequested && s.HasOutdatedPod() {
		message += ". etcd-druid does not keep OnDelete, so the rolling update continues. If a pod then stays Pending, run " + advice.Plugin("doctor").For(s.Key).Quoted()
	}
	return WithLeftovers(s, &decision.Decision{Kind: decision.KindDone, Reason: v1alpha1.TaskReasonAborted, Message: message + left, Marks: marks})
}

// endForHibernation ends a task because the cluster is being hibernated.
func endForHibernation(s *state.State, left string) *decision.Decision {
	// All members are changed and verified, so the hibernation has cut nothing short.
	if s.AreMembersFinished() && s.Task.Compared && s.Task.Unequal == "" {
		return &decision.Decision{Kind: decision.KindDone, Reason: v1alpha1.TaskReasonSucceeded,
			Message: DescribeResult(s) + ". The cluster is being hibernated" + left}
	}
	// The task has resumed etcd-druid before the last comparison, and running the command again would change nothing.
	if s.HaveAllRejoined() && !s.Task.Compared {
		return &decision.Decision{Kind: decision.KindDone, Reason: v1alpha1.TaskReasonSucceeded,
			Message: DescribeResult(s) + ". The cluster is being hibernated, so the members' data was not compared, and 'archive prune' may keep old volumes" + left}
	}
	again := "when the cluster is no longer hibernated"
	if s.Task.Type == view.RollVolumes {
		again = "to change the other volumes, which also works while the cluster is hibernated"
	}
	return &decision.Decision{Kind: decision.KindDone, Reason: v1alpha1.TaskReasonAborted,
		Message: "the cluster is being hibernated, so the task has ended. Finished members keep their changes. Run the command again " + again + left}
}

// describeUnfinishedJoin says in which state an aborted task leaves a member that does not vote yet, in sentences to append to a message.
func describeUnfinishedJoin(s *state.State, m *view.Member) string {
	switch {
	case m == nil || !m.Join.Committed || member.IsHealthyVoter(m):
		// Before the point of no return (Join.Committed), the member keeps its old volumes and needs no advice.
		return ""
	case m.Record.Released && repair.AdviseOnPod(s, m) != "":
		// The pod itself cannot start, so replacing the member again would not help.
		return ". " + m.Name + " has its new volumes, but " + s.ExplainUnhealthy(m) + ". " + repair.AdviseOnPod(s, m) +
			". If the member does not vote once its pod runs, run " + repair.ReplaceCommand(s, m).Quoted()
	case m.Record.Released && !m.Answers && (m.Pod.CrashLoops || m.Pod.Class == view.PodDead):
		return ". " + m.Name + " has its new volumes, but " + s.ExplainUnhealthy(m) + ". Its container keeps exiting, and would probably do so on any " +
			"new volume. Find the cause with " + advice.Kubectl("logs").With(m.Name).In(s.Key.Namespace).Quoted() + ", and correct the start script or the settings"
	case m.Record.Released:
		return ". " + m.Name + " has its new volumes, but " + s.ExplainUnhealthy(m) + ". To begin again, run " + repair.ReplaceCommand(s, m).Quoted()
	}
	return ". " + m.Name + " has no volume to start on, so the finalizer " + v1alpha1.FinalizerHold + " keeps its pod stopped. Run " +
		repair.ReplaceCommand(s, m).Quoted() + " again, or release the pod with " + advice.RemoveFinalizer(s.Key.Namespace, m.Name, v1alpha1.FinalizerHold).Quoted()
}
