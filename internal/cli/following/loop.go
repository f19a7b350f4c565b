package following

import (
	"context"
	"errors"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/taskview"
)

const (
	// Interval is how often a task or an action is read. The status lists all steps, so none is missed. Reads survive a restart of the
	// API server, which would end a watch.
	Interval = time.Second
	// forbiddenRetryTimeout is how long to retry requests that are forbidden after they were permitted before. A restarted API server forbids all
	// requests until the RBAC roles are loaded (kubernetes#121635).
	forbiddenRetryTimeout = 2 * time.Minute
)

// errDeleted ends the loop, because the object that the command waits for no longer exists.
var errDeleted = errors.New("was deleted")

// Loop reads a task or some actions until they end, and prints their progress to standard error.
type Loop struct {
	factory *invocation.Factory
	// Redraw is true if progress is a block on a terminal, which is page.
	Redraw bool
	page   livePage
	// Failure describes the error of the last read. It is empty if that read has succeeded.
	Failure string
	// LastPermitted is the time of the most recent request that was not forbidden.
	LastPermitted time.Time
}

func NewLoop(f *invocation.Factory) Loop {
	return Loop{factory: f, Redraw: invocation.CanRedraw(f.ErrOut)}
}

// Repeat calls read and then show at each interval and after each signal on changed, until show returns true. changed may be nil.
func (l *Loop) Repeat(ctx context.Context, changed <-chan struct{}, read func(context.Context) error, show func() (isDone bool)) error {
	tick := time.Tick(Interval)
	for {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-tick:
		case <-changed:
		}
		if err := l.attempt(ctx, read); err != nil || show() {
			return err
		}
	}
}

// attempt calls read once. Most errors are only reported, because the controller continues in the meantime.
func (l *Loop) attempt(ctx context.Context, read func(context.Context) error) error {
	// If the API server stops responding, the screen must not keep showing an old state as current.
	bounded, cancel := context.WithTimeout(ctx, invocation.ReadTimeout)
	defer cancel()
	err := read(bounded)
	isRefused := apierrors.IsForbidden(err) || apierrors.IsUnauthorized(err)
	if !isRefused {
		l.LastPermitted = l.factory.Now()
	}
	deadline, limited := ctx.Deadline()
	switch {
	case err == nil:
		l.Failure = ""
	case ctx.Err() != nil, limited && !time.Now().Before(deadline): // The client may notice the deadline before ctx does.
	case errors.Is(err, errDeleted), isRefused && l.factory.Now().Sub(l.LastPermitted) > forbiddenRetryTimeout:
		return err
	default:
		l.fail(err.Error() + "; retrying")
	}
	return nil
}

// fail reports a failed read once. On a terminal, the page shows the message.
func (l *Loop) fail(message string) {
	if l.Failure != message && !l.Redraw {
		l.PrintLine("warning: " + message)
	}
	l.Failure = message
}

// PrintLine prints a permanent line.
func (l *Loop) PrintLine(text string) {
	l.ClearPage()
	l.factory.PrintMessage(l.factory.ErrOut, text)
}

// ShowPage draws a view over the previous page. hint says what an interrupt does.
func (l *Loop) ShowPage(view, hint string) {
	l.page.draw(l.factory.ErrOut, view+taskview.Footer(l.Failure, hint, l.factory.ViewOptions(l.factory.ErrOut)))
}

// ClearPage removes the page, for example because the result is printed next.
func (l *Loop) ClearPage() { l.page.draw(l.factory.ErrOut, "") }

// LeavePage lets the last page stay on the terminal. If a page is shown, redraw is called first.
func (l *Loop) LeavePage(redraw func()) {
	if l.page.rows > 0 {
		redraw()
		l.page = livePage{}
	}
}
