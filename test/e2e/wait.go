package e2e

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// lastLook is the timeout of the final check. The condition may have become true while the machine was stalled.
const lastLook = 10 * time.Second

// WaitFor polls until check returns nil, and logs the elapsed time. After the timeout, check runs one last time.
func WaitFor(t testing.TB, within time.Duration, what string, check func(context.Context) error) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), within)
	defer cancel()
	begun, late := time.Now(), false
	var last error
	for {
		err := check(ctx)
		if err == nil {
			t.Logf("%s: after %s", what, time.Since(begun).Round(10*time.Millisecond))
			return
		}
		if ctx.Err() == nil {
			last = err
		}
		if late {
			t.Fatalf("%s: not within %s: %v", what, within, last)
		}
		select {
		case <-ctx.Done():
			late = true
			ctx, cancel = context.WithTimeout(t.Context(), lastLook)
			defer cancel()
		case <-time.After(lab.Pause(begun)):
		}
	}
}

const (
	// MemberTimeout is the default timeout for querying one member.
	MemberTimeout = 2 * time.Second
	// Patiently is the flag for commands that are not retried, in tests that are not about the timeout.
	Patiently = "--member-timeout=30s"
	// Settled is a timeout that is long enough even on a busy machine.
	Settled = 3 * time.Minute
)

// Eventually tries until there is no error, or time is up.
func Eventually(t *testing.T, limit time.Duration, try func() error) {
	t.Helper()
	deadline := time.Now().Add(limit)
	for {
		begun := time.Now()
		err := try()
		if err == nil {
			return
		}
		if time.Now().After(deadline) {
			t.Fatalf("not within %s: %v", limit, err)
		}
		// Each attempt may run the plugin. Back off, so that a waiting test leaves CPU time for parallel tests.
		time.Sleep(max(100*time.Millisecond, min(2*time.Since(begun), 2*time.Second)))
	}
}

// ErrNotYet tells a polling function to keep waiting.
var ErrNotYet = errors.New("not yet")

// Step runs a subtest that later subtests depend on. A failure ends the test, because the later subtests would only time out.
func Step(t *testing.T, name string, step func(*testing.T)) {
	t.Helper()
	if !t.Run(name, step) {
		t.FailNow()
	}
}
