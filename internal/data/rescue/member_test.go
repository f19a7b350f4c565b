package rescue

import (
	"encoding/binary"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"go.etcd.io/bbolt"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/server/v3/lease/leasepb"
	"go.etcd.io/etcd/server/v3/storage/wal"
	"go.etcd.io/etcd/server/v3/storage/wal/walpb"
	"go.etcd.io/raft/v3/raftpb"
	"go.uber.org/zap"
	"google.golang.org/protobuf/proto"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/backend"
)

const pageSize = 4096

func TestMain(m *testing.M) {
	wal.SegmentSizeBytes = 4 << 20 // The tests would spend most of their time reading zeros.
	os.Exit(m.Run())
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// fakeMember writes a data directory as a follower does, with one commit for each entry. test/e2e/process has directories of real etcd.
type fakeMember struct {
	t           *testing.T
	dir         string
	db          *bbolt.DB
	log         *wal.WAL
	index, term uint64
	revision    int64
	keys        map[string]*mvccpb.KeyValue
	// While isLagging is true, entries reach the database but not the WAL, as if the database came from the leader.
	isLagging bool
}

func newFakeMember(t *testing.T) *fakeMember {
	m := &fakeMember{t: t, dir: t.TempDir(), term: 2, revision: 1, keys: map[string]*mvccpb.KeyValue{}}
	must(t, os.MkdirAll(m.path(""), 0o700))
	metadata, err := proto.Marshal(&pb.Metadata{NodeID: new(uint64(1)), ClusterID: new(uint64(1))})
	must(t, err)
	m.log, err = wal.Create(zap.NewNop(), filepath.Join(m.dir, "member", "wal"), metadata)
	must(t, err)
	m.log.SetUnsafeNoFsync()
	m.db, err = bbolt.Open(m.path("db"), 0o600, &bbolt.Options{PageSize: pageSize, NoSync: true, NoGrowSync: true, NoFreelistSync: true})
	must(t, err)
	must(t, m.db.Update(func(tx *bbolt.Tx) error {
		return errors.Join(put(tx, "alarm", "none", nil), put(tx, backend.BucketKey, "none", nil), put(tx, backend.BucketLease, "none", nil),
			put(tx, backend.BucketMeta, "storageVersion", []byte("3.7.0")))
	}))
	return m
}

// path returns the path of a file in member/snap.
func (m *fakeMember) path(name string) string { return filepath.Join(m.dir, "member", "snap", name) }

func (m *fakeMember) marshal(message proto.Message) []byte {
	data, err := proto.Marshal(message)
	must(m.t, err)
	return data
}

func (m *fakeMember) state() *raftpb.HardState {
	return &raftpb.HardState{Term: new(m.term), Commit: new(m.index)}
}

func (m *fakeMember) apply(r *pb.InternalRaftRequest, change func(*bbolt.Tx) error) {
	m.index++
	if !m.isLagging {
		r.Header = &pb.RequestHeader{ID: m.index}
		must(m.t, m.log.Save(m.state(), []*raftpb.Entry{{Term: new(m.term), Index: new(m.index), Data: m.marshal(r)}}))
	}
	must(m.t, m.db.Update(func(tx *bbolt.Tx) error { return errors.Join(change(tx), setApplied(tx, m.index, m.term)) }))
}

func (m *fakeMember) addRecord(r *pb.InternalRaftRequest, kv *mvccpb.KeyValue) {
	m.revision++
	revision := backend.Revision{Main: m.revision, Tombstone: kv.GetVersion() == 0}
	m.apply(r, func(tx *bbolt.Tx) error { return put(tx, backend.BucketKey, string(revision.Bytes()), m.marshal(kv)) })
}

func keyName(i int) string { return fmt.Sprintf("key-%03d", i) }

// putKeys writes the keys from first up to, and without, end. Two values fill a leaf page.
func (m *fakeMember) putKeys(first, end int) {
	for i := first; i < end; i++ {
		key, next := keyName(i), m.revision+1
		kv := &mvccpb.KeyValue{Key: []byte(key), Value: fmt.Append(nil, next, strings.Repeat("v", 850)), CreateRevision: next, ModRevision: next, Version: 1}
		if old := m.keys[key]; old != nil {
			kv.CreateRevision, kv.Version = old.GetCreateRevision(), old.GetVersion()+1
		}
		m.keys[key] = kv
		m.addRecord(&pb.InternalRaftRequest{Put: &pb.PutRequest{Key: kv.GetKey(), Value: kv.GetValue()}}, kv)
	}
}

func (m *fakeMember) deleteKey(i int) {
	key := []byte(keyName(i))
	delete(m.keys, string(key))
	m.addRecord(&pb.InternalRaftRequest{DeleteRange: &pb.DeleteRangeRequest{Key: key}}, &mvccpb.KeyValue{Key: key})
}

func (m *fakeMember) grant(id int64) {
	m.apply(&pb.InternalRaftRequest{LeaseGrant: &pb.LeaseGrantRequest{ID: id, TTL: 60}}, func(tx *bbolt.Tx) error {
		return put(tx, backend.BucketLease, leaseKey(id), m.marshal(&leasepb.Lease{ID: id, TTL: 60}))
	})
}

func (m *fakeMember) revoke(id int64) {
	m.apply(&pb.InternalRaftRequest{LeaseRevoke: &pb.LeaseRevokeRequest{ID: id}}, func(tx *bbolt.Tx) error { return put(tx, backend.BucketLease, leaseKey(id), nil) })
}

// compact removes all records except the current ones. The old pages stay in the file as free pages.
func (m *fakeMember) compact() {
	m.apply(&pb.InternalRaftRequest{Compaction: &pb.CompactionRequest{Revision: m.revision}}, func(tx *bbolt.Tx) (err error) {
		isCurrent := map[int64]bool{}
		for _, kv := range m.keys {
			isCurrent[kv.GetModRevision()] = true
		}
		for revision := range m.revision + 1 {
			for _, isTombstone := range []bool{false, true} {
				if !isCurrent[revision] {
					err = errors.Join(err, put(tx, backend.BucketKey, string(backend.Revision{Main: revision, Tombstone: isTombstone}.Bytes()), nil))
				}
			}
		}
		at := backend.Revision{Main: m.revision}.Bytes()
		return errors.Join(err, put(tx, backend.BucketMeta, backend.MetaScheduled, at), put(tx, backend.BucketMeta, backend.MetaFinished, at))
	})
}

// catchUp records the leader's snapshot in the WAL, which leaves a gap in its entries.
func (m *fakeMember) catchUp() {
	m.isLagging = false
	must(m.t, m.log.SaveSnapshot(&walpb.Snapshot{Index: new(m.index), Term: new(m.term), ConfState: &raftpb.ConfState{Voters: []uint64{1, 2, 3}}}))
	must(m.t, m.log.Save(m.state(), nil))
}

func (m *fakeMember) copyDatabase() []byte {
	var copied strings.Builder
	must(m.t, m.db.View(func(tx *bbolt.Tx) error {
		_, err := tx.WriteTo(&copied)
		return err
	}))
	return []byte(copied.String())
}

func (m *fakeMember) write(name string, db []byte) { must(m.t, os.WriteFile(m.path(name), db, 0o600)) }

// stop closes the files. If there is a path of child positions, stop then zeroes the page that the path leads to from the root of bucket key.
func (m *fakeMember) stop(path ...int) {
	var id uint64
	must(m.t, m.db.View(func(tx *bbolt.Tx) error { id = uint64(tx.Bucket([]byte(backend.BucketKey)).Root()); return nil }))
	must(m.t, errors.Join(m.db.Close(), m.log.Close()))
	if len(path) == 0 {
		return
	}
	db, err := os.ReadFile(m.path("db"))
	must(m.t, err)
	for _, child := range path {
		page := db[id*pageSize:]
		if isBranch := binary.NativeEndian.Uint16(page[8:]) == 1; !isBranch {
			m.t.Fatalf("page %d is not a branch", id)
		}
		id = binary.NativeEndian.Uint64(page[24+16*child:])
	}
	clear(db[id*pageSize:][:pageSize])
	m.write("db", db)
}

func (m *fakeMember) examine(scan bool) *Data {
	d, err := Examine(m.t.Context(), Source{Data: m.dir, Scan: scan})
	must(m.t, err)
	m.t.Cleanup(d.Close)
	return d
}

func (m *fakeMember) plan(d *Data) *Plan {
	p, err := d.Plan(0)
	must(m.t, err)
	m.t.Logf("%s up to entry %d, with the losses %q", p.Base.Name(), p.Last, p.Losses)
	return p
}

// compare returns the keys that the base of a plan lacks or has in an old version, and the deleted keys that the base has.
func (m *fakeMember) compare(p *Plan) (lost, revived []string) {
	if p.Replays() {
		m.t.Fatalf("the base ends with entry %d of %d, so only etcd could make the result", p.Base.ConsistentIndex, p.Last)
	}
	wanted := maps.Clone(m.keys)
	for _, r := range newKeyspace(p.Base.Contents).current() {
		if kv := m.keys[r.Key]; kv == nil {
			revived = append(revived, r.Key)
		} else if kv.GetModRevision() == r.Main && backend.Sum(kv.GetValue()) == r.Value {
			delete(wanted, r.Key)
		}
	}
	return slices.Sorted(maps.Keys(wanted)), revived
}

func wantText(t *testing.T, texts []string, want string) {
	t.Helper()
	if !strings.Contains(strings.Join(texts, "\n"), want) {
		t.Errorf("got %q, want a text with %q", texts, want)
	}
}
