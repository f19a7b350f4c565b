package explore

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcdmember/kubectl-etcdmember/test/history"
)

const keyPrefix = "written-"

// writer writes each key once, with the key as the value. Unlike a history.Recorder, a writer can be checked after compactions and
// restores.
type writer struct {
	client  *clientv3.Client
	witness *history.Witness

	// writing is held during a write, and guards tried.
	writing sync.Mutex
	tried   int
	// isStopped is true while the operator has stopped all clients.
	isStopped atomic.Bool

	mu       sync.Mutex
	keys     []string
	answered time.Time
}

func (w *writer) write(ctx context.Context) error {
	w.writing.Lock()
	defer w.writing.Unlock()
	ctx, cancel := context.WithTimeout(ctx, 2*time.Second)
	defer cancel()
	w.tried++
	key := fmt.Sprintf("%s%06d", keyPrefix, w.tried)
	_, err := w.client.Put(ctx, key, key)
	w.mu.Lock()
	defer w.mu.Unlock()
	if err == nil {
		w.keys = append(w.keys, key)
	}
	if err == nil || errors.Is(err, rpctypes.ErrNoSpace) {
		w.answered = time.Now()
	}
	return err
}

func (w *writer) writeUntil(ctx context.Context, count int) (err error) {
	for err == nil && len(w.acknowledged()) < count {
		err = w.write(ctx)
	}
	return err
}

func (w *writer) loop(ctx context.Context) {
	for ; ctx.Err() == nil; time.Sleep(500 * time.Millisecond) {
		if !w.isStopped.Load() {
			_ = w.write(ctx) // shows as silence
		}
	}
}

// pause suspends writing while a function runs.
func (w *writer) pause(during func()) {
	w.writing.Lock()
	defer w.writing.Unlock()
	during()
}

// continueFrom takes over what another writer has written during a pause.
func (w *writer) continueFrom(other *writer) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.tried, w.keys = other.tried, append(w.keys, other.keys...)
}

func (w *writer) acknowledged() []string {
	w.mu.Lock()
	defer w.mu.Unlock()
	return slices.Clone(w.keys)
}

// silence returns the time since the last response, excluding stalls of the machine.
func (w *writer) silence() time.Duration {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.witness.Ran(w.answered, time.Now())
}

// lacks returns the keys that a member does not have.
func lacks(ctx context.Context, member *clientv3.Client, keys []string) ([]string, error) {
	answer, err := member.Get(ctx, keyPrefix, clientv3.WithPrefix())
	if err != nil {
		return nil, err
	}
	has := map[string]bool{}
	for _, kv := range answer.Kvs {
		has[string(kv.Key)] = string(kv.Key) == string(kv.Value)
	}
	return slices.DeleteFunc(slices.Clone(keys), func(key string) bool { return has[key] }), nil
}
