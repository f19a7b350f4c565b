package e2e

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcdmember/kubectl-etcdmember/test/history"
)

// Gaps records the longest time between two successes, excluding stalls of the machine.
type Gaps struct {
	Witness    *history.Witness
	Mu         sync.Mutex
	successes  int
	last       time.Time
	Longest    time.Duration
	begin, end time.Time
}

func (g *Gaps) Succeed(at time.Time) {
	g.Mu.Lock()
	defer g.Mu.Unlock()
	if !g.last.IsZero() {
		g.see(at)
	}
	g.last = at
	g.successes++
}

// see records the gap from the last success to the given time.
func (g *Gaps) see(until time.Time) {
	if gap := g.Witness.Ran(g.last, until); gap > g.Longest {
		g.Longest, g.begin, g.end = gap, g.last, until
	}
}

// Want fails the test if nothing has succeeded, or if a gap exceeds most. The current gap counts too.
func (g *Gaps) Want(t *testing.T, what string, most time.Duration) {
	t.Helper()
	g.Mu.Lock()
	defer g.Mu.Unlock()
	if g.last.IsZero() {
		t.Errorf("%s: never", what)
		return
	}
	g.see(time.Now())
	t.Logf("%s: the longest gap is %s, from %s to %s", what, g.end.Sub(g.begin).Round(time.Millisecond), g.begin.Format(Clock), g.end.Format(Clock))
	if g.Longest > most {
		t.Errorf("%s: the longest gap is %s without the time in which the machine stood still: want %s at most", what, g.Longest.Round(time.Millisecond), most)
	}
}

// GiveUp is the request timeout of writers and readers. With a shorter timeout, gaps would measure the machine's load instead of the
// cluster.
const GiveUp = 3 * time.Second

const Clock = "15:04:05.000"

// Writer writes unique keys until stopped. Finish then checks that all acknowledged writes exist.
type Writer struct {
	Gaps
	client *clientv3.Client
	cancel context.CancelFunc
	done   chan struct{}
	acked  map[string]string
}

// StartWriter writes one key per interval. The client is closed when the test ends.
func StartWriter(t testing.TB, client *clientv3.Client, interval time.Duration) *Writer {
	t.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	w := &Writer{Witness: history.StartWitness(t), client: client, cancel: cancel, done: make(chan struct{}), acked: map[string]string{}}
	go func() {
		defer close(w.done)
		for i := 0; ctx.Err() == nil; i++ {
			key, value := fmt.Sprintf("writer/%06d", i), strings.Repeat(fmt.Sprint(i), 50)
			put, cancel := context.WithTimeout(ctx, GiveUp)
			_, err := client.Put(put, key, value)
			cancel()
			if err == nil {
				w.acked[key] = value
				w.Succeed(time.Now())
			}
			time.Sleep(interval)
		}
	}()
	t.Cleanup(func() { cancel(); <-w.done; _ = client.Close() })
	return w
}

// WriteFor waits for at least d, and until a write that began after the call is acknowledged.
func (w *Writer) WriteFor(t *testing.T, d time.Duration) {
	t.Helper()
	count := func() int {
		w.Mu.Lock()
		defer w.Mu.Unlock()
		return w.successes
	}
	want := count() + 2 // the first may have begun earlier
	time.Sleep(d)
	WaitFor(t, Settled, "a write is acknowledged", func(context.Context) error {
		if count() < want {
			return ErrNotYet
		}
		return nil
	})
}

// Stop ends the writing.
func (w *Writer) Stop() {
	w.cancel()
	<-w.done
}

// Finish stops writing, and checks every member.
func (w *Writer) Finish(t testing.TB, members map[string]*clientv3.Client) {
	t.Helper()
	w.Stop()
	if len(w.acked) == 0 {
		t.Fatal("nothing was acknowledged")
	}
	for name, client := range members {
		ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
		r, err := client.Get(ctx, "writer/", clientv3.WithPrefix())
		cancel()
		if err != nil {
			t.Fatalf("reading from %s: %v", name, err)
		}
		got := map[string]string{}
		for _, kv := range r.Kvs {
			got[string(kv.Key)] = string(kv.Value)
		}
		lost := 0
		for key, value := range w.acked {
			if got[key] != value {
				lost++
			}
		}
		if lost > 0 {
			t.Errorf("%s lacks %d of %d acknowledged writes", name, lost, len(w.acked))
		}
	}
	t.Logf("%d acknowledged writes are on all %d members", len(w.acked), len(members))
}

// Record starts a light load, or the full load in a soak test, where gaps are measured. A load uses a fixed amount of CPU time per second,
// so the full load of several clusters would starve the tests on a slow machine.
func Record(t *testing.T, cluster history.Cluster) *history.Recorder {
	t.Helper()
	if Soaking() {
		return history.Start(t, history.Options{Cluster: cluster})
	}
	return RecordLightly(t, cluster)
}

// RecordLightly starts the light load even in a soak test. It is for tests that do not measure gaps.
func RecordLightly(t *testing.T, cluster history.Cluster) *history.Recorder {
	t.Helper()
	return history.Start(t, history.Options{Cluster: cluster, Rate: 8, SampleInterval: 400 * time.Millisecond})
}
