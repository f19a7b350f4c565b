package kubeclient

import (
	"context"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
)

// Settle calls step until step returns true or an error. If that takes longer than settleWithin, Settle returns false and no error.
func Settle(ctx context.Context, step func() (bool, error)) (bool, error) {
	// Do not pass the deadline to the step, because an interrupted request would look like a failure.
	err := wait.PollUntilContextTimeout(ctx, settleAgain, settleWithin, true, func(context.Context) (bool, error) { return step() })
	if wait.Interrupted(err) && ctx.Err() == nil {
		return false, nil
	}
	return err == nil, err
}

const (
	// settleWithin is how long one call of Settle waits for other controllers. The next call continues any unfinished work.
	settleWithin = 10 * time.Second
	// settleAgain is the interval between two calls of the step.
	settleAgain = 25 * time.Millisecond
)
