package actiontask

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/action"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/task"
)

// firstAgentSchema has the schema version of the first agents that leave a type of action to the controller.
var firstAgentSchema = map[v1alpha1.MemberActionType]int32{
	v1alpha1.MemberActionArchive: 5, v1alpha1.MemberActionDefragment: 5, v1alpha1.MemberActionRollVolume: 7,
}

const requestAgain = "request the action again with a new id."

// refusal returns the result for an action that must not start. isRefused is false if the action may start.
func refusal(m *v1alpha1.EtcdMember) (result action.Result, isRefused bool) {
	asked, publisher := m.Spec.Action, m.Status.PublishedBy
	switch a := asked.Archive; {
	case a != nil && a.Mode != v1alpha1.MemberArchiveRetainVolume && a.Mode != v1alpha1.MemberArchiveVolumeSnapshot:
		return action.Failed(action.ReasonNotSupported, fmt.Sprintf("The archive mode %s is deprecated and keeps no data. Use the mode RetainVolume or VolumeSnapshot.", a.Mode)), true
	case !isRecorded(m, asked.Type):
		return notInstalled("admission policy " + policyName + " or the CustomResourceDefinition of EtcdMember is missing or outdated"), true
	case m.Status.ActionPolicy.UncheckedAction == asked.ID:
		return action.Failed(action.ReasonUnchecked, "The action was stored before the controller had confirmed the admission policy that "+advice.Plugin("install").Quoted()+
			" adds, so its author's permissions may not have been checked. The policy is now in force, so "+requestAgain), true
	case publisher != nil && publisher.Type == v1alpha1.PublisherAgent && publisher.SchemaVersion < firstAgentSchema[asked.Type]:
		// That agent fails the action itself, and would overwrite the result of a task.
		return action.Failed(action.ReasonNotSupported, fmt.Sprintf("The agent of %s is too old for the action %s. Upgrade the agent, and %s", m.Name, asked.Type, requestAgain)), true
	}
	return action.Result{}, false
}

func notInstalled(cause string) action.Result {
	return action.Failed(action.ReasonNotInstalled, fmt.Sprintf("No task was created, because %s. Run %s, or upgrade the Helm chart. Then %s",
		cause, advice.Plugin("install").Quoted(), requestAgain))
}

// otherMemberFailed is the result of a RollVolume that does not start, because the same action of another member has ended without success.
func otherMemberFailed(other *v1alpha1.EtcdMember) action.Result {
	return action.Failed(action.ReasonOtherMemberFailed, fmt.Sprintf("The volume was not changed, because the same action of %s has ended with reason %s. "+
		"When that is resolved, %s", other.Name, other.Status.Action.Reason, requestAgain))
}

// resultOf translates the status of an action's task for one of the task's members.
func resultOf(t *v1alpha1.EtcdMemberTask, member string) action.Result {
	var result action.Result
	switch phase := t.Status.Phase; {
	case phase == "":
		result = action.InProgress(action.ReasonBegun, "Task "+t.Name+" was created.")
		result.Progress = &v1alpha1.MemberActionProgress{Phase: v1alpha1.TaskPending}
	case t.Spec.Config.RollVolumes != nil:
		result = rolled(t, member)
	case !phase.Finished():
		result = atWork(t)
	case phase != v1alpha1.TaskSucceeded:
		result = failed(t, "")
	case t.Spec.Config.Archive != nil:
		result = archived(t)
	default:
		result = defragmented(t)
	}
	if result.Task = t.Name; t.Status.Phase.Finished() {
		result.Message = withAdvice(result.Message, t)
	}
	return result
}

// atWork is the result of an action whose task is unfinished, and does not work on another member.
func atWork(t *v1alpha1.EtcdMemberTask) action.Result {
	result := action.InProgress(action.ReasonBegun, "Task "+t.Name+" is "+task.PhaseLine(t))
	result.Progress = &v1alpha1.MemberActionProgress{Phase: t.Status.Phase, Reason: t.Status.Reason, Message: t.Status.Message}
	return result
}

// maxMessage is how many bytes of status.action.message are certain to be kept.
const maxMessage = 1020

// withAdvice appends the advice and the warnings of a finished task to a message. They have no fields of their own, because an agent publishes the
// result again, and drops the fields that it does not know.
func withAdvice(message string, t *v1alpha1.EtcdMemberTask) string {
	if t.Status.Afterwards != "" {
		afterwards := ". Afterwards: " + t.Status.Afterwards + "."
		// A long error must not crowd out the advice. The task has the whole error.
		kept := message[:min(len(message), max(maxMessage-len(afterwards), 0))]
		message = strings.TrimSuffix(strings.ToValidUTF8(kept, ""), ".") + afterwards
	}
	for _, warning := range t.Status.Warnings {
		message = strings.TrimSuffix(message, ".") + ". Warning: " + warning + "."
	}
	return message
}

// failed is the result of a task that has not succeeded. lead is a sentence that precedes the task's message, and may be empty.
func failed(t *v1alpha1.EtcdMemberTask, lead string) action.Result {
	if t.Status.Reason == v1alpha1.TaskReasonSingleMember {
		typ, _ := task.TypeOf(t.Spec.Config)
		lead += "An action cannot allow downtime, so use the command " + typ.Command() + " instead. "
	}
	return action.Failed(cmp.Or(t.Status.Reason, action.ReasonFailed), lead+"Task "+t.Name+" ended as "+task.PhaseLine(t))
}

// locationOf lists the archives of a member, separated by commas.
func locationOf(t *v1alpha1.EtcdMemberTask, member string) string {
	var names []string
	for _, a := range t.Status.Archives {
		if a.Member == member {
			names = append(names, a.Location)
		}
	}
	return strings.Join(names, ",")
}

func archived(t *v1alpha1.EtcdMemberTask) action.Result {
	member := t.Spec.Members[0].Name
	location := locationOf(t, member)
	if location == "" {
		return action.Failed(action.ReasonFailed, fmt.Sprintf("Task %s found no volume of %s, so no data was archived.", t.Name, member))
	}
	list := advice.Plugin("archive list").In(t.Namespace).Quoted()
	message := fmt.Sprintf("The data of %s is kept in VolumeSnapshot %s. See %s.", member, location, list)
	if t.Spec.Config.Archive.Mode == v1alpha1.ArchiveRetainVolume {
		message = fmt.Sprintf("Volume %s of %s now outlives its PVC. This is not a copy, so the data keeps changing until the PVC is deleted. "+
			"After that, %s shows the volume as Kept, and you can restore from it.", location, member, list)
	}
	result := action.Succeeded(action.ReasonArchived, message)
	result.Location = location
	return result
}

func defragmented(t *v1alpha1.EtcdMemberTask) action.Result {
	member, explanation := t.Spec.Members[0].Name, ""
	for _, recorded := range t.Status.Steps {
		switch name := step.Name(recorded.Name); {
		case name == step.DefragmentMember:
			return action.Succeeded(action.ReasonDefragmented, "The database of "+member+" was defragmented.")
		case name == step.SkipMember, name == step.FinishMember:
			explanation = recorded.Message
		}
	}
	return action.Succeeded(action.ReasonSkipped, member+" needed no defragmentation"+advice.Prefixed(": ", explanation)+".")
}
