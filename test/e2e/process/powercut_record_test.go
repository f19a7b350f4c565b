package process

import (
	"bufio"
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"go.etcd.io/bbolt"
	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/protobuf/proto"

	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lowcpu"
)

// commitsRarely makes etcd commit by the number of writes and not by the clock, so that a test can copy each commit.
var commitsRarely = []string{"--backend-batch-interval=1h", "--backend-batch-limit=12", "--max-snapshots=0", "--snapshot-count=100", "--unsafe-no-fsync"}

var pageSize = os.Getpagesize()

// state has a text for each key and each lease.
type state map[string]string

func describe(kv *mvccpb.KeyValue) string {
	return fmt.Sprintf("created %d, modified %d, version %d, lease %x, value %x", kv.CreateRevision, kv.ModRevision, kv.Version, kv.Lease, crc32.ChecksumIEEE(kv.Value))
}

func leaseName(id int64) string { return fmt.Sprintf("lease %x", id) }

// stateIn reads a snapshot with bbolt alone.
func stateIn(t *testing.T, file string) state {
	db, s := e2e.MustGet[*bbolt.DB](t)(bbolt.Open(file, 0, &bbolt.Options{ReadOnly: true})), state{}
	defer db.Close()
	must(t, db.View(func(tx *bbolt.Tx) error {
		return errors.Join(tx.Bucket([]byte("key")).ForEach(func(revision, value []byte) error {
			var kv mvccpb.KeyValue
			err := proto.Unmarshal(value, &kv)
			if s[string(kv.Key)] = describe(&kv); len(revision) > 17 {
				delete(s, string(kv.Key))
			}
			return err
		}), tx.Bucket([]byte("lease")).ForEach(func(id, _ []byte) error {
			s[leaseName(int64(binary.BigEndian.Uint64(id)))] = "granted"
			return nil
		}))
	}))
	return s
}

func (s state) differences(other state) (names []string) {
	both := maps.Clone(s)
	maps.Copy(both, other)
	return slices.DeleteFunc(slices.Sorted(maps.Keys(both)), func(name string) bool { return s[name] == other[name] })
}

// moment is the time after a request.
type moment struct {
	index uint64
	// truth is what etcd has answered.
	truth state
	// walEnd is the length of the WAL, and commit the position of the database in the recording.
	walEnd, commit int
	compacted      bool
}

// recording has a member's files at successive moments.
type recording struct {
	*rawCluster
	client  *clientv3.Client
	moments []moment
	commits [][]byte
	// wal is the only segment that is not purged, and purged what the cluster had when that began. snapshot is from before the first moment.
	wal      []byte
	walName  string
	purged   state
	snapshot string
	leases   []clientv3.LeaseID
}

func startRecording(t *testing.T, set string) *recording {
	c := newRawCluster(t, set, commitsRarely...)
	c.members = c.members[:1]
	c.startAll()
	return &recording{rawCluster: c, client: connect(t, c.members[0], "")}
}

// record runs a load whose first part is purged from the WAL, and keeps the files during its last part.
func record(t *testing.T, set string, r *rand.Rand) *recording {
	k := startRecording(t, set)
	for range 500 {
		k.request(r, 400)
	}
	k.fillSegment()
	for range 120 { // until etcd no longer needs the first segment
		k.request(r, 250)
	}
	k.snapshot = filepath.Join(t.TempDir(), "snapshot.db")
	plugin(t, "snapshot", "--endpoints", k.members[0].client, "--to", k.snapshot).Contains(t, 0)
	for i := range 160 {
		compacts := i%60 == 50
		if compacts {
			k.compact(r)
		} else {
			k.request(r, 250)
		}
		k.note(compacts)
	}
	k.stop(k.members[0], syscall.SIGKILL)
	return k
}

// fillSegment fills the WAL and not the database, with transactions that fail.
func (k *recording) fillSegment() {
	for large := strings.Repeat("x", 1<<20); len(logFiles(k.members[0].paths.Data)) < 2; {
		_, err := k.client.Txn(k.t.Context()).If(clientv3.Compare(clientv3.Version("none"), ">", 0)).Then(clientv3.OpPut("none", large)).Commit()
		must(k.t, err)
	}
	k.purged, k.walName = k.ask(), logFiles(k.members[0].paths.Data)[1]
}

func (k *recording) compact(r *rand.Rand) {
	now := e2e.MustGet[*clientv3.GetResponse](k.t)(k.client.Get(k.t.Context(), "none")).Header.Revision
	e2e.MustGet[*clientv3.CompactResponse](k.t)(k.client.Compact(k.t.Context(), now-r.Int64N(30), clientv3.WithCompactPhysical()))
}

// request writes as kube-apiserver does: on the condition of a key's revision, which is sometimes out of date.
func (k *recording) request(r *rand.Rand, keys int) {
	ctx, key, revision := k.t.Context(), fmt.Sprintf("/registry/%03d", r.IntN(keys)), int64(0)
	if got := e2e.MustGet[*clientv3.GetResponse](k.t)(k.client.Get(ctx, key)); len(got.Kvs) > 0 && r.IntN(15) > 0 {
		revision = got.Kvs[0].ModRevision
	}
	value := strings.Repeat(fmt.Sprintf("%016x", r.Uint64()), 1+r.IntN([]int{60, 60, 100, 400}[r.IntN(4)]))
	op := clientv3.OpPut(key, value)
	switch n := r.IntN(100); {
	case n < 9:
		k.leases = append(k.leases, e2e.MustGet[*clientv3.LeaseGrantResponse](k.t)(k.client.Grant(ctx, 3600)).ID)
		return
	case n < 12 && len(k.leases) > 0:
		i := r.IntN(len(k.leases))
		e2e.MustGet[*clientv3.LeaseRevokeResponse](k.t)(k.client.Revoke(ctx, k.leases[i]))
		k.leases = slices.Delete(k.leases, i, i+1)
		return
	case n < 24 && len(k.leases) > 0:
		op = clientv3.OpPut(key, value, clientv3.WithLease(k.leases[r.IntN(len(k.leases))]))
	case n < 38 && revision > 0:
		op = clientv3.OpDelete(key)
	}
	_, err := k.client.Txn(ctx).If(clientv3.Compare(clientv3.ModRevision(key), "=", revision)).Then(op).Else(clientv3.OpGet(key)).Commit()
	must(k.t, err)
}

func (k *recording) ask() state {
	s := state{}
	for _, kv := range e2e.MustGet[*clientv3.GetResponse](k.t)(k.client.Get(k.t.Context(), "", clientv3.WithPrefix())).Kvs {
		s[string(kv.Key)] = describe(kv)
	}
	for _, lease := range e2e.MustGet[*clientv3.LeaseLeasesResponse](k.t)(k.client.Leases(k.t.Context())).Leases {
		s[leaseName(int64(lease.ID))] = "granted"
	}
	return s
}

// note adds the present moment.
func (k *recording) note(compacted bool) {
	t, m := k.t, k.members[0]
	now := moment{truth: k.ask(), compacted: compacted, index: e2e.MustGet[*clientv3.StatusResponse](t)(k.client.Status(t.Context(), m.client)).RaftIndex}
	wal := e2e.MustGet[*os.File](t)(os.Open(k.walName))
	defer wal.Close()
	for length := make([]byte, 8); ; {
		e2e.MustGet[int](t)(wal.ReadAt(length, int64(len(k.wal))))
		frame := make([]byte, 8+(binary.LittleEndian.Uint32(length)+7)/8*8)
		if len(frame) == 8 {
			break
		}
		e2e.MustGet[int](t)(wal.ReadAt(frame, int64(len(k.wal))))
		k.wal = append(k.wal, frame...)
	}
	file := e2e.MustGet[*os.File](t)(os.Open(filepath.Join(m.paths.Data, "member/snap/db")))
	defer file.Close()
	for metas := make([]byte, 2*pageSize); ; {
		e2e.MustGet[int](t)(file.ReadAt(metas, 0))
		if n := len(k.commits); n > 0 && bytes.HasPrefix(k.commits[n-1], metas) {
			break
		}
		const highWaterMark = 56
		db := make([]byte, int(binary.NativeEndian.Uint64(page(metas, lastMeta(metas))[highWaterMark:]))*pageSize)
		_, _ = file.ReadAt(db, 0) // the last pages may be free, and not written
		k.commits = append(k.commits, db)
	}
	now.walEnd, now.commit = len(k.wal), len(k.commits)-1
	k.moments = append(k.moments, now)
}

// page is zero beyond the end of a database.
func page(db []byte, id int) []byte {
	if (id+1)*pageSize > len(db) {
		return make([]byte, pageSize)
	}
	return db[id*pageSize : (id+1)*pageSize]
}

// lastMeta is the meta page of the last commit.
func lastMeta(db []byte) int {
	const transaction = 64
	if binary.NativeEndian.Uint64(page(db, 1)[transaction:]) > binary.NativeEndian.Uint64(db[transaction:]) {
		return 1
	}
	return 0
}

// written lists the pages of a commit. A compaction commits twice between two moments; the pages in use after the first are not the second's.
func (k *recording) written(commit int) []int {
	now, file := k.commits[commit], filepath.Join(k.dir, "previous.db")
	previous, pages := slices.Clone(now), []int{lastMeta(now)}
	clear(page(previous, pages[0]))
	must(k.t, os.WriteFile(file, previous, 0o600))
	db := e2e.MustGet[*bbolt.DB](k.t)(bbolt.Open(file, 0, &bbolt.Options{ReadOnly: true, PreLoadFreelist: true}))
	defer db.Close()
	must(k.t, db.View(func(tx *bbolt.Tx) error {
		for id := 2; id < len(now)/pageSize; id++ {
			if info, err := tx.Page(id); err != nil {
				return err
			} else if (info == nil || info.Type == "free") && !bytes.Equal(page(now, id), page(k.commits[commit-1], id)) {
				pages = append(pages, id)
			}
		}
		return nil
	}))
	return pages
}

// lay writes a data directory. To read 64 MB of zeros would be most of a state's cost, so the WAL's file is short, as after an earlier repair by etcd.
func (k *recording) lay(t *testing.T, db, wal []byte) string {
	dir := filepath.Join(t.TempDir(), "data")
	snap, segment := filepath.Join(dir, "member/snap"), filepath.Join(dir, "member/wal", filepath.Base(k.walName))
	must(t, errors.Join(os.MkdirAll(snap, 0o700), os.MkdirAll(filepath.Dir(segment), 0o700)))
	must(t, errors.Join(os.WriteFile(filepath.Join(snap, "db"), db, 0o600), os.WriteFile(segment, wal, 0o600), os.Truncate(segment, int64(len(wal))+64<<10)))
	must(t, os.WriteFile(segment+".broken", nil, 0o600))
	// etcd ignores those that the WAL does not name yet.
	for _, file := range e2e.MustGet[[]string](t)(filepath.Glob(filepath.Join(k.members[0].paths.Data, "member/snap/*.snap"))) {
		copyTo(t, file, filepath.Join(snap, filepath.Base(file)))
	}
	return dir
}

// tryStart lets etcd fail on a directory, or start with it and stop.
func (k *recording) tryStart(t *testing.T, dir string, patience time.Duration) (started bool) {
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	const anyPort = "http://127.0.0.1:0"
	server := exec.CommandContext(ctx, k.path, "--name=m0", "--data-dir="+dir, "--unsafe-no-fsync", "--heartbeat-interval=5", "--election-timeout=25",
		"--listen-client-urls="+anyPort, "--advertise-client-urls="+anyPort, "--listen-peer-urls="+anyPort)
	server.Env, server.SysProcAttr = lowcpu.Environ(), apiserver.DieWithParent()
	lines := bufio.NewScanner(e2e.MustGet[io.ReadCloser](t)(server.StderrPipe()))
	must(t, server.Start())
	for lines.Scan() {
		if !started && strings.Contains(lines.Text(), "ready to serve client requests") {
			started = true
			time.AfterFunc(150*time.Millisecond, cancel) // after its next commit
		}
	}
	cancel()
	_ = server.Wait()
	return started
}
