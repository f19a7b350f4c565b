package history

import (
	"context"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

const (
	// quiet is how long a watcher waits for an event before switching members. The load writes many times per second.
	quiet = 2 * time.Second
	// restlessness is how long a restless watcher stays with one member.
	restlessness = 5 * time.Second
	// retryInterval is the delay between two attempts.
	retryInterval = 100 * time.Millisecond
)

// watcher records all changes below a prefix, from the first revision on. It switches to the next member when the watch ends or is silent.
// A real client does the same when a member is replaced, and must not miss any event.
type watcher struct {
	cluster   Cluster
	endpoints []string
	prefix    string
	// restless makes the watcher switch members periodically, even without a problem.
	restless bool

	mu    sync.Mutex
	watch Watch
	// keys interns the key strings to save memory.
	keys map[string]string
	err  error
}

// newWatcher returns a watcher that starts on the member with the index first.
func newWatcher(name string, cluster Cluster, prefix string, first int) *watcher {
	n := len(cluster.Endpoints)
	first %= n
	endpoints := append(append(make([]string, 0, n), cluster.Endpoints[first:]...), cluster.Endpoints[:first]...)
	return &watcher{cluster: cluster, endpoints: endpoints, prefix: prefix, watch: Watch{Name: name, From: 1}, keys: map[string]string{}}
}

// run watches until ctx ends.
func (w *watcher) run(ctx context.Context) {
	for i := 0; ctx.Err() == nil; i++ {
		err := w.follow(ctx, w.endpoints[i%len(w.endpoints)])
		if ctx.Err() != nil {
			return
		}
		w.mu.Lock()
		w.watch.Resumed++
		w.err = err
		w.mu.Unlock()
		select {
		case <-ctx.Done():
		case <-time.After(retryInterval):
		}
	}
}

// follow watches on one member until the watch ends or is silent.
func (w *watcher) follow(ctx context.Context, endpoint string) error {
	client, err := w.cluster.Client(endpoint)
	if err != nil {
		return err
	}
	defer client.Close()
	// A member without a leader must return an error instead of staying silent.
	ctx, cancel := context.WithCancel(clientv3.WithRequireLeader(ctx))
	defer cancel()
	silence := time.NewTimer(quiet)
	defer silence.Stop()
	var leave <-chan time.Time
	if w.restless {
		leave = time.After(restlessness)
	}
	answers := client.Watch(ctx, w.prefix, clientv3.WithPrefix(), clientv3.WithRev(w.next()))
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-silence.C:
			return nil
		case <-leave:
			return nil
		case answer, open := <-answers:
			if !open {
				return nil
			}
			silence.Reset(quiet)
			if answer.CompactRevision != 0 {
				w.compacted(answer.CompactRevision)
			}
			if err := answer.Err(); err != nil {
				return err
			}
			w.record(answer.Events)
		}
	}
}

// next returns the revision at which to resume.
func (w *watcher) next() int64 {
	w.mu.Lock()
	defer w.mu.Unlock()
	if n := len(w.watch.Events); n > 0 && len(w.watch.Compacted) == 0 {
		return w.watch.Events[n-1].Revision + 1
	} else if n > 0 {
		return max(w.watch.Events[n-1].Revision+1, w.watch.Compacted[len(w.watch.Compacted)-1])
	}
	return w.watch.From
}

// compacted records that the next revision was compacted. Before the first event nothing is lost, because the prefix was empty.
func (w *watcher) compacted(revision int64) {
	next := w.next()
	w.mu.Lock()
	defer w.mu.Unlock()
	if len(w.watch.Events) == 0 {
		w.watch.From = max(next, revision)
		return
	}
	w.watch.Compacted = append(w.watch.Compacted, revision)
}

func (w *watcher) record(events []*clientv3.Event) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, e := range events {
		key, known := w.keys[string(e.Kv.Key)]
		if !known {
			key = string(e.Kv.Key)
			w.keys[key] = key
		}
		w.watch.Events = append(w.watch.Events, Event{
			Key: key, Value: string(e.Kv.Value), Deleted: e.Type == clientv3.EventTypeDelete, Revision: e.Kv.ModRevision,
		})
	}
}

// wait reports whether the watcher reaches a revision before ctx ends.
func (w *watcher) wait(ctx context.Context, revision int64) bool {
	for w.next() <= revision {
		select {
		case <-ctx.Done():
			return false
		case <-time.After(10 * time.Millisecond):
		}
	}
	return true
}

// seen returns the events so far, and the error that caused the last switch.
func (w *watcher) seen() (Watch, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.watch, w.err
}
