package actioncmd

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/following"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/action"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/action/request"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/taskview"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/actionresult"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/taskclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// answerTimeout is how long an action may go without any answer. A running controller responds within seconds.
const answerTimeout = 10 * time.Second

// followedAction is the action of one member.
type followedAction struct {
	// requested is the EtcdMember with the action in its spec, and member is the EtcdMember as last read.
	requested, member *v1alpha1.EtcdMember
	// status is nil until something has responded.
	status *v1alpha1.MemberActionStatus
	// line is the last status without its numbers.
	line string
	// view is the state to show, and logged is the activity that the log has last shown.
	view   taskview.Action
	logged string
}

func (a *followedAction) isFinished() bool { return action.Finished(a.requested.Spec.Action, a.status) }

// actionFollower waits for actions, and prints their progress.
type actionFollower struct {
	*actOptions
	following.Loop
	targets []request.Target
	actions []*followedAction
	// started is when following began, and lastPrinted is when the last line was printed.
	started, lastPrinted time.Time
	// lastChange is when an action last changed, or when the controller was last looked up.
	lastChange time.Time
	// warning is the last warning, which is not repeated.
	warning string
	shown   following.ShownWarnings
	// tasks has the tasks of the actions, by name. mayNotReadTasks is true once the API server has denied that.
	tasks           map[string]*followedTask
	mayNotReadTasks bool
}

func (w *actionFollower) add(m *v1alpha1.EtcdMember) {
	w.actions = append(w.actions, &followedAction{requested: m, member: m, status: request.StatusOf(m, m)})
	slices.SortFunc(w.actions, func(a, b *followedAction) int { return model.CompareNatural(a.member.Name, b.member.Name) })
}

// members returns the members whose actions meet a condition.
func (w *actionFollower) members(meets func(*followedAction) bool) (members []*v1alpha1.EtcdMember) {
	for _, a := range w.actions {
		if meets(a) {
			members = append(members, a.member)
		}
	}
	return members
}

func (w *actionFollower) unfinished() []*v1alpha1.EtcdMember {
	return w.members(func(a *followedAction) bool { return !a.isFinished() })
}

func (w *actionFollower) unanswered() []*v1alpha1.EtcdMember {
	return w.members(func(a *followedAction) bool { return a.status == nil })
}

// follow returns when all actions have finished.
func (w *actionFollower) follow(ctx context.Context) error {
	w.LastPermitted = w.Now()
	if w.lastChange = w.LastPermitted; w.started.IsZero() {
		w.started, w.lastPrinted = w.lastChange, w.lastChange
	}
	if len(w.unfinished()) == 0 {
		return nil
	}
	return w.Repeat(ctx, nil, w.read, func() bool {
		if w.noteChanges(); w.Failure == "" {
			w.readTasks(ctx)
			w.checkController(ctx)
		}
		w.printProgress()
		return len(w.unfinished()) == 0
	})
}

func (w *actionFollower) read(ctx context.Context) error {
	all, err := w.client.List(ctx)
	if err != nil {
		return err
	}
	for _, a := range w.actions {
		if a.isFinished() {
			continue // A later action must not replace the result.
		}
		var current *v1alpha1.EtcdMember
		if i := slices.IndexFunc(all, func(m *v1alpha1.EtcdMember) bool { return m.UID == a.requested.UID }); i >= 0 {
			current, a.member = all[i], all[i]
		} else if hasTask, err := w.readFromTask(ctx, a); err != nil {
			return err
		} else if hasTask {
			continue
		}
		a.status = request.StatusOf(a.requested, current)
		if err := w.skipIfDown(ctx, a); err != nil {
			return err
		}
	}
	return nil
}

// readFromTask takes the status of an action from the action's task. Hibernation deletes the EtcdMember, but not the task.
// readFromTask reports false if there is no such task, or if the user may not read tasks.
func (w *actionFollower) readFromTask(ctx context.Context, a *followedAction) (bool, error) {
	asked := a.requested.Spec.Action
	if !action.NeedsTask(asked.Type) {
		return false, nil
	}
	// The EtcdMember may have been deleted before the command has seen the task's name.
	tasks, err := taskclient.Client{Dynamic: w.client.Dynamic}.List(ctx, w.client.Namespace, func(error) {})
	if err != nil && !apierrors.IsForbidden(err) && !apierrors.IsNotFound(err) {
		return false, err
	}
	for i := range tasks {
		if t := &tasks[i]; actionresult.IsTaskOf(t, a.requested, asked.ID) {
			a.status = actionresult.Of(t, a.requested.Name).Status(asked, a.status, w.Now())
			a.member = a.member.DeepCopy()
			a.member.Status.Action = a.status // -o prints the EtcdMember.
			return true, nil
		}
	}
	return false, nil
}

// skipIfDown withdraws the StepDown of a follower that is down. That action would keep the leader from getting its own, and could move leadership
// much later.
func (w *actionFollower) skipIfDown(ctx context.Context, a *followedAction) error {
	asked := a.requested.Spec.Action
	isDown := slices.ContainsFunc(w.targets, func(t request.Target) bool { return t.IsDownFollower(a.member) })
	if asked.Type != v1alpha1.MemberActionStepDown || action.HasBegun(asked, a.status) || !isDown {
		return nil
	}
	cleared, err := w.client.Set(ctx, a.member, nil, kubeapi.DryRunNone)
	if err == nil {
		result := action.Succeeded(action.ReasonNotRunning, "the member is down and is not the leader, so its action was withdrawn")
		a.member, a.status = cleared, result.Status(asked, nil, w.Now())
	}
	return err
}

// noteChanges updates the views of the actions, and records whether an action has changed.
func (w *actionFollower) noteChanges() {
	for _, a := range w.actions {
		a.view.Member = a.member.Name
		if a.view.Update(a.status, w.Now()); a.status == nil {
			continue
		}
		if line := following.WithoutCounts(a.status.Reason + ": " + a.status.Message); line != a.line {
			a.line, w.lastChange = line, w.Now()
		}
	}
}

// checkController warns if nothing responds to an action, or if the controller is known to be down while no action makes progress.
func (w *actionFollower) checkController(ctx context.Context) {
	if len(w.unfinished()) == 0 || w.Now().Sub(w.lastChange) < answerTimeout {
		return
	}
	w.lastChange = w.Now()
	if why := w.explainSilence(ctx); why != "" {
		w.warn(why)
	}
}

// explainSilence says that no controller runs. It returns an empty string if there is no sign of that.
func (w *actionFollower) explainSilence(ctx context.Context) string {
	c, unanswered := w.FindController(ctx), w.unanswered()
	var silence string
	if len(unanswered) > 0 {
		silence = "no controller or agent has answered for " + plural.Enumerate(request.Names(unanswered)) + "; "
	}
	switch {
	case c != nil && c.Down != "" && !c.MembersOnly:
		return silence + c.Down + "; " + c.Cure
	case silence != "":
		return silence + (&following.ControllerWatch{Found: c}).AdviseCheck("runs and watches namespace "+w.client.Namespace)
	}
	return ""
}

func (w *actionFollower) warn(text string) {
	if text != w.warning {
		w.warning = text
		w.PrintLine("warning: " + text)
	}
}

// explainUnfinished returns the error for a wait that has ended early. limited is ctx with the timeout.
func (w *actionFollower) explainUnfinished(ctx, limited context.Context, err error) error {
	members := w.unfinished()
	subject := fmt.Sprintf("the action %s of %s", w.kind.typ, plural.Enumerate(request.Names(members)))
	next := "To withdraw the action:\n  " + request.Clear(members...).String()
	for _, a := range w.actions {
		if !a.isFinished() && action.HasBegun(a.requested.Spec.Action, a.status) && a.status.Task != "" {
			next = "To follow or abort its task:" + following.ListRolloutCommands(w.client.Namespace, a.status.Task, "status", "abort")
		}
	}
	w.LeavePage(func() { w.drawPage("") })
	switch {
	case ctx.Err() != nil:
		w.PrintLines(w.ErrOut, "interrupted; "+subject+" continues.\n"+next)
		return ctx.Err()
	case limited.Err() == nil:
		return err
	}
	if why := w.explainSilence(ctx); why != "" {
		w.warn(why)
	}
	return errors.Join(w.printUnfinished(), failure.Timeoutf("%s has not finished after %s, and stays requested.\n%s", subject, w.timeout, next))
}

// printUnfinished prints the results so far.
func (w *actionFollower) printUnfinished() error {
	for _, a := range w.actions {
		if a.status == nil {
			a.status = &v1alpha1.MemberActionStatus{Type: w.kind.typ, State: "Unanswered", Reason: "-"}
		}
	}
	return w.writeResults(w.actions, nil)
}

// explainPartial returns the error for a request that has failed, perhaps after other members have received the action.
func (w *actionFollower) explainPartial(ctx context.Context, failed *v1alpha1.EtcdMember, err error) error {
	if members := w.unfinished(); len(members) > 0 {
		w.PrintMessage(w.ErrOut, fmt.Sprintf("the command stopped at %s, but the action stays requested for %s. To withdraw the action: %s",
			failed.Name, plural.Enumerate(request.Names(members)), request.Clear(members...)))
	}
	return w.withRoles(ctx, err)
}
