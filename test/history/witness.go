package history

import (
	"sync"
	"testing"
	"time"
)

const (
	// blink is how long a Witness sleeps.
	blink = 50 * time.Millisecond
	// overslept is how late it must wake up to say that the machine stood still. On a busy one it is late by less all the time.
	overslept = 500 * time.Millisecond
)

// Witness knows when the machine itself stood still. No program ran then, so that nobody's silence says anything.
type Witness struct {
	mu sync.Mutex
	// awake is when the machine was last seen to run.
	awake time.Time
	still []standstill
}

type standstill struct{ begin, end time.Time }

// StartWitness begins to look whether the machine runs, until the end of the test.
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

// look notes that the machine runs at that time, and that it stood still if it was to be looked at long before.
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

// Ran is for how long the machine ran between two times, which are not before the Witness was started. Whatever must happen within
// a while is judged by that.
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
