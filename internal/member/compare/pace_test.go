package compare

import (
	"context"
	"io"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
)

func TestPacer(t *testing.T) {
	type indexes struct{ committed, applied uint64 }
	// want has one letter for each status: "p" if the stream is paused after that status, and "r" if the stream is read.
	for name, c := range map[string]struct {
		statuses []indexes
		want     string
	}{
		"idle":                {[]indexes{{5, 5}, {5, 5}, {5, 5}}, "rrr"},
		"busy but keeping up": {[]indexes{{9, 5}, {19, 15}, {29, 19}}, "rrr"},
		"behind once":         {[]indexes{{9, 5}, {19, 5}, {29, 29}, {39, 39}, {49, 49}}, "rpprr"},
		"always behind":       {[]indexes{{9, 1}, {19, 2}, {29, 3}, {39, 4}, {49, 5}, {59, 6}, {69, 7}}, "rpprppr"},
	} {
		var p pacer
		var got strings.Builder
		now := time.Now()
		for _, s := range c.statuses {
			p.observe(&etcd.Status{RaftIndex: s.committed, RaftAppliedIndex: s.applied}, now)
			got.WriteString(map[bool]string{true: "p", false: "r"}[p.resumesAt.After(now)])
			now = now.Add(watchInterval)
		}
		if got.String() != c.want {
			t.Errorf("%s: got %s, want %s", name, &got, c.want)
		}
	}
}

func TestStreamIsNotReadDuringPause(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		pipe, w := io.Pipe()
		s := &stream{pipe: pipe, received: new(atomic.Int64)}
		s.ctx, s.cancel = context.WithCancelCause(t.Context())
		defer s.close()
		s.running.Go(func() { _, _ = w.Write([]byte("ab")) })
		timeOfRead := func() time.Duration {
			begun := time.Now()
			s.pace.observe(&etcd.Status{RaftIndex: 9, RaftAppliedIndex: 5}, begun)
			if _, err := s.Read(make([]byte, 1)); err != nil {
				t.Fatal(err)
			}
			return time.Since(begun)
		}
		if first, second := timeOfRead(), timeOfRead(); first != 0 || second != pause {
			t.Errorf("the reads took %s and %s, want 0s and %s", first, second, pause)
		}
	})
}
