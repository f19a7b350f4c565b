package history

import (
	"sync"
	"testing"
	"time"
)

const (
	// blink is how long a Witness sleeps.
	blink = 50 * time.Millisecond
	// overslept is the wake-up delay that counts as a stall. Shorter delays are common on a busy machine.
	overslept = 500 * time.Millisecond
)

// Witness detects stalls of the whole machine. No program runs during a stall, so a missing response during a stall proves nothing.
type Witness struct {
	mu sync.Mutex
	// awake is when the machine was last seen to run.
	awake time.Time
	still []standstill
}

type standstill struct{ begin, end time.Time }

// StartWitness detects stalls until the test ends.
func StartWitness(t testing.TB) *Witness {
	w, done := &Witness{awake: time.Now()}, make(chan struct{})
	go func() {
		for {
			select {
			case <-done:
				return
			case <-time.After(blink):
				w.look(time.Now())
			}
		}
	}()
	t.Cleanup(func() { close(done) })
	return w
}

// look records that the machine is running, and records a stall if the call is long overdue.
func (w *Witness) look(now time.Time) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if due := w.awake.Add(blink); now.Sub(due) > overslept {
		w.still = append(w.still, standstill{due, now})
	}
	if now.After(w.awake) {
		w.awake = now
	}
}

// Ran returns the time between begin and end, minus stalls. Use the result to check time limits. Neither time may be before the start of
// the Witness.
func (w *Witness) Ran(begin, end time.Time) time.Duration {
	w.look(time.Now()) // The caller may have woken up first.
	w.mu.Lock()
	defer w.mu.Unlock()
	length := end.Sub(begin)
	ran := length
	for _, s := range w.still {
		ran -= max(0, min(s.end.Sub(begin), length)-max(s.begin.Sub(begin), 0))
	}
	return ran
}
