package invocation

import (
	"context"
	"fmt"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/sleep"
)

// HeartbeatInterval is the longest silence in a log, because CI systems end jobs that print nothing. The value allows for slow requests, so
// that a line is printed at least every 30 seconds.
const HeartbeatInterval = 15 * time.Second

// WithElapsed puts the elapsed time before a line of progress.
func WithElapsed(elapsed time.Duration, line string) string {
	return fmt.Sprintf("[%s] %s", max(elapsed, 0).Truncate(time.Second), line)
}

// Every calls do at each interval, in another goroutine. The returned function stops that, and waits for a call that is in progress.
func Every(interval time.Duration, do func()) (stop func()) {
	return sleep.Repeat(context.Background(), interval, func(context.Context) { do() })
}

// StartHeartbeat prints the elapsed time and the result of describe at regular intervals, until stop is called. It prints nothing on a terminal.
func (f *Factory) StartHeartbeat(describe func() string) (stop func()) {
	if screen.IsTerminal(f.ErrOut) {
		return func() {}
	}
	began := time.Now()
	return Every(HeartbeatInterval, func() { f.PrintMessage(f.ErrOut, WithElapsed(time.Since(began), describe())) })
}

// ReportActivity starts a heartbeat for work that has no progress to report. The activity is printed after the word "still".
func (f *Factory) ReportActivity(activity string) (stop func()) {
	return f.StartHeartbeat(func() string { return "still " + activity })
}
