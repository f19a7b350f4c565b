package process

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"syscall"
	"testing"
	"time"

	"go.etcd.io/bbolt"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/rebuild"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// oddRequest draws from all that the API allows, with so few keys, values and leases that many requests repeat each other or fail.
func oddRequest(r *rand.Rand, depth int) clientv3.Op {
	key := func() string { return fmt.Sprintf("%d/%d", r.IntN(3), r.IntN(4)) }
	value := fmt.Sprint([]uint64{0, 1, r.Uint64()}[r.IntN(3)])
	if depth < 2 && r.IntN(2) == 0 {
		result := []string{"=", "!=", "<", ">"}[r.IntN(4)]
		condition := []clientv3.Cmp{
			clientv3.Compare(clientv3.ModRevision(key()), result, r.IntN(2)*r.IntN(300)),
			clientv3.Compare(clientv3.CreateRevision(key()[:2]), result, r.IntN(2)*r.IntN(300)).WithPrefix(),
			clientv3.Compare(clientv3.Version(key()), result, r.IntN(3)),
			clientv3.Compare(clientv3.Value(key()), result, value),
			clientv3.Compare(clientv3.LeaseValue(key()), result, r.IntN(3)),
		}[r.IntN(5)]
		return clientv3.OpTxn([]clientv3.Cmp{condition}, []clientv3.Op{oddRequest(r, depth+1), oddRequest(r, depth+1)}, []clientv3.Op{oddRequest(r, depth+1)})
	}
	ops := []clientv3.Op{
		clientv3.OpPut(key(), value, clientv3.WithLease(clientv3.LeaseID(1+r.IntN(2)))),
		clientv3.OpDelete(key()),
		clientv3.OpDelete(key()[:2], clientv3.WithPrefix()),
		clientv3.OpDelete(key(), clientv3.WithFromKey()),
		clientv3.OpGet(key(), clientv3.WithRev(r.Int64N(300))),
		clientv3.OpPut(key(), value),
	}
	if depth == 0 { // etcd panics on these if their transaction has deleted the key
		ops = slices.Insert(ops, 0, clientv3.OpPut("0/0", "", clientv3.WithIgnoreValue()), clientv3.OpPut(key(), value, clientv3.WithIgnoreLease()))
	}
	return ops[min(r.IntN(12), len(ops)-1)]
}

// TestRescueNoFalseAlarm: whatever clients ask for, each commit of real etcd fits its WAL.
func TestRescueNoFalseAlarm(t *testing.T) {
	tier.In(t, tier.Local, tier.SoakMatrix)
	t.Parallel()
	r, sets, requests := seeds.Rand(t), []string{"etcd37"}, 600
	if e2e.Soaking() {
		sets, requests = slices.Sorted(maps.Keys(snapshotsOften)), 1500
	}
	for _, set := range sets {
		k, ctx := startRecording(t, set), t.Context()
		leases, compactAt := pb.NewLeaseClient(k.client.ActiveConnection()), int64(0)
		for i := range requests {
			switch n := r.IntN(100); {
			case i == 50:
				k.fillSegment()
			case i%200 == 170:
				// A nested transaction can delete a key and put the key again. If etcd compacts at that revision, etcd loses the put.
				compactAt = e2e.MustGet[*clientv3.PutResponse](t)(k.client.Put(ctx, "compact", "here")).Header.Revision
			case i%200 == 199:
				e2e.MustGet[*clientv3.CompactResponse](t)(k.client.Compact(ctx, compactAt, clientv3.WithCompactPhysical()))
			case n < 5:
				_, _ = leases.LeaseGrant(ctx, &pb.LeaseGrantRequest{ID: 1 + r.Int64N(2), TTL: 3600})
			case n < 8:
				_, _ = leases.LeaseRevoke(ctx, &pb.LeaseRevokeRequest{ID: 1 + r.Int64N(2)})
			default:
				_, _ = k.client.Do(ctx, oddRequest(r, 0))
			}
			if i > 200 && i%19 == 0 {
				k.note(false)
			}
		}
		k.stop(k.members[0], syscall.SIGKILL)
		for _, m := range k.moments {
			plugin(t, "doctor", "--data-dir", k.lay(t, k.commits[m.commit], k.wal[:m.walEnd])).Contains(t, 0, "the data is intact")
		}
	}
}

// TestRescueSeeded: a WAL that was begun on a database with keys has the first entry, and still does not replace that database.
func TestRescueSeeded(t *testing.T) {
	t.Parallel()
	c, m, client := alone(t, "etcd36")
	for _, key := range []string{"new-0", "old-0", "old-1"} { // the first is written again
		e2e.MustGet[*clientv3.PutResponse](t)(client.Put(t.Context(), key, "old"))
	}
	c.stop(m, syscall.SIGTERM)
	must(t, os.RemoveAll(m.paths.WALDir()))
	db := e2e.MustGet[*bbolt.DB](t)(bbolt.Open(filepath.Join(m.paths.Data, "member/snap/db"), 0o600, nil))
	must(t, errors.Join(db.Update(func(tx *bbolt.Tx) error {
		return errors.Join(tx.DeleteBucket([]byte("meta")), tx.DeleteBucket([]byte("members")))
	}), db.Close()))
	c.startAll()
	for i := range 3 {
		e2e.MustGet[*clientv3.PutResponse](t)(client.Put(t.Context(), fmt.Sprint("new-", i), "value"))
	}
	c.stop(m, syscall.SIGTERM)
	if said, file := followDoctor(t, c.path, m.paths.Data); !said.Intact || len(stateIn(t, file)) != 5 {
		t.Errorf("got %+v and the keys %v, want intact and 5 keys", said, stateIn(t, file))
	}
}

// TestRescueOlderCopy: a directory that was copied aside is judged as any other, and a later snapshot shows what it lacks.
func TestRescueOlderCopy(t *testing.T) {
	t.Parallel()
	c, m, client := alone(t, "etcd36")
	aside, later := filepath.Join(t.TempDir(), "member.bak"), filepath.Join(t.TempDir(), "later.db")
	e2e.MustGet[*clientv3.PutResponse](t)(client.Put(t.Context(), "early", "value"))
	c.stop(m, syscall.SIGTERM)
	must(t, os.CopyFS(aside, os.DirFS(filepath.Join(m.paths.Data, "member"))))
	c.startAll()
	e2e.MustGet[*clientv3.PutResponse](t)(client.Put(t.Context(), "late", "value"))
	must(t, os.WriteFile(later, snapshotOf(t, c), 0o600))
	plugin(t, "doctor", "--data-dir", aside).Contains(t, 0, "intact")
	plugin(t, "rescue", aside, "--base", later, "--etcd", c.path, "--to", later+".new").Contains(t, 3, "restore the snapshot directly")
}

// TestRescueWithoutThirdFounder: while a founding member has never started, etcd 3.5 records the cluster version 3.0.
func TestRescueWithoutThirdFounder(t *testing.T) {
	t.Parallel()
	c := newRawCluster(t, "etcd35")
	m := c.members[0]
	c.start(m)
	c.start(c.members[1])
	c.ready(m)
	request := e2e.MustGet[*http.Request](t)(http.NewRequestWithContext(t.Context(), http.MethodGet, m.client+"/version", http.NoBody))
	e2e.Eventually(t, time.Minute, func() error {
		if response, err := http.DefaultClient.Do(request); err == nil {
			defer response.Body.Close()
			if text, _ := io.ReadAll(response.Body); bytes.Contains(text, []byte(`"etcdcluster":"3.0.0"`)) {
				return nil
			}
		}
		return e2e.ErrNotYet
	})
	e2e.MustGet[*clientv3.PutResponse](t)(connect(t, m, "").Put(t.Context(), "key", "value"))
	c.stop(m, syscall.SIGTERM)
	if found := rebuild.Survey(t.Context(), m.paths.Data, restore.Job{}); found.Revision != 2 || found.Version != "" {
		t.Errorf("the survey finds revision %d and the version %q, want 2 and no version, because a restore would need an image of that version", found.Revision, found.Version)
	}
	must(t, os.Remove(filepath.Join(m.paths.Data, "member/snap/db")))
	if said, file := followDoctor(t, c.path, m.paths.Data); len(said.Recovery.Losses) > 0 || len(stateIn(t, file)) != 1 {
		t.Errorf("got %+v and the keys %v, want no loss and 1 key", said, stateIn(t, file))
	}
}

// TestRescue34: etcd 3.5 applies the WAL of 3.4, as in an upgrade.
func TestRescue34(t *testing.T) {
	t.Parallel()
	c, m, client := alone(t, "etcd34")
	for i := range 5 {
		e2e.MustGet[*clientv3.PutResponse](t)(client.Put(t.Context(), fmt.Sprint("key-", i), "value"))
	}
	c.stop(m, syscall.SIGTERM)
	plugin(t, "doctor", "--data-dir", m.paths.Data).Contains(t, 0, "intact")
	must(t, os.Remove(filepath.Join(m.paths.Data, "member/snap/db")))
	if said, file := followDoctor(t, newRawCluster(t, "etcd35").path, m.paths.Data); len(said.Recovery.Losses) > 0 || len(stateIn(t, file)) != 5 {
		t.Errorf("got %+v and the keys %v, want no loss and 5 keys", said, stateIn(t, file))
	}
}
