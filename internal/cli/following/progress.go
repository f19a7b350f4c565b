package following

import (
	"context"
	"fmt"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/taskview"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/taskclient"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// pickUpTimeout is how long a controller may take to pick up a new task. A running controller does so at once.
const pickUpTimeout = 30 * time.Second

// TaskProgress prints the progress of a task: a page that is redrawn on a terminal, and a line for each change otherwise.
type TaskProgress struct {
	*invocation.Factory
	Loop
	client dynamic.ResourceInterface
	// wide prints every step and every wait.
	wide     bool
	watch    ControllerWatch
	cause    causeWatch
	warnings *ShownWarnings
	// lastAttended is when a controller was last known to have read the current spec, or when following started.
	lastAttended time.Time
	// last is the most recently logged state of the task.
	last *v1alpha1.EtcdMemberTask
	// hint is the last line of the page, and says what an interrupt does.
	hint string
	// lastLogged is when a line of progress was last printed, by the local clock.
	lastLogged time.Time
	// elapsed is the time that the last line has shown.
	elapsed time.Duration
	// workedAt is when the task was last seen in a wait that is a part of its work, by the API server's clock.
	workedAt time.Time
	// printedCauses lists the causes of waiting that were already printed, with their numbers removed. The list is reset when another step or
	// phase is printed.
	printedCauses []string
	// warned is true after the warning that no controller picks the task up.
	warned bool
	// isAwaited is true once the task has the state that the caller waits for. The caller reports that state, so the follower does not.
	isAwaited bool
}

func NewTaskProgress(f *invocation.Factory, wide bool, hint string) *TaskProgress {
	return &TaskProgress{Factory: f, Loop: NewLoop(f), wide: wide, hint: hint, lastAttended: f.Now()}
}

func (w *TaskProgress) follow(ctx context.Context, t *v1alpha1.EtcdMemberTask, until func(*v1alpha1.EtcdMemberTask) bool) (*v1alpha1.EtcdMemberTask, error) {
	show := func() bool {
		w.isAwaited = until(t)
		w.printProgress(t)
		return w.isAwaited
	}
	if show() {
		return t, nil
	}
	changed, stop := w.watchTask(ctx, t)
	defer stop()
	err := w.Repeat(ctx, changed, w.readInto(&t), func() bool {
		if w.Failure != "" {
			w.watch.status = nil // A failed read is no evidence that the controller is down.
		} else if warning := w.watch.check(ctx, t, w.Now()); warning != "" {
			w.PrintLine("warning: " + warning)
		} else if cause := w.cause.check(ctx, t, w.Now()); cause != "" {
			w.PrintLine("warning: " + cause)
		}
		return show()
	})
	if err != nil && ctx.Err() == nil {
		return nil, err
	}
	return t, err
}

// watchTask returns a channel that signals changes of the task, so that the command ends as soon as the task does. If the watch is denied or
// ends, only the regular reads remain.
func (w *TaskProgress) watchTask(ctx context.Context, t *v1alpha1.EtcdMemberTask) (_ <-chan struct{}, stop func()) {
	ctx, stop = context.WithCancel(ctx)
	changed := make(chan struct{}, 1)
	options := metav1.ListOptions{FieldSelector: "metadata.name=" + t.Name, ResourceVersion: t.ResourceVersion}
	go func() {
		events, err := w.client.Watch(ctx, options)
		if err != nil {
			return
		}
		defer context.AfterFunc(ctx, events.Stop)()
		for range events.ResultChan() {
			select {
			case changed <- struct{}{}:
			default:
			}
		}
	}()
	return changed, stop
}

// FollowLocal returns a function that prints each change of a task that runs in this process. Until stop is called, the progress is also
// printed between the changes, because a single step can take minutes.
func (w *TaskProgress) FollowLocal() (show func(*v1alpha1.EtcdMemberTask), stop func()) {
	var mu sync.Mutex
	var latest *v1alpha1.EtcdMemberTask
	show = func(t *v1alpha1.EtcdMemberTask) {
		mu.Lock()
		defer mu.Unlock()
		latest = t
		w.printProgress(t)
	}
	return show, invocation.Every(Interval, func() {
		mu.Lock()
		defer mu.Unlock()
		if latest != nil {
			w.printProgress(latest)
		}
	})
}

// readInto returns a function that replaces a task with its current state.
func (w *TaskProgress) readInto(latest **v1alpha1.EtcdMemberTask) func(context.Context) error {
	t := *latest
	return func(ctx context.Context) error {
		obj, err := w.client.Get(ctx, t.Name, metav1.GetOptions{})
		switch {
		case apierrors.IsNotFound(err) && !apierrors.IsUnexpectedServerError(err), err == nil && obj.GetUID() != t.UID: // A 404 from a gateway does not prove a deletion.
			return fmt.Errorf("task/%s in namespace %s %w; check the cluster: %s", t.Name, t.Namespace, errDeleted, advice.Plugin("status").For(task.Key(t)).With("--live"))
		case apierrors.IsForbidden(err), apierrors.IsUnauthorized(err):
			return kubeapi.Explain(err, "follow task/%s in namespace %s", t.Name, t.Namespace)
		case err != nil:
			return fmt.Errorf("can't read task/%s: %w", t.Name, err)
		}
		current, err := taskclient.Typed(obj)
		if err == nil {
			*latest = current
		}
		return err
	}
}

// printProgress prints what has changed.
func (w *TaskProgress) printProgress(t *v1alpha1.EtcdMemberTask) {
	t = withoutStaleConfirmation(t)
	if task.Attended(t) {
		w.lastAttended = w.Now()
	}
	if !w.warned && w.Now().Sub(w.lastAttended) > pickUpTimeout {
		w.warned = true
		what, instead := "read the change of task/"+t.Name, ""
		if !task.PickedUp(t) {
			what, instead = "picked up task/"+t.Name, fmt.Sprintf(". The task has not started. To delete the task: %s",
				advice.Kubectl("delete etcdmembertasks", t.Name).In(t.Namespace))
		}
		w.PrintLine(fmt.Sprintf("warning: no controller has %s for %s; %s%s", what, pickUpTimeout, w.watch.AdviseCheck("runs and watches namespace "+t.Namespace), instead))
	}
	for _, line := range w.warnings.AddTask(t) {
		w.PrintLine(line)
	}
	if !w.Redraw || w.wide {
		w.logChanges(t)
	}
	switch {
	case !w.Redraw:
		w.heartbeat(t)
	case !w.isAwaited && !t.Status.Phase.Finished():
		w.drawPage(t, w.IsOverdue(t))
	}
}

// drawPage draws the task over the previous page.
func (w *TaskProgress) drawPage(t *v1alpha1.EtcdMemberTask, withMessage bool) {
	w.ShowPage(taskview.Progress(t, withMessage, w.ViewOptions(w.ErrOut)), w.hint)
}

// Leave shows the last state of a task that continues without this command. isImpatient is true if the wait has become too long for
// the user, who then needs its cause.
func (w *TaskProgress) Leave(t *v1alpha1.EtcdMemberTask, isImpatient bool) {
	t, w.hint = withoutStaleConfirmation(t), ""
	if w.Redraw {
		w.drawPage(t, w.IsOverdue(t) || (isImpatient && t.Status.Phase != v1alpha1.TaskRunning))
	} else if isImpatient {
		w.logWait(t, t, true)
	}
}

// IsOverdue reports whether the user should see the message of the task.
func (w *TaskProgress) IsOverdue(t *v1alpha1.EtcdMemberTask) bool {
	if taskview.IsWork(t.Status.Reason) {
		w.workedAt = w.ServerNow()
	}
	return taskview.IsOverdue(t, w.ServerNow(), w.workedAt)
}
