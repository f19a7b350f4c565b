package helperpod

import (
	"context"
	"encoding/json"
	"io"
	"sync"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/util/sleep"
)

// The kubelet reports a lost log as text with status 200, and a runtime can drop lines. So the agent repeats its last line, and the
// controller counts a silent log as unreadable.
const (
	repeatInterval = 5 * time.Second
	// MaxSilence is how long a readable Log can be without a line.
	MaxSilence = 30 * time.Second
)

// Log prints one report in JSON on each line.
type Log struct {
	mu   sync.Mutex
	out  io.Writer
	last []byte
}

// NewLog returns a log that repeats its last line until stop is called.
func NewLog(ctx context.Context, out io.Writer) (_ *Log, stop func()) {
	l := &Log{out: out}
	return l, sleep.Repeat(ctx, repeatInterval, func(context.Context) {
		l.mu.Lock()
		defer l.mu.Unlock()
		_, _ = l.out.Write(l.last) // The controller notices an unwritable log.
	})
}

// Print prints a report.
func (l *Log) Print(report any) error {
	text, err := json.Marshal(report)
	if err != nil {
		return err
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.last = append(text, '\n')
	_, err = l.out.Write(l.last)
	return err
}
