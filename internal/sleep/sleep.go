// Package sleep waits in a way that a context can interrupt.
package sleep

import (
	"context"
	"time"
)

// For reports whether the time has passed before the context ended.
func For(ctx context.Context, d time.Duration) bool { return Until(ctx, nil, time.Now().Add(d)) }

// Until waits for a signal on wake, or for the deadline unless that is zero. It is false if the context has ended first.
func Until(ctx context.Context, wake <-chan struct{}, deadline time.Time) bool {
	var alarm <-chan time.Time
	if !deadline.IsZero() {
		alarm = time.After(time.Until(deadline))
	}
	select {
	case <-ctx.Done():
		return false
	case <-wake:
	case <-alarm:
	}
	return true
}
