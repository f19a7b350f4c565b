package agent

import (
	"context"
	"os"
	"syscall"
	"time"
)

// signals tracks the signals that the agent receives. SIGTERM and SIGINT stop the agent. The other signals are only forwarded to etcd.
type signals struct {
	received <-chan os.Signal
	// ending is the signal that stops the agent, or nil if none has arrived.
	ending os.Signal
}

// endsAgent says whether a signal ends the agent, and is not for etcd alone.
func endsAgent(s os.Signal) bool { return s == syscall.SIGTERM || s == syscall.SIGINT }

// hasPending says whether signals have arrived that are not handled yet.
func (s *signals) hasPending() bool { return len(s.received) > 0 }

// end drains the signals that arrived while etcd was not running, and returns the signal that stops the agent, if any. Other signals are
// discarded.
func (s *signals) end() os.Signal {
	for {
		select {
		case received := <-s.received:
			if endsAgent(received) {
				s.ending = received
			}
		default:
			return s.ending
		}
	}
}

// interrupt returns a context that also ends when a signal arrives, so that no step delays the agent's end.
func (s *signals) interrupt(ctx context.Context) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancel(ctx)
	go func() {
		tick := time.Tick(100 * time.Millisecond)
		for {
			select {
			case <-ctx.Done():
				return
			case <-tick:
				if s.hasPending() {
					cancel()
					return
				}
			}
		}
	}()
	return ctx, cancel
}
