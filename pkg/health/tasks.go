package health

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// taskJudge checks EtcdMemberTasks, and the controller and agents that run them.
type taskJudge struct {
	*recorder
}

// pickedUpWithin is how long a running controller may take to process a new or changed task.
const pickedUpWithin = 30 * time.Second

// watchedWithin is how old the controller's last sample of a running task may be. It samples the quorum every 15 s,
// but not while it compares the members' data at the end, for up to four minutes.
const watchedWithin = 5 * time.Minute

// TaskRefresh is how old that sample may be while the task waits: the controller then looks at it at least every 40 s.
const TaskRefresh = time.Minute

// unwatched reports whether the controller's next sample for a task is overdue. No long step is taken while a member is held.
func (j *taskJudge) unwatched(t model.MemberTask) bool {
	limit := watchedWithin
	if phase := v1alpha1.TaskPhase(t.Phase); phase == v1alpha1.TaskWaiting || phase == v1alpha1.TaskPaused || slices.ContainsFunc(j.report.Cluster.Members, held) {
		limit = TaskRefresh
	}
	return !t.Watched.IsZero() && !j.FreshnessUnknown && j.Now.Sub(t.Watched) > limit
}

// controllerDown reports whether the installed controller does not run, and there is no sign of another one.
func (j *taskJudge) controllerDown(t model.MemberTask) bool {
	return j.ControllerDown != "" && j.Now.Sub(later(t.Watched, t.Created)) > pickedUpWithin
}

// tasks reports the cluster's unfinished EtcdMemberTasks.
func (j *taskJudge) tasks() {
	for _, t := range j.report.MemberTasks {
		name := "EtcdMemberTask " + t.Name
		if t.Type != "" {
			name += " (" + t.Type + ")"
		}
		rollout := func(verb string) advice.Command { return j.plugin("rollout "+verb, "task/"+t.Name) }
		t.Message, t.Stalled = j.report.route.Message(t.Message), j.report.route.Message(t.Stalled)
		left := "check that " + j.controllerName() + " runs, and read its log: it then continues the task; restart no member until then"
		switch {
		case j.controllerDown(t):
			severity, brief := Warning, j.ControllerDown+", so task/"+t.Name+" can't go on"
			if !begun(t) {
				severity = Notice
			}
			j.find(TaskNotPickedUp, severity, "", brief+": it is "+cmp.Or(t.Phase, "new")+taskProgress(t), advice.Do(j.report.route.Message(j.ControllerCure)))
			j.brief(brief)
		case j.unwatched(t):
			j.find(TaskNotPickedUp, Warning, "", fmt.Sprintf("no controller has updated %s for %s: it is %s%s", name, age(j.Now, t.Watched), t.Phase, taskProgress(t)), advice.Do(left))
			j.brief(fmt.Sprintf("no controller has updated EtcdMemberTask %s for %s", t.Name, age(j.Now, t.Watched)))
		case t.Phase != "" && !t.Unseen.IsZero() && !j.FreshnessUnknown && j.Now.Sub(t.Unseen) > pickedUpWithin:
			severity := Warning
			if t.Watched.IsZero() {
				severity = Notice // there is no sign that it has begun
			}
			j.find(TaskNotPickedUp, severity, "", fmt.Sprintf("no controller has acted on the last change of %s for %s: it is %s%s", name, age(j.Now, t.Unseen), t.Phase, taskProgress(t)), advice.Do(left))
			j.brief(fmt.Sprintf("no controller has acted on the last change of EtcdMemberTask %s for %s", t.Name, age(j.Now, t.Unseen)))
		case t.Stalled != "":
			j.find(TaskStalled, Warning, "", name+" is stalled: "+t.Stalled, advice.Do("resolve what it waits for, and it continues; or end it", rollout("abort")))
			j.brief("EtcdMemberTask " + t.Name + " is stalled")
		case t.Phase == "" && !j.FreshnessUnknown && j.Now.Sub(t.Created) > pickedUpWithin:
			j.find(TaskNotPickedUp, Notice, "", fmt.Sprintf("no controller has picked up %s for %s", name, age(j.Now, t.Created)), advice.Do("check that "+j.controllerName()+" runs; without it, delete the task", j.kubectl("delete etcdmembertasks.druid.gardener.cloud", t.Name)))
		default:
			next := advice.Do("follow it; 'rollout pause' and 'rollout abort' stop it", rollout("status"))
			switch v1alpha1.TaskDesired(t.Desired) {
			case v1alpha1.DesiredRun:
			case v1alpha1.DesiredPaused:
				next = advice.Do("end it with 'rollout abort', or let it go on", rollout("resume"))
			case v1alpha1.DesiredAborted:
				next = advice.Do("show it", rollout("status"))
			}
			j.find(TaskInProgress, Notice, "", name+" is "+cmp.Or(t.Phase, "new")+taskProgress(t), next)
		}
	}
}

// taskProgress continues a sentence that ends with the task's phase.
func taskProgress(t model.MemberTask) string {
	text := ""
	if t.Step != "" {
		text = " at " + t.Step
	}
	if t.Phase != "" && t.Type != "moveLeader" {
		text += fmt.Sprintf(", %d of %d members done", t.Done, t.Members)
	}
	if t.Message != "" {
		text += ": " + t.Message
	}
	return text
}

func begun(t model.MemberTask) bool { return t.Phase != "" && t.Phase != string(v1alpha1.TaskPending) }
