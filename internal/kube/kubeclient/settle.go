package kubeclient

import (
	"context"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
)

// Settle calls step until step returns true or an error. If that takes longer than settleTimeout, Settle returns false and no error.
func Settle(ctx context.Context, step func() (bool, error)) (bool, error) {
	// Do not pass the deadline to the step, because an interrupted request would look like a failure.
	err := wait.PollUntilContextTimeout(ctx, settleInterval, settleTimeout, true, func(context.Context) (bool, error) { return step() })
	if wait.Interrupted(err) && ctx.Err() == nil {
		return false, nil
	}
	return err == nil, err
}

const (
	// settleTimeout is how long one call of Settle waits for other controllers. The next call continues any unfinished work.
	settleTimeout = 10 * time.Second
	// settleInterval is the interval between two calls of the step.
	settleInterval = 25 * time.Millisecond
)
