package actionresult

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/action"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// rolled translates a roll of volumes for one member. The action ends only with the task, because the closing comparison concerns every member.
func rolled(t *v1alpha1.EtcdMemberTask, member string) action.Result {
	var result action.Result
	if t.Status.Phase.Finished() {
		result = rollOutcome(t, member)
	} else {
		result = rollProgress(t, member)
	}
	result.Location = locationOf(t, member)
	return result
}

// rollProgress shows the task's steps only for the member that they concern, so that a step does not cause a write for each member.
func rollProgress(t *v1alpha1.EtcdMemberTask, member string) action.Result {
	current := task.ProgressOf(t).Current
	if current == "" || current == member || t.Status.Phase == v1alpha1.TaskPaused {
		return atWork(t)
	}
	turn, state := v1alpha1.TaskMemberDone, "The member is done, and waits while"
	if t.Status.RecordOf(member).Phase == v1alpha1.TaskMemberPending {
		turn, state = v1alpha1.TaskMemberPending, "The member waits for its turn, while"
	}
	result := action.InProgress(action.ReasonBegun, state+" task "+t.Name+" changes "+current+".")
	result.Progress = &v1alpha1.MemberActionProgress{Turn: turn}
	return result
}

func rollOutcome(t *v1alpha1.EtcdMemberTask, member string) action.Result {
	phase, progress := t.Status.RecordOf(member).Phase, task.ProgressOf(t)
	isSuccess := t.Status.Phase == v1alpha1.TaskSucceeded
	// If the task fails after the last member, or finds that the data differs, the failure concerns all members.
	endedAtOther := progress.Done+progress.Skipped < progress.Members && (t.Status.Evidence == nil || t.Status.Evidence.Difference == "")
	switch {
	case isSuccess && phase == v1alpha1.TaskMemberDone:
		return action.Succeeded(action.ReasonRolled, "Task "+t.Name+" has changed the volume."+describeArchive(t, member))
	case isSuccess, phase == v1alpha1.TaskMemberSkipped && endedAtOther:
		return action.Succeeded(action.ReasonSkipped, "The volume needed no change.")
	case phase == v1alpha1.TaskMemberDone && endedAtOther:
		return action.Succeeded(action.ReasonRolled, "Task "+t.Name+" has changed the volume, but ended as "+string(t.Status.Phase)+
			" before the other members were done, and without the closing comparison."+describeArchive(t, member))
	case phase == v1alpha1.TaskMemberDone:
		return failed(t, "The volume was changed. ")
	case phase == v1alpha1.TaskMemberInProgress:
		return failed(t, "")
	}
	return failed(t, "The volume was not changed. ")
}

func describeArchive(t *v1alpha1.EtcdMemberTask, member string) string {
	if locationOf(t, member) == "" {
		return ""
	}
	return " The old volume is kept until you delete it. See " + advice.Plugin("archive list").In(t.Namespace).Quoted() + "."
}
