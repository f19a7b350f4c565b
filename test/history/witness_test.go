package history

import (
	"context"
	"errors"
	"testing"
	"time"
)

// stoodStill is a Witness that began to look at a time, since when the machine stood still from 2 s to 5 s and from 8 s to 9 s.
func stoodStill(begun time.Time) *Witness {
	w := &Witness{awake: begun}
	for at := blink; at <= 10*time.Second; at += blink {
		if at > 2*time.Second && at < 5*time.Second || at > 8*time.Second && at < 9*time.Second {
			continue
		}
		w.look(begun.Add(at))
	}
	return w
}

func TestWitness(t *testing.T) {
	begun := time.Now().Add(-10 * time.Second)
	w := stoodStill(begun)
	for _, test := range []struct{ from, to, want time.Duration }{
		{0, 2 * time.Second, 2 * time.Second},
		{1 * time.Second, 6 * time.Second, 2*time.Second + blink},
		{3 * time.Second, 4 * time.Second, 0},
		{4 * time.Second, 7 * time.Second, 2 * time.Second},
		{6 * time.Second, 8500 * time.Millisecond, 2*time.Second + blink},
		{0, 10 * time.Second, 6*time.Second + 2*blink},
	} {
		if got := w.Ran(begun.Add(test.from), begun.Add(test.to)); got != test.want {
			t.Errorf("from %s to %s it ran for %s: want %s", test.from, test.to, got, test.want)
		}
	}

	// A machine that is only busy wakes it late, and goes on.
	busy := &Witness{awake: begun}
	for at := time.Duration(0); at <= 10*time.Second; at += overslept {
		busy.look(begun.Add(at))
	}
	if got := busy.Ran(begun, begun.Add(10*time.Second)); got != 10*time.Second {
		t.Errorf("a busy machine ran for %s of 10s", got)
	}

	// It was not sampled since it went on.
	late := &Witness{awake: begun}
	if got := late.Ran(begun, begun.Add(10*time.Second)); got != blink {
		t.Errorf("it ran for %s: want %s", got, blink)
	}
}

// TestWitnessLooks: while the machine runs it is seen to.
func TestWitnessLooks(t *testing.T) {
	w := StartWitness(t)
	w.mu.Lock()
	first := w.awake
	w.mu.Unlock()
	eventually(t, "it looks again", func(context.Context) error {
		w.mu.Lock()
		defer w.mu.Unlock()
		if !w.awake.After(first) {
			return errors.New("it has not")
		}
		return nil
	})
}
