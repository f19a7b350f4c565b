package actioncmd

import (
	"context"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/following"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/taskview"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/taskclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// followedTask is the task of one or more actions.
type followedTask struct {
	// latest is the task as last read. The follower keeps what was shown of the task.
	latest   *v1alpha1.EtcdMemberTask
	follower *following.TaskProgress
}

// readTasks reads the tasks of the unfinished actions, if the user may. It prints the warnings that the plan has not shown, while the
// user can still abort the task.
func (w *actionFollower) readTasks(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, invocation.ReadTimeout)
	defer cancel()
	var names []string
	for _, a := range w.actions {
		if a.status == nil || a.status.Task == "" || w.mayNotReadTasks || slices.Contains(names, a.status.Task) {
			continue
		}
		name := a.status.Task
		if known := w.tasks[name]; known != nil && known.latest.Status.Phase.Finished() {
			continue
		}
		names = append(names, name)
		t, err := taskclient.Client{Dynamic: w.client.Dynamic}.Get(ctx, w.client.Namespace, name)
		if w.mayNotReadTasks = apierrors.IsForbidden(err) && len(w.tasks) == 0; err != nil {
			continue
		}
		if w.tasks[name] == nil {
			w.tasks[name] = &followedTask{follower: following.NewTaskProgress(w.Factory, w.view.Wide, "")}
		}
		w.tasks[name].latest = t
		for _, line := range w.shown.AddTask(t) {
			w.PrintLine(line)
		}
	}
}

// splitByView returns the rolls, which are shown as roll-volumes shows them, and the actions that are not a part of those rolls.
func (w *actionFollower) splitByView() (rolls []*followedTask, others []*followedAction) {
	for _, a := range w.actions {
		var t *followedTask
		if a.status != nil {
			t = w.tasks[a.status.Task]
		}
		switch {
		case t == nil || t.latest.Spec.Config.RollVolumes == nil:
			others = append(others, a)
		case !slices.Contains(rolls, t):
			rolls = append(rolls, t)
		}
	}
	return rolls, others
}

// printProgress redraws the page on a terminal, and otherwise prints what has changed.
func (w *actionFollower) printProgress() {
	if !w.Redraw || w.view.Wide {
		w.ClearPage()
		w.logChanges()
	}
	switch {
	case !w.Redraw, len(w.unfinished()) == 0:
		w.ClearPage()
	case w.kind.typ == v1alpha1.MemberActionStepDown:
		w.drawPage("") // An interrupt keeps the leader from getting its action.
	case len(w.tasks) > 0:
		w.drawPage(following.HintWatching)
	default:
		w.drawPage(following.HintActions)
	}
}

func (w *actionFollower) drawPage(hint string) {
	o, text := w.ViewOptions(w.ErrOut), ""
	rolls, others := w.splitByView()
	for _, roll := range rolls {
		text += taskview.Progress(roll.latest, roll.follower.IsOverdue(roll.latest), o)
	}
	var views []*taskview.Action
	for _, a := range others {
		views = append(views, &a.view)
	}
	if len(views) > 0 {
		text += taskview.ActionProgress(w.kind.name, views, w.Now().Sub(w.started), o)
	}
	w.ShowPage(text, hint)
}

// logChanges prints the activities that have changed, and after a silence all activities. Members with the same activity share a line.
func (w *actionFollower) logChanges() {
	now := w.Now()
	rolls, others := w.splitByView()
	for _, roll := range rolls {
		roll.follower.ContinueLog(roll.latest, now.Sub(w.started))
	}
	isDue := !w.Redraw && now.Sub(w.lastPrinted) >= invocation.HeartbeatInterval
	var lines []string
	members := map[string][]string{}
	for _, a := range others {
		line := a.view.Activity + advice.Prefixed("; waiting: ", a.view.Wait)
		if w.view.Wide && a.status != nil {
			line = strings.TrimSuffix(a.status.Reason+": "+a.status.Message, ": ")
		}
		isNew := a.status != nil && following.WithoutCounts(line) != a.logged
		if a.isFinished() || (!isNew && !isDue) {
			continue
		}
		a.logged = following.WithoutCounts(line)
		if members[line] = append(members[line], a.member.Name); len(members[line]) == 1 {
			lines = append(lines, line)
		}
	}
	for _, line := range lines {
		w.lastPrinted = now
		w.PrintLine(invocation.WithElapsed(now.Sub(w.started), plural.Enumerate(members[line])+": "+line))
	}
}
