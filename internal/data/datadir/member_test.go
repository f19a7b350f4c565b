package datadir

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	bolt "go.etcd.io/bbolt"
	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/client/pkg/v3/types"
	"go.etcd.io/etcd/pkg/v3/traceutil"
	"go.etcd.io/etcd/server/v3/etcdserver/api/membership"
	"go.etcd.io/etcd/server/v3/etcdserver/api/snap"
	"go.etcd.io/etcd/server/v3/lease"
	"go.etcd.io/etcd/server/v3/storage/backend"
	"go.etcd.io/etcd/server/v3/storage/mvcc"
	"go.etcd.io/etcd/server/v3/storage/schema"
	"go.etcd.io/etcd/server/v3/storage/wal"
	"go.etcd.io/etcd/server/v3/storage/wal/walpb"
	"go.etcd.io/raft/v3/raftpb"
	"go.uber.org/zap"
	"google.golang.org/protobuf/proto"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/raftlog"
)

// segmentSize of the log of members made here, so that a few entries fill some. etcd's is 64 MB.
const segmentSize = 32 << 10

func TestMain(m *testing.M) {
	wal.SegmentSizeBytes = segmentSize
	os.Exit(m.Run())
}

const (
	selfID    = 0xa1
	clusterID = 0xc1
)

// member is a member that is written by etcd's own packages, as its server does, but one entry after the other. Real
// servers are in test/e2e.
type member struct {
	t     testing.TB
	paths Paths
	wal   *wal.WAL
	be    backend.Backend
	store mvcc.KV
	snaps *snap.Snapshotter

	index, term uint64
	valueSize   int
}

// newMember bootstraps a member of a cluster with that many voters, itself the first.
func newMember(t testing.TB, p Paths, voters int) *member {
	t.Helper()
	m := &member{t: t, paths: p, term: 2, valueSize: 200}
	must(t, os.MkdirAll(p.snap(), 0o700))
	m.snaps = snap.New(zap.NewNop(), p.snap())
	m.openBackend()
	members := schema.NewMembershipBackend(zap.NewNop(), m.be)
	members.MustCreateBackendBuckets()
	m.be.ForceCommit()
	metadata, err := proto.Marshal(&etcdserverpb.Metadata{NodeID: proto.Uint64(selfID), ClusterID: proto.Uint64(clusterID)})
	must(t, err)
	m.wal, err = wal.Create(zap.NewNop(), p.WALDir(), metadata)
	must(t, err)
	for i := range voters {
		m.log(1)
		members.MustSaveMemberToBackend(&membership.Member{
			ID:       types.ID(selfID + i),
			PeerURLs: []string{fmt.Sprintf("https://m%d:2380", i)},
			Name:     fmt.Sprintf("m%d", i),
		})
	}
	m.applied()
	return m
}

func (m *member) openBackend() {
	// A small map, or the database's file grows by 16 MB.
	m.be = backend.NewDefaultBackend(zap.NewNop(), m.paths.database(), backend.WithMmapSize(0))
	m.store = mvcc.New(zap.NewNop(), m.be, &lease.FakeLessor{}, mvcc.StoreConfig{})
}

// log writes entries to the log only.
func (m *member) log(n int) {
	m.t.Helper()
	for range n {
		m.index++
		entry := &raftpb.Entry{Index: new(m.index), Term: new(m.term), Data: make([]byte, m.valueSize)}
		for i := range entry.Data {
			entry.Data[i] = byte(m.index + uint64(i)*7 + 1)
		}
		entry.Data[0] = 4<<3 | 2 // as a write begins
		must(m.t, m.wal.Save(m.state(m.index-1), []*raftpb.Entry{entry}))
		must(m.t, m.wal.Save(m.state(m.index), nil))
	}
}

func (m *member) state(commit uint64) *raftpb.HardState {
	return &raftpb.HardState{Term: new(m.term), Vote: proto.Uint64(selfID), Commit: new(commit)}
}

// apply writes entries to the log and to the database.
func (m *member) apply(n int) {
	m.t.Helper()
	for range n {
		m.log(1)
		m.put(fmt.Sprintf("key-%03d", m.index%97))
		m.applied()
	}
}

// put writes to the database only.
func (m *member) put(key string) {
	value := make([]byte, m.valueSize)
	for i := range value {
		value[i] = byte(m.index + uint64(i))
	}
	m.store.Put([]byte(key), value, lease.NoLease)
}

// applied says in the database that all entries are applied.
func (m *member) applied() {
	tx := m.be.BatchTx()
	tx.LockOutsideApply()
	schema.UnsafeUpdateConsistentIndex(tx, m.index, m.term)
	tx.Unlock()
}

// version sets the database's storage version.
func (m *member) version(v string) {
	tx := m.be.BatchTx()
	tx.LockOutsideApply()
	tx.UnsafePut(schema.Meta, schema.MetaStorageVersionName, []byte(v))
	tx.Unlock()
}

// snapshot is what etcd does after --snapshot-count entries.
func (m *member) snapshot() {
	m.t.Helper()
	m.be.ForceCommit()
	m.saveSnapshot()
}

func (m *member) saveSnapshot() {
	m.t.Helper()
	conf := &raftpb.ConfState{Voters: []uint64{selfID}}
	must(m.t, m.snaps.SaveSnap(&raftpb.Snapshot{Metadata: &raftpb.SnapshotMetadata{Index: &m.index, Term: &m.term, ConfState: conf}}))
	must(m.t, m.wal.SaveSnapshot(&walpb.Snapshot{Index: new(m.index), Term: new(m.term), ConfState: conf}))
}

// receive is what etcd does with a snapshot from the leader, until the database would be replaced: distance entries are skipped.
func (m *member) receive(distance uint64) {
	m.t.Helper()
	m.be.ForceCommit()
	before, err := os.ReadFile(m.paths.database())
	must(m.t, err)
	m.index += distance
	m.put("received")
	m.applied()
	m.be.ForceCommit()
	received, err := os.ReadFile(m.paths.database())
	must(m.t, err)
	must(m.t, m.store.Close())
	must(m.t, m.be.Close())
	must(m.t, os.WriteFile(m.paths.database(), before, 0o600))
	must(m.t, os.WriteFile(m.paths.receivedDatabase(m.index), received, 0o600))
	m.saveSnapshot()
	must(m.t, m.wal.Save(m.state(m.index), nil))
	m.openBackend()
}

// close ends the member, and returns where its data is.
func (m *member) close() Paths {
	m.t.Helper()
	must(m.t, m.store.Close())
	must(m.t, m.be.Close())
	must(m.t, m.wal.Close())
	return m.paths
}

// typical is a member of three with some history: two snapshots, several segments, compacted, with deletions.
func typical(t testing.TB) *member {
	t.Helper()
	m := newMember(t, Paths{Data: filepath.Join(t.TempDir(), "data")}, 3)
	m.version("3.7.0")
	m.apply(150)
	m.snapshot()
	m.store.DeleteRange([]byte("key-010"), []byte("key-020"))
	done, err := m.store.Compact(traceutil.TODO(), 100)
	must(t, err)
	<-done
	m.apply(150)
	m.snapshot()
	m.apply(100)
	return m
}

// copyOf copies a data directory, so that a test can harm it.
func copyOf(t testing.TB, p Paths) Paths {
	t.Helper()
	c := Paths{Data: filepath.Join(t.TempDir(), "data")}
	must(t, os.CopyFS(c.Data, os.DirFS(p.Data)))
	if p.WAL != "" {
		c.WAL = filepath.Join(t.TempDir(), "wal")
		must(t, os.CopyFS(c.WAL, os.DirFS(p.WAL)))
	}
	return c
}

// edit changes a file.
func edit(t testing.TB, path string, change func(b []byte) []byte) {
	t.Helper()
	b, err := os.ReadFile(path)
	must(t, err)
	must(t, os.WriteFile(path, change(b), 0o600))
}

// logFiles are the log's files, in order.
func logFiles(t testing.TB, p Paths) []string {
	t.Helper()
	all, err := names(p.WALDir())
	must(t, err)
	var paths []string
	for _, s := range raftlog.Segments(p.WALDir(), all) {
		paths = append(paths, s.Path)
	}
	return paths
}

// end is where the log ends in a file.
func end(t testing.TB, path string) int {
	t.Helper()
	b, err := os.ReadFile(path)
	must(t, err)
	at := 0
	for rec := new(walpb.Record); ; {
		n := raftlog.ParseFrame(b[at:], rec)
		if n == 0 {
			return at
		}
		at += n
	}
}

// tear loses what was written to the last file of a log after a sector of a disk that is in the middle of a record.
func tear(t testing.TB, p Paths) {
	t.Helper()
	files := logFiles(t, p)
	edit(t, files[len(files)-1], func(b []byte) []byte {
		torn := 0
		at := 0
		for rec := new(walpb.Record); ; {
			n := raftlog.ParseFrame(b[at:], rec)
			if n == 0 {
				break
			}
			if sector := (at + n) / 512 * 512; sector > at+raftlog.FrameSize && sector < at+n {
				torn = sector
			}
			at += n
		}
		if torn == 0 {
			t.Fatal("no record is on two sectors")
		}
		clear(b[torn:])
		return b
	})
}

// pagesOf are the pages of a bucket's tree, by the kind that bbolt says.
func pagesOf(t testing.TB, path, bucket string) (branches, leaves []int) {
	t.Helper()
	db, err := bolt.Open(path, 0o600, &bolt.Options{ReadOnly: true, PreLoadFreelist: true})
	must(t, err)
	defer db.Close()
	must(t, db.View(func(tx *bolt.Tx) error {
		var walk func(id int)
		f, err := os.Open(path)
		must(t, err)
		defer f.Close()
		b, err := openBolt(t.Context(), f, path)
		must(t, err)
		walk = func(id int) {
			info, err := tx.Page(id)
			must(t, err)
			var buf []byte
			p, err := b.ReadPage(uint64(id), &buf)
			must(t, err)
			if info.Type == "leaf" {
				leaves = append(leaves, id)
				return
			}
			branches = append(branches, id)
			for i := range p.Count {
				walk(int(p.Child(i)))
			}
		}
		walk(int(tx.Bucket([]byte(bucket)).Root()))
		return nil
	}))
	return branches, leaves
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
