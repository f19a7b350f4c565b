package install

import (
	"context"
	"errors"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
)

// Options are what all operations share.
type Options struct {
	Client dynamic.Interface
	DryRun kubeapi.DryRun
	Report kubeapi.Reporter
	// Timeout is how long to wait for the effect of changes. 0 sets no limit.
	Timeout time.Duration
	// ForceConflicts overwrites fields that others have changed. AllowDowngrade installs an older schema over a newer one.
	ForceConflicts, AllowDowngrade bool
}

// deadline returns when a wait that begins now ends, or the zero time if it has no limit.
func (o Options) deadline() time.Time {
	if o.Timeout == 0 {
		return time.Time{}
	}
	return time.Now().Add(o.Timeout)
}

// pollInterval is how often an object is read while waiting for its installation or deletion.
const pollInterval = 100 * time.Millisecond

// errTimedOut is returned by poll when the deadline passes.
var errTimedOut = errors.New("timed out")

// poll calls done until the result is true. Once the deadline has passed, any error is replaced with errTimedOut, because a request may
// notice the deadline first. A zero deadline means no limit.
func poll(ctx context.Context, deadline time.Time, done func(context.Context) (bool, error)) error {
	if deadline.IsZero() {
		return wait.PollUntilContextCancel(ctx, pollInterval, true, done)
	}
	limited, cancel := context.WithDeadline(ctx, deadline)
	defer cancel()
	err := wait.PollUntilContextCancel(limited, pollInterval, true, done)
	if err != nil && ctx.Err() == nil && !time.Now().Before(deadline) {
		return errTimedOut
	}
	return err
}
