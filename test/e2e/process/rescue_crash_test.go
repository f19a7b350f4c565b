package process

import (
	"context"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/protobuf/proto"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/datadir"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// original is every event of a cluster, as a watch has delivered it. It has the cluster's hash also at revisions that the cluster has compacted.
type original struct {
	sync.Mutex
	events []*mvccpb.Event
}

func (o *original) revision() int64 {
	o.Lock()
	defer o.Unlock()
	if len(o.events) == 0 {
		return 1
	}
	return o.events[len(o.events)-1].Kv.ModRevision
}

func (o *original) follow(ctx context.Context, client *clientv3.Client) {
	for ctx.Err() == nil {
		for answer := range client.Watch(ctx, "", clientv3.WithPrefix(), clientv3.WithRev(o.revision()+1)) {
			o.Lock()
			o.events = append(o.events, answer.Events...)
			o.Unlock()
		}
	}
}

// hash is what HashKV returns at a revision after a compaction.
func (o *original) hash(t *testing.T, revision, compacted int64) uint32 {
	current := map[string]int{}
	for i, e := range o.events {
		if e.Kv.ModRevision <= revision {
			current[string(e.Kv.Key)] = i
		}
	}
	h, sub := crc32.New(crc32.MakeTable(crc32.Castagnoli)), uint64(0)
	h.Write([]byte("key"))
	for i, e := range o.events {
		at, deleted := e.Kv.ModRevision, e.Type == mvccpb.DELETE
		if sub++; i == 0 || o.events[i-1].Kv.ModRevision != at {
			sub = 0
		}
		if at > revision || (at <= compacted && (deleted || current[string(e.Kv.Key)] != i)) {
			continue
		}
		key, kv := binary.BigEndian.AppendUint64(append(binary.BigEndian.AppendUint64(nil, uint64(at)), '_'), sub), e.Kv
		if deleted {
			key, kv = append(key, 't'), &mvccpb.KeyValue{Key: kv.Key}
		}
		h.Write(append(key, e2e.MustGet[[]byte](t)(proto.Marshal(kv))...))
	}
	return h.Sum32()
}

// crash is what a member has left when it was killed under load.
type crash struct {
	set string
	original
	// dir is its data directory, with three files of the log. snapshot and older, a copy of a database, are from the time of the second.
	dir, snapshot, older string
	// end is the revision that the log leads to.
	end int64
}

func connect(t *testing.T, m *rawMember, password string) *clientv3.Client {
	config := clientv3.Config{Endpoints: []string{m.client}, Logger: zap.NewNop()}
	if password != "" {
		config.Username, config.Password = "root", password
	}
	client := e2e.MustGet[*clientv3.Client](t)(clientv3.New(config))
	t.Cleanup(func() { _ = client.Close() })
	return client
}

// mixedWrite is one request of the kinds that clients send. Some fail.
func mixedWrite(ctx context.Context, client *clientv3.Client, r *rand.Rand, seen int64) {
	key := func() string { return fmt.Sprintf("/k/%d/%d", r.IntN(20), r.IntN(20)) }
	value := fmt.Sprintf("%016x", r.Uint64()) + strings.Repeat("v", r.IntN(2000))
	switch n := r.IntN(100); {
	case n < 35:
		_, _ = client.Put(ctx, key(), value)
	case n < 40:
		_, _ = client.Put(ctx, key(), "the same value each time")
	case n < 70: // as Kubernetes writes
		k, revision := key(), int64(0)
		if got, err := client.Get(ctx, k); err == nil && len(got.Kvs) > 0 && n > 45 {
			revision = got.Kvs[0].ModRevision
		}
		_, _ = client.Txn(ctx).If(clientv3.Compare(clientv3.ModRevision(k), "=", revision)).Then(clientv3.OpPut(k, value)).Else(clientv3.OpGet(k)).Commit()
	case n < 76:
		nested := clientv3.OpTxn(nil, []clientv3.Op{clientv3.OpPut(key()+"/nested", value)}, nil)
		_, _ = client.Txn(ctx).Then(clientv3.OpPut(key(), value), clientv3.OpDelete(key()), nested).Commit()
	case n < 86:
		if lease, err := client.Grant(ctx, []int64{1, 3600}[n%2]); err == nil {
			k := key()
			_, _ = client.Put(ctx, k, value, clientv3.WithLease(lease.ID))
			_, _ = client.Put(ctx, k, "", clientv3.WithIgnoreValue(), clientv3.WithLease(lease.ID))
			_, _ = client.Put(ctx, key(), value, clientv3.WithLease(lease.ID))
			if n < 80 {
				_, _ = client.Revoke(ctx, lease.ID)
				_, _ = client.Put(ctx, k, value+"too late", clientv3.WithLease(lease.ID))
			}
		}
	case n < 97:
		_, _ = client.Delete(ctx, key())
	case n < 98:
		_, _ = client.Delete(ctx, fmt.Sprintf("/k/%d/", r.IntN(20)), clientv3.WithPrefix())
	case seen > 200:
		_, _ = client.Compact(ctx, seen-1-r.Int64N(150))
	}
}

// newCrash runs a cluster under load, kills it, and then lets the undamaged original tell what it has.
func newCrash(t *testing.T, set string, members int, password string, r *rand.Rand) *crash {
	c := newRawCluster(t, set, append([]string{"--bcrypt-cost=4"}, snapshotsOften[set]...)...)
	c.members = c.members[:members]
	for _, m := range c.members {
		m.paths.WAL = ""
	}
	c.startAll()
	first := c.members[0]
	if password != "" {
		e2e.EnableAuthentication(t, connect(t, first, ""), password)
	}
	client, dir := connect(t, first, password), t.TempDir()
	k := &crash{set: set, dir: filepath.Join(dir, "data"), snapshot: filepath.Join(dir, "snapshot.db"), older: filepath.Join(dir, "older.db")}
	ctx, cancel := context.WithCancel(t.Context())
	var load sync.WaitGroup
	defer func() { cancel(); load.Wait() }()
	load.Go(func() { k.follow(ctx, client) })
	for range 3 {
		r := rand.New(rand.NewPCG(r.Uint64(), 0))
		load.Go(func() {
			for ctx.Err() == nil {
				mixedWrite(ctx, client, r, k.revision())
			}
		})
	}
	write := func() {
		wanted := k.revision() + 100 + r.Int64N(200)
		e2e.Eventually(t, 2*time.Minute, func() error { return until(k.revision() >= wanted) })
	}
	// A transaction that fails fills the log, and not the database.
	fill := func(files int) {
		for large := strings.Repeat("x", 1<<20); len(logFiles(first.paths.Data)) < files && t.Context().Err() == nil; {
			_, _ = client.Txn(ctx).If(clientv3.Compare(clientv3.Version("none"), ">", 0)).Then(clientv3.OpPut("none", large)).Commit()
		}
	}
	write()
	fill(2)
	write()
	stream := e2e.MustGet[*clientv3.SnapshotResponse](t)(client.SnapshotWithVersion(ctx))
	file := e2e.MustGet[*os.File](t)(os.Create(k.snapshot))
	e2e.MustGet[int64](t)(file.ReadFrom(stream.Snapshot))
	must(t, file.Close())
	must(t, first.command.Process.Signal(syscall.SIGSTOP))
	time.Sleep(50 * time.Millisecond)
	copyTo(t, filepath.Join(first.paths.Data, "member/snap/db"), k.older)
	must(t, first.command.Process.Signal(syscall.SIGCONT))
	write()
	fill(3)
	write()
	for _, m := range c.members {
		c.stop(m, syscall.SIGKILL)
	}
	cancel()
	load.Wait()

	// With only one other voter the newest log wins the election, so that all of it is committed.
	newest := c.newest()
	must(t, os.CopyFS(k.dir, os.DirFS(newest.paths.Data)))
	c.start(newest)
	if members > 1 {
		c.start(map[bool]*rawMember{true: c.members[1], false: first}[newest == first])
	}
	c.ready(newest)
	client = connect(t, newest, password)
	ctx, cancel = context.WithCancel(t.Context())
	load.Go(func() { k.follow(ctx, client) })
	end := e2e.MustGet[*clientv3.PutResponse](t)(client.Put(ctx, "end", "")).Header.Revision
	e2e.Eventually(t, time.Minute, func() error { return until(k.revision() >= end) })
	cancel()
	load.Wait()
	k.end = end - 1
	for k.end > 1 && k.onlyExpired(k.end) {
		k.end--
	}
	// etcd's answer is comparable only when the compaction that it has resumed is over.
	e2e.Eventually(t, time.Minute, func() error {
		said, err := client.HashKV(t.Context(), newest.client, end)
		if err == nil && said.Hash != k.hash(t, end, said.CompactRevision) {
			return fmt.Errorf("the events do not give the hash of the original: %v", said)
		}
		return err
	})
	for _, m := range c.members {
		c.stop(m, syscall.SIGKILL)
		must(t, os.RemoveAll(m.paths.Data))
	}
	s := e2e.MustGet[*datadir.Survey](t)(datadir.Full(t.Context(), datadir.Paths{Data: k.dir}))
	plugin(t, "doctor", "--data-dir", k.dir).Contains(t, 0, "the data is intact")
	t.Logf("%s, %d members, password %q: revision %d in the database, %d in the log, compacted at %d", set, members, password, s.Revision, k.end, s.CompactRevision)
	return k
}

// onlyExpired says that a revision may be the expiry of a lease after the original's restart.
func (o *original) onlyExpired(revision int64) bool {
	leased := map[string]bool{}
	for _, e := range o.events {
		if e.Kv.ModRevision == revision && (e.Type != mvccpb.DELETE || !leased[string(e.Kv.Key)]) {
			return false
		}
		leased[string(e.Kv.Key)] = e.Kv.Lease != 0
	}
	return true
}

func until(done bool) error {
	if done {
		return nil
	}
	return e2e.ErrNotYet
}

func logFiles(data string) []string {
	files, _ := filepath.Glob(filepath.Join(data, "member/wal/*.wal"))
	return files
}

// copyTo replaces a file, which may be a link to another.
func copyTo(t *testing.T, from, to string) {
	t.Helper()
	data := e2e.MustGet[[]byte](t)(os.ReadFile(from))
	must(t, os.RemoveAll(to))
	must(t, os.WriteFile(to, data, 0o600))
}
