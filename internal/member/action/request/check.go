package request

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/action"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// HasHold reports whether a member's spec has a Hold that is in force, or that may still take effect.
func HasHold(m *v1alpha1.EtcdMember) bool {
	asked, last := m.Spec.Action, m.Status.Action
	if asked == nil || asked.Type != v1alpha1.MemberActionHold {
		return false
	}
	return !action.Finished(asked, last) || last.State == v1alpha1.OutcomeSucceeded
}

// IsHeld reports whether a member has a Hold, or is still stopped by a Hold that another action has replaced.
func IsHeld(m *v1alpha1.EtcdMember) bool {
	if HasHold(m) {
		return true
	}
	n := len(m.Status.Transitions)
	return m.Spec.Action != nil && n > 0 && m.Status.Transitions[n-1].Reason == v1alpha1.ReasonHeld
}

// Clear returns the command that withdraws the actions of members.
func Clear(members ...*v1alpha1.EtcdMember) advice.Command {
	return advice.Plugin("act clear", Names(members)...).In(members[0].Namespace)
}

// follow returns the command that shows the progress of a member's unfinished action.
func follow(m *v1alpha1.EtcdMember) advice.Command {
	if s := m.Status.Action; action.HasBegun(m.Spec.Action, s) && s.Task != "" {
		return advice.Plugin("rollout status").ForTask(m.Namespace, s.Task)
	}
	return advice.Plugin("describe", m.Name).In(m.Namespace)
}

// describeWait returns the message of an action that has not begun, as a sentence to append. That message names the task that the action waits for.
func describeWait(m *v1alpha1.EtcdMember) string {
	if s := m.Status.Action; action.IsWaiting(s) && s.ID == m.Spec.Action.ID {
		return advice.Prefixed(" ", s.Message)
	}
	return ""
}

// ReasonOtherAction is the reason of a refusal for which a member's action is responsible.
const ReasonOtherAction = "OtherAction"

// causedBy returns the cause of a refusal for which the action of a member is responsible.
func causedBy(m *v1alpha1.EtcdMember) failure.Cause {
	cause := failure.Cause{Reason: ReasonOtherAction}
	if s := m.Status.Action; action.HasBegun(m.Spec.Action, s) {
		cause.OtherTask = s.Task
	}
	return cause
}

// CheckReplaceable refuses to replace the unfinished action of any selected member. It also refuses to replace a Hold, unless overwrite is
// true.
func CheckReplaceable(t Target, overwrite bool) error {
	for _, m := range t.Members {
		switch asked := m.Spec.Action; {
		case asked == nil:
		case !action.Finished(asked, m.Status.Action):
			releases := ""
			if IsHeld(m) {
				releases = ", which also lets the member start"
			}
			return causedBy(m).Refusef("%s has the unfinished action %s (%s), so nothing was changed.%s Follow that action with %s, or withdraw it with %s%s",
				m.Name, asked.ID, asked.Type, describeWait(m), follow(m).Quoted(), Clear(m).Quoted(), releases)
		case HasHold(m) && !overwrite:
			return causedBy(m).Refusef("%s is held by action %s, so nothing was changed. To run the action while the member stays stopped, add --overwrite. "+
				"To let the member start, run %s", m.Name, asked.ID, Clear(m).Quoted())
		}
	}
	return nil
}

// CheckHold refuses to hold members unless the cluster's other members certainly form a quorum, or the cluster has no quorum to lose.
func CheckHold(t Target, r health.Report) error {
	if r.Verdict == verdict.Hibernated || r.Hibernation != nil || r.Quorum.State == tally.QuorumIsLost {
		return nil
	}
	stopped := Names(t.Members)
	for _, m := range t.Others {
		if HasHold(m) { // The member's status may not show the Hold yet.
			stopped = append(stopped, m.Name)
		}
	}
	remaining := 0
	for _, m := range r.Members {
		if m.Health == tally.Healthy && !slices.Contains(stopped, m.Name) {
			remaining++
		}
	}
	spare, task := remaining-max(r.Quorum.Needed, 1), ""
	if len(r.MemberTasks) > 0 {
		spare, task = spare-1, ", and task "+r.MemberTasks[0].Name+" may stop another member"
	}
	if spare >= 0 {
		return nil
	}
	atRisk := failure.Cause{Reason: v1alpha1.TaskReasonQuorumAtRisk}
	return atRisk.Refusef("holding %s could cost %s its quorum, so nothing was changed. The cluster would have %s left and needs %d%s. "+
		"To stop all writes on purpose, add --allow-downtime", plural.Enumerate(Names(t.Members)), t.Cluster.Argument(), plural.Of(remaining, "healthy voter"), max(r.Quorum.Needed, 1), task)
}
