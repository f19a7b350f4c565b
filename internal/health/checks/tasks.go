package checks

import (
	"cmp"
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A task that stops halfway can leave a member down. These checks distinguish a task that makes progress from a task that is stalled or has
// no controller, so that the user knows whether to wait or to act.

// checkTasks reports the cluster's unfinished EtcdMemberTasks.
func (ck *Checker) checkTasks() {
	for _, t := range ck.Cluster.MemberTasks {
		name := "EtcdMemberTask " + t.Name
		if t.Cause != "" {
			name += " (automatic " + t.Type + ")"
		} else if t.Type != "" {
			name += " (" + t.Type + ")"
		}
		rollout := func(verb string) advice.Command { return ck.advisor.Commands.Plugin("rollout "+verb, "task/"+t.Name) }
		t.Message, t.Stalled = ck.Route.Message(t.Message), ck.Route.Message(t.Stalled)
		left := "check that " + ck.ControllerName() + " runs, and read the controller's log. The task continues once the controller runs. " +
			"Do not restart any member until then"
		switch {
		case ck.IsControllerDown(t):
			severity, brief := finding.Warning, ck.ControllerDown+", so task/"+t.Name+" cannot continue"
			// A task that has not begun cannot have left a member down.
			if !safety.HasBegun(t) {
				severity = finding.Notice
			}
			ck.found.Add(finding.TaskNotPickedUp, severity, "", brief+". The task is "+cmp.Or(t.Phase, "new")+describeTaskProgress(t), advice.Do(ck.Route.Message(ck.ControllerCure)))
			ck.found.SetBrief(brief)
		case ck.IsTaskUnwatched(t):
			// A controller samples the cluster regularly for a started task. Watched is the time of the last sample.
			ck.found.Add(finding.TaskNotPickedUp, finding.Warning, "", fmt.Sprintf("no controller has updated %s for %s. The task is %s%s", name, phrase.Age(ck.Now, t.Watched), t.Phase, describeTaskProgress(t)), advice.Do(left))
			ck.found.SetBrief(fmt.Sprintf("no controller has updated EtcdMemberTask %s for %s", t.Name, phrase.Age(ck.Now, t.Watched)))
		case t.Phase != "" && !t.Unseen.IsZero() && !ck.FreshnessUnknown && ck.Now.Sub(t.Unseen) > facts.PickedUpWithin:
			// The user has changed the task, for example to abort it, and must not assume that the change is in effect.
			severity := finding.Warning
			if t.Watched.IsZero() {
				severity = finding.Notice // There is no sign that the task has begun.
			}
			ck.found.Add(finding.TaskNotPickedUp, severity, "", fmt.Sprintf("no controller has acted on the last change of %s for %s. The task is %s%s", name, phrase.Age(ck.Now, t.Unseen), t.Phase, describeTaskProgress(t)), advice.Do(left))
			ck.found.SetBrief(fmt.Sprintf("no controller has acted on the last change of EtcdMemberTask %s for %s", t.Name, phrase.Age(ck.Now, t.Unseen)))
		case t.Abandoned && t.Desired != string(v1alpha1.DesiredAborted):
			ck.found.Add(finding.TaskStalled, finding.Warning, "", name+" is stalled: the command that has started the restore has stopped, and nothing was changed",
				advice.Do("run the same restore command again, which ends this task first. If you no longer want to restore, abort the task", rollout("abort")))
			ck.found.SetBrief("EtcdMemberTask " + t.Name + " is stalled")
		case t.Stalled != "":
			next := advice.Do("fix what the task is waiting for, and the task continues automatically. You can also end the task with 'rollout abort'. "+
				"To see what the task is waiting for", rollout("status").With("--watch=false"))
			ck.found.Add(finding.TaskStalled, finding.Warning, "", name+" is stalled: "+t.Stalled, next)
			ck.found.SetBrief("EtcdMemberTask " + t.Name + " is stalled")
		case t.Phase == "" && !ck.FreshnessUnknown && ck.Now.Sub(t.Created) > facts.PickedUpWithin:
			ck.found.Add(finding.TaskNotPickedUp, finding.Notice, "", fmt.Sprintf("no controller has picked up %s for %s", name, phrase.Age(ck.Now, t.Created)), advice.Do("check that "+ck.ControllerName()+" runs. If there is no controller, delete the task", ck.advisor.Commands.Kubectl("delete etcdmembertasks.druid.gardener.cloud", t.Name)))
		default:
			next := advice.Do("you can stop the task with 'rollout pause' or 'rollout abort'. To follow the task", rollout("status"))
			switch v1alpha1.TaskDesired(t.Desired) {
			case v1alpha1.DesiredRun:
			case v1alpha1.DesiredPaused:
				next = advice.Do("end the task with 'rollout abort', or resume the task", rollout("resume"))
			case v1alpha1.DesiredAborted:
				next = advice.Do("show the task's status", rollout("status"))
			}
			ck.found.Add(finding.TaskInProgress, finding.Notice, "", name+" is "+cmp.Or(t.Phase, "new")+describeTaskProgress(t), next)
		}
		ck.found.Last().Task = t.Name
	}
}

// checkUnfinishedRestore repeats the warning of a restore that has left the members stopped, or with wrong data.
func (ck *Checker) checkUnfinishedRestore() {
	name := ck.Cluster.Set.Value.UnfinishedRestore
	if active, _ := ck.FindActiveTask(); name == "" || (active.Type == safety.RepairByRestore && !active.Abandoned) {
		return
	}
	message := "task/" + name + " has not finished its restore"
	if ck.IsScaledToZero() {
		ck.found.Add(finding.RestoreUnfinished, finding.Critical, "", message+", and the members are stopped: a start could serve clients without the data",
			advice.Lead("do not scale the StatefulSet up, and do not let any tool do so. Run the restore again", ck.advisor.Restoration.Restore("")))
		return
	}
	ck.found.Add(finding.RestoreUnfinished, finding.Warning, "", message+", so the members may lack data",
		advice.Do("read the task's result", ck.advisor.Commands.Plugin("rollout status", "task/"+name)).
			Do("Restore again, or check that the members have your data. After that check, remove the warning",
				ck.advisor.Commands.Kubectl("annotate statefulset", ck.Cluster.Key.Name).With(v1alpha1.AnnotationUnfinishedRestore+"-")))
}

// describeTaskProgress continues a sentence that ends with the task's phase.
func describeTaskProgress(t model.MemberTask) string {
	text := ""
	if t.Step != "" {
		text = " at " + t.Step
	}
	// A leadership transfer does not go through the members one by one.
	if t.Phase != "" && t.Type != "moveLeader" {
		text += fmt.Sprintf(", %d of %d members done", t.Done, t.Members)
	}
	if t.Message != "" {
		text += ": " + t.Message
	}
	return text
}
