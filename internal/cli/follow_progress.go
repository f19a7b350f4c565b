package cli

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
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/taskview"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/taskclient"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

const (
	// followInterval is how often a task is read. The status lists all steps, so none is missed. Reads survive a restart of the API
	// server, which would end a watch.
	followInterval = time.Second
	// pickUpTimeout is how long a controller may take to pick up a new task. A running controller does so at once.
	pickUpTimeout = 30 * time.Second
	// forbiddenRetryTimeout is how long to retry requests that are forbidden after they were permitted before. A restarted API server forbids all
	// requests until the RBAC roles are loaded (kubernetes#121635).
	forbiddenRetryTimeout = 2 * time.Minute
)

// taskFollower prints the progress of a task: a page that is redrawn on a terminal, and a line for each change otherwise.
type taskFollower struct {
	*Factory
	client dynamic.ResourceInterface
	redraw bool
	// wide prints every step and every wait.
	wide     bool
	watch    controllerWatch
	warnings *shownWarnings
	// lastAttended is when a controller was last known to have read the current spec, or when following started.
	lastAttended time.Time
	// last is the most recently logged state of the task.
	last *v1alpha1.EtcdMemberTask
	// page is the block on the terminal. hint is its last line, which says what an interrupt does.
	page livePage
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
	// warned is true after the warning that no controller picks the task up. failure is the last read error.
	warned  bool
	failure string
	// lastPermitted is the time of the most recent request that was not forbidden.
	lastPermitted time.Time
	// isAwaited is true once the task has the state that the caller waits for. The caller reports that state, so the follower does not.
	isAwaited bool
}

func (w *taskFollower) follow(ctx context.Context, t *v1alpha1.EtcdMemberTask, until func(*v1alpha1.EtcdMemberTask) bool) (*v1alpha1.EtcdMemberTask, error) {
	tick := time.NewTicker(followInterval)
	defer tick.Stop()
	changed, stop := w.watchTask(ctx, t)
	defer stop()
	for {
		w.isAwaited = until(t)
		if w.printProgress(t); w.isAwaited {
			return t, nil
		}
		select {
		case <-ctx.Done():
			return t, ctx.Err()
		case <-tick.C:
		case <-changed:
		}
		now, err := w.read(ctx, t)
		if err != nil {
			return t, err
		}
		if t = now; w.failure != "" {
			w.watch.status = nil // A failed read is no evidence that the controller is down.
		} else if warning := w.watch.check(ctx, t, w.Now()); warning != "" {
			w.printf("warning: %s", warning)
		}
	}
}

// watchTask returns a channel that signals changes of the task, so that the command ends as soon as the task does. If the watch is denied or
// ends, only the regular reads remain.
func (w *taskFollower) watchTask(ctx context.Context, t *v1alpha1.EtcdMemberTask) (_ <-chan struct{}, stop func()) {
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

// followLocal returns a function that prints each change of a task that runs in this process. Until stop is called, the progress is also
// printed between the changes, because a single step can take minutes.
func (w *taskFollower) followLocal() (show func(*v1alpha1.EtcdMemberTask), stop func()) {
	var mu sync.Mutex
	var latest *v1alpha1.EtcdMemberTask
	show = func(t *v1alpha1.EtcdMemberTask) {
		mu.Lock()
		defer mu.Unlock()
		latest = t
		w.printProgress(t)
	}
	return show, every(followInterval, func() {
		mu.Lock()
		defer mu.Unlock()
		if latest != nil {
			w.printProgress(latest)
		}
	})
}

// read reads the task again. Most errors are reported and retried, because the controller continues in the meantime.
func (w *taskFollower) read(ctx context.Context, t *v1alpha1.EtcdMemberTask) (*v1alpha1.EtcdMemberTask, error) {
	// If the API server stops responding, the screen must not keep showing an old state as current.
	bounded, cancel := context.WithTimeout(ctx, readTimeout)
	obj, err := w.client.Get(bounded, t.Name, metav1.GetOptions{})
	cancel()
	refused := apierrors.IsForbidden(err) || apierrors.IsUnauthorized(err)
	if !refused {
		w.lastPermitted = w.Now()
	}
	deadline, limited := ctx.Deadline()
	switch {
	case ctx.Err() != nil, err != nil && limited && !time.Now().Before(deadline): // The client may notice the deadline before ctx does.
		return t, nil
	case apierrors.IsNotFound(err) && !apierrors.IsUnexpectedServerError(err), err == nil && obj.GetUID() != t.UID: // A 404 from a gateway does not prove a deletion.
		return nil, fmt.Errorf("task/%s in namespace %s was deleted; check the cluster: %s",
			t.Name, t.Namespace, advice.Plugin("status").For(task.Key(t)).With("--live"))
	case refused && w.Now().Sub(w.lastPermitted) > forbiddenRetryTimeout:
		return nil, kubeapi.Explain(err, "follow task/%s in namespace %s", t.Name, t.Namespace)
	case err != nil:
		w.fail(fmt.Sprintf("can't read task/%s: %v; retrying", t.Name, err))
		return t, nil
	}
	w.failure = ""
	return taskclient.Typed(obj)
}

func (w *taskFollower) fail(message string) {
	if w.failure == message {
		return
	}
	w.failure = message
	if !w.redraw {
		w.printf("warning: %s", message)
	}
}

// printf prints a permanent line.
func (w *taskFollower) printf(format string, a ...any) {
	w.page.clear(w.ErrOut)
	w.printMessage(w.ErrOut, fmt.Sprintf(format, a...))
}

// printProgress prints what has changed.
func (w *taskFollower) printProgress(t *v1alpha1.EtcdMemberTask) {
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
		w.printf("warning: no controller has %s for %s; %s%s", what, pickUpTimeout, w.watch.adviseCheck("runs and watches namespace "+t.Namespace), instead)
	}
	for _, line := range w.warnings.addTask(t) {
		w.printf("%s", line)
	}
	if !w.redraw || w.wide {
		w.logChanges(t)
	}
	switch {
	case !w.redraw:
		w.heartbeat(t)
	case !w.isAwaited && !t.Status.Phase.Finished():
		w.drawPage(t, w.isOverdue(t))
	}
}

// drawPage draws the task over the previous page.
func (w *taskFollower) drawPage(t *v1alpha1.EtcdMemberTask, withMessage bool) {
	o := w.viewOptions(w.ErrOut)
	w.page.draw(w.ErrOut, taskview.Progress(t, withMessage, o)+taskview.Footer(w.failure, w.hint, o))
}

// leave shows the last state of a task that continues without this command. isImpatient is true if the wait has become too long for
// the user, who then needs its cause.
func (w *taskFollower) leave(t *v1alpha1.EtcdMemberTask, isImpatient bool) {
	t, w.hint = withoutStaleConfirmation(t), ""
	if w.redraw {
		w.drawPage(t, w.isOverdue(t) || (isImpatient && t.Status.Phase != v1alpha1.TaskRunning))
	} else if isImpatient {
		w.logWait(t, t, true)
	}
}

// isOverdue reports whether the user should see the message of the task.
func (w *taskFollower) isOverdue(t *v1alpha1.EtcdMemberTask) bool {
	if taskview.IsWork(t.Status.Reason) {
		w.workedAt = w.serverNow()
	}
	return taskview.IsOverdue(t, w.serverNow(), w.workedAt)
}

// finish removes the page, because the result is printed next. If there is no result, the last page stays.
func (w *taskFollower) finish() { w.page.clear(w.ErrOut) }
