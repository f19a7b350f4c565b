// Package actionresult derives the result of an action from the action's task. The controller publishes that result on the EtcdMember, and the
// plugin derives it if the EtcdMember is gone. The package does no I/O.
package actionresult

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/action"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// IsTaskOf reports whether a task was created for an action of the member with this ID.
func IsTaskOf(t *v1alpha1.EtcdMemberTask, m *v1alpha1.EtcdMember, actionID string) bool {
	i := slices.IndexFunc(t.Spec.Members, func(named v1alpha1.TaskMember) bool { return named.Name == m.Name && named.UID == v1alpha1.UID(m.UID) })
	ids := strings.Split(t.Annotations[v1alpha1.AnnotationAction], ",")
	return i >= 0 && ids[min(i, len(ids)-1)] == actionID
}

// Of translates the status of an action's task for one of the task's members.
func Of(t *v1alpha1.EtcdMemberTask, member string) action.Result {
	var result action.Result
	switch phase, refusal := t.Status.Phase, t.Status.RecordOf(member).Refusal; {
	case phase == "":
		result = action.InProgress(action.ReasonBegun, "Task "+t.Name+" was created.")
		result.Progress = &v1alpha1.MemberActionProgress{Phase: v1alpha1.TaskPending}
	case t.Spec.Config.RollVolumes != nil:
		result = rolled(t, member)
	case refusal != nil:
		result = action.Failed(refusal.Reason, "Task "+t.Name+" has not archived "+member+": "+refusal.Message)
	case !phase.Finished():
		result = atWork(t)
	case phase != v1alpha1.TaskSucceeded:
		result = failed(t, "")
	case t.Spec.Config.Archive != nil:
		result = archived(t, member)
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

func archived(t *v1alpha1.EtcdMemberTask, member string) action.Result {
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
