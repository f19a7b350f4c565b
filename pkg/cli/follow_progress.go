package cli

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/taskclient"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/printer"
	"github.com/etcdmember/kubectl-etcdmember/pkg/task"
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
	// last is the most recently printed state of the task. drawn is the number of lines on the terminal.
	last  *v1alpha1.EtcdMemberTask
	drawn int
	// lastLogged is when a line of progress was last printed, by the local clock.
	lastLogged time.Time
	// elapsed is the time that the last line has shown.
	elapsed time.Duration
	// waitingSince is when the task last made progress before its current wait, and causeSince is when the task's message last changed
	// apart from numbers. Both use the local clock.
	waitingSince, causeSince time.Time
	// printedCauses lists the causes of waiting that were already printed, with their numbers removed. The list is reset when another step or
	// phase is printed.
	printedCauses []string
	// warned is true after the warning that no controller picks the task up. failure is the last read error.
	warned  bool
	failure string
	// lastPermitted is the time of the most recent request that was not forbidden.
	lastPermitted time.Time
	// until is the condition that the caller waits for. The caller reports that state, so the follower does not.
	until func(*v1alpha1.EtcdMemberTask) bool
}

func (w *taskFollower) follow(ctx context.Context, t *v1alpha1.EtcdMemberTask, until func(*v1alpha1.EtcdMemberTask) bool) (*v1alpha1.EtcdMemberTask, error) {
	w.until = until
	tick := time.NewTicker(followInterval)
	defer tick.Stop()
	for {
		w.printProgress(t)
		if until(t) {
			return t, nil
		}
		select {
		case <-ctx.Done():
			return t, ctx.Err()
		case <-tick.C:
		}
		now, err := w.read(ctx, t)
		if err != nil {
			return t, err
		}
		if t = now; w.failure != "" {
			w.watch.status = nil // A failed read is no evidence that the controller is down.
		} else if warning := w.watch.check(ctx, t, w.Now()); warning != "" {
			w.clear()
			w.printf("warning: %s", warning)
		}
	}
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
	return show, repeat(followInterval, func() {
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

func (w *taskFollower) printf(format string, a ...any) {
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
		w.clear()
		what, instead := "read the change of task/"+t.Name, ""
		if !task.PickedUp(t) {
			what, instead = "picked up task/"+t.Name, fmt.Sprintf(". The task has not started. To delete the task: %s",
				advice.Kubectl("delete etcdmembertasks", t.Name).In(t.Namespace))
		}
		w.printf("warning: no controller has %s for %s; %s%s", what, pickUpTimeout, w.watch.adviseCheck("runs and watches namespace "+t.Namespace), instead)
	}
	for _, text := range w.warnings.add(t.Status.Warnings) {
		w.clear()
		w.printf("warning: %s", text)
	}
	if w.redraw {
		w.drawPage(t)
		return
	}
	w.logChanges(t)
	w.heartbeat(t)
	w.last = t
}

const (
	// noWrap and wrap turn a terminal's line wrapping off and on. A page without wrapped lines can be drawn over.
	noWrap = "\x1b[?7l"
	wrap   = "\x1b[?7h"
)

// drawPage draws the task over the previous page.
func (w *taskFollower) drawPage(t *v1alpha1.EtcdMemberTask) {
	width, height := screen.Size(w.ErrOut)
	t, route := t.DeepCopy(), w.route()
	t.Status.Message = route.Message(t.Status.Message)
	for i, c := range t.Status.Conditions {
		t.Status.Conditions[i].Message = route.Message(c.Message)
	}
	text := printer.TaskPage(t, w.Now(), width)
	if w.failure != "" {
		text += printer.Break("NOT CURRENT: "+printer.Sanitize(w.failure), width) + "\n"
	}
	text = fitToHeight(text, height)
	var b strings.Builder
	b.WriteString(noWrap)
	if w.drawn > 0 {
		fmt.Fprintf(&b, "\x1b[%dA", w.drawn)
	}
	b.WriteString(strings.ReplaceAll(text, "\n", "\x1b[K\n"))
	b.WriteString("\x1b[J" + wrap)
	w.drawn = strings.Count(text, "\n")
	_, _ = io.WriteString(w.ErrOut, b.String())
}

// fitToHeight shortens a page to the height of the terminal, because lines that have scrolled away cannot be redrawn. The first line is kept for
// the progress, and the last lines for the current step and reason. A height of 0 means that the height is unknown.
func fitToHeight(page string, height int) string {
	lines := slices.Collect(strings.Lines(page))
	room := max(height-1, 1) // the cursor is below the page
	if height <= 0 || len(lines) <= room {
		return page
	}
	return lines[0] + strings.Join(lines[len(lines)-room+1:], "")
}

// clear removes the page, so that a permanent line can be printed.
func (w *taskFollower) clear() {
	if w.redraw && w.drawn > 0 {
		fmt.Fprintf(w.ErrOut, "\x1b[%dA\x1b[J", w.drawn)
		w.drawn = 0
	}
}

// finish removes the page, because the result is printed next. If there is no result, the last page stays.
func (w *taskFollower) finish() { w.clear() }
