package process

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/server/v3/storage/wal"
	"go.etcd.io/etcd/server/v3/storage/wal/walpb"
	"go.etcd.io/raft/v3/raftpb"
	"go.uber.org/zap"
	"google.golang.org/protobuf/proto"
	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/transfer"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/rebuild"
	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// restoredMember is a cluster of one, m0, and the pod that makes its data.
type restoredMember struct {
	*rawCluster
	pod *rebuild.Pod
}

func newRestoredMember(t *testing.T, set string, job restore.Job) restoredMember {
	c := newRawCluster(t, set)
	c.members = c.members[:1]
	job.Layout, job.Token, job.Member = restore.Layout{Data: "m0"}, "new", restore.Peer{Name: "m0", Advertised: []string{c.members[0].peer}}
	if !job.Snapshot && !job.Upload {
		job.Member.PeerURLs = job.Member.Advertised
	}
	job.Members = []restore.Peer{job.Member}
	pod := &rebuild.Pod{
		Job: job, Old: t.TempDir(), New: c.dir, Certificate: t.TempDir(), Upload: apiserver.FreePort(t),
		Programs: rebuild.Programs{Etcd: c.path, Etcdutl: apiserver.Binary(t, set, "etcdutl")},
	}
	cert, key, err := transfer.NewCertificate(time.Now())
	must(t, err)
	must(t, os.WriteFile(filepath.Join(pod.Certificate, transfer.CertFile), cert, 0o600))
	must(t, os.WriteFile(filepath.Join(pod.Certificate, transfer.KeyFile), key, 0o600))
	return restoredMember{c, pod}
}

// make runs the pod until it has made the data.
func (r restoredMember) make() (made restore.Made, err error) {
	ctx, cancel := context.WithTimeout(r.t.Context(), e2e.Settled)
	defer cancel()
	return r.pod.BuildSource(ctx, &transfer.Server{}, func(string) error { return nil })
}

// want makes the data and starts the member, which must serve what the pod has reported, and these keys.
func (r restoredMember) want(keys ...string) (restore.Made, *clientv3.Client) {
	r.t.Helper()
	made, err := r.make()
	must(r.t, err)
	if again, err := r.make(); err != nil || !equality.Semantic.DeepEqual(again, made) {
		r.t.Errorf("after a restart the pod reports %+v (%v), and before %+v", again, err, made)
	}
	r.startAll()
	client := r.client(r.members...)
	got := e2e.MustGet[*clientv3.GetResponse](r.t)(client.Get(r.t.Context(), "", clientv3.WithPrefix(), clientv3.WithRev(made.Revision)))
	var have []string
	for _, kv := range got.Kvs {
		have = append(have, string(kv.Key))
	}
	if !slices.Equal(have, keys) || made.Keys != got.Count || made.Revision != got.Header.Revision || made.ClusterID != fmt.Sprintf("%x", got.Header.ClusterId) {
		r.t.Errorf("the member serves %q with %v, want %q; the pod has reported %+v", have, got.Header, keys, made)
	}
	return made, client
}

// fromMember restores the data of a stopped member.
func fromMember(t *testing.T, set string, m *rawMember) restoredMember {
	r := newRestoredMember(t, set, restore.Job{From: restore.Layout{Data: filepath.Base(m.paths.Data)}})
	r.pod.Old = filepath.Dir(m.paths.Data)
	return r
}

// startAlone starts a cluster of one, in which the keys a and c remain.
func startAlone(t *testing.T, set string, args ...string) (*rawCluster, *clientv3.Client) {
	c := newRawCluster(t, set, args...)
	c.members = c.members[:1]
	c.startAll()
	client := c.client(c.members...)
	for _, op := range []clientv3.Op{clientv3.OpPut("a", "1"), clientv3.OpPut("b", "1"), clientv3.OpPut("a", "2"), clientv3.OpPut("c", ""), clientv3.OpDelete("b")} {
		e2e.MustGet[clientv3.OpResponse](t)(client.Do(t.Context(), op))
	}
	return c, client
}

// etcdSets are all versions in the soak, and else the oldest and the newest.
func etcdSets() []string {
	if e2e.Soaking() {
		return []string{"etcd35", "etcd36", "etcd37"}
	}
	return []string{"etcd35", "etcd37"}
}

// TestRebuildLearner: only a learner is left, and the last write is only in its log.
func TestRebuildLearner(t *testing.T) {
	t.Parallel()
	for _, set := range etcdSets() {
		c, client := startAlone(t, set, "--backend-batch-interval=1h")
		learner := newRawCluster(t, set).members[2]
		e2e.MustGet[*clientv3.MemberAddResponse](t)(client.MemberAddAsLearner(t.Context(), []string{learner.peer}))
		c.members, c.args = append(c.members, learner), append(c.args, "--initial-cluster-state=existing")
		c.start(learner)
		asked := c.client(learner)
		for _, key := range []string{"d", "e"} { // the first shows that it has started
			e2e.MustGet[*clientv3.PutResponse](t)(client.Put(t.Context(), key, "1"))
			e2e.WaitFor(t, e2e.Settled, "the learner has key "+key, func(ctx context.Context) error {
				got, err := asked.Get(ctx, key, clientv3.WithSerializable())
				if err == nil && got.Count == 0 {
					err = e2e.ErrNotYet
				}
				return err
			})
		}
		c.stop(learner, syscall.SIGKILL)
		c.stop(c.members[0], syscall.SIGKILL)
		if found := rebuild.Survey(t.Context(), learner.paths.Data, restore.Job{}); found.Unapplied == 0 {
			t.Fatalf("%s: the learner has applied its log: %+v", set, found)
		}
		fromMember(t, set, learner).want("a", "c", "d", "e")
	}
}

// TestRebuildOwnRemoval: the survivor's log has its removal, which it has not applied, and a later write.
func TestRebuildOwnRemoval(t *testing.T) {
	t.Parallel()
	for _, set := range etcdSets() {
		c, client := startAlone(t, set)
		m := c.members[0]
		id := e2e.MustGet[*clientv3.StatusResponse](t)(client.Status(t.Context(), m.client)).Header.MemberId
		c.stop(m, syscall.SIGKILL)
		log := e2e.MustGet[*wal.WAL](t)(wal.Open(zap.NewNop(), m.paths.WALDir(), &walpb.Snapshot{}))
		_, state, entries, err := log.ReadAll()
		must(t, err)
		last, encode := entries[len(entries)-1], func(m proto.Message) []byte { return e2e.MustGet[[]byte](t)(proto.Marshal(m)) }
		removal := &raftpb.ConfChange{Type: raftpb.ConfChangeRemoveNode.Enum(), NodeId: &id}
		write := &pb.InternalRaftRequest{Header: &pb.RequestHeader{ID: 1}, Put: &pb.PutRequest{Key: []byte("d")}}
		must(t, errors.Join(log.Save(state, []*raftpb.Entry{
			{Term: last.Term, Index: new(last.GetIndex() + 1), Type: raftpb.EntryConfChange.Enum(), Data: encode(removal)},
			{Term: last.Term, Index: new(last.GetIndex() + 2), Data: encode(write)},
		}), log.Close()))
		fromMember(t, set, m).want("a", "c", "d")
	}
}

func snapshotOf(t *testing.T, c *rawCluster) []byte {
	var file bytes.Buffer
	e2e.WaitFor(t, e2e.Settled, "etcd has written its storage version", func(ctx context.Context) error {
		file.Reset()
		_, err := c.asker(c.members[0]).Snapshot(ctx, &file)
		if err == nil && !bytes.Contains(file.Bytes(), []byte("storageVersion")) {
			err = e2e.ErrNotYet
		}
		return err
	})
	return file.Bytes()
}

func fromSnapshot(t *testing.T, set string, snapshot []byte) restoredMember {
	r := newRestoredMember(t, set, restore.Job{Snapshot: true, Path: "s.db"})
	must(t, os.Mkdir(filepath.Join(r.pod.Old, restore.ArchiveDir), 0o700))
	must(t, os.WriteFile(filepath.Join(r.pod.Old, restore.ArchiveDir, "s.db"), snapshot, 0o600))
	return r
}

// fromUpload sends the snapshot once, as soon as the pod listens.
func fromUpload(t *testing.T, snapshot []byte, unalarmed bool) restoredMember {
	r, file := newRestoredMember(t, "etcd37", restore.Job{Upload: true}), filepath.Join(t.TempDir(), "s.db")
	must(t, os.WriteFile(file, snapshot, 0o600))
	dial := func(ctx context.Context, network, _ string) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, network, r.pod.Upload)
	}
	go func() {
		for transfer.Send(t.Context(), dial, file, unalarmed) != nil && t.Context().Err() == nil {
			time.Sleep(50 * time.Millisecond)
		}
	}()
	return r
}

// damaged returns a snapshot with a valid checksum, in which the pages with that text are zeros.
func damaged(snapshot []byte, text string) []byte {
	database := slices.Clone(snapshot[:len(snapshot)-sha256.Size])
	for page := range slices.Chunk(database, os.Getpagesize()) {
		if bytes.Contains(page, []byte(text)) {
			clear(page)
		}
	}
	sum := sha256.Sum256(database)
	return append(database, sum[:]...)
}

func wantFinal(t *testing.T, err error, words string) {
	t.Helper()
	if !errors.Is(err, rebuild.ErrFinal) || !strings.Contains(err.Error(), words) {
		t.Errorf("want a final error with %q: %v", words, err)
	}
}

// TestRebuildSnapshot restores snapshots of a real member with the code of the source's pod.
func TestRebuildSnapshot(t *testing.T) {
	t.Parallel()
	c, client := startAlone(t, "etcd37")
	for i := range 50 {
		e2e.MustGet[*clientv3.PutResponse](t)(client.Put(t.Context(), "a", fmt.Sprintf("value-%d-%01000d", i, 0)))
	}
	snapshot := snapshotOf(t, c)

	t.Run("with another peer URL", func(t *testing.T) {
		r := fromSnapshot(t, "etcd37", snapshot)
		_, client := r.want("a", "c")
		if list := e2e.MustGet[*clientv3.MemberListResponse](t)(client.MemberList(t.Context())); list.Members[0].PeerURLs[0] != r.members[0].peer {
			t.Errorf("the member is %v, and listens at %s", list.Members, r.members[0].peer)
		}
	})
	t.Run("with a damaged page", func(t *testing.T) {
		_, err := fromSnapshot(t, "etcd37", damaged(snapshot, "value-20-")).make()
		wantFinal(t, err, "the snapshot is damaged")
	})
	t.Run("of a newer etcd", func(t *testing.T) {
		_, err := fromSnapshot(t, "etcd36", snapshot).make()
		wantFinal(t, err, "the data was written by etcd 3.7, and etcd 3.6 cannot start with such data")
		older, _ := startAlone(t, "etcd36")
		fromSnapshot(t, "etcd35", snapshotOf(t, older)).want("a", "c")
	})
	t.Run("that is sent, and fails", func(t *testing.T) {
		r := fromUpload(t, snapshot, false)
		r.pod.Job.Members = []restore.Peer{{Name: "another", PeerURLs: []string{"http://another:2380"}}} // etcdutl fails
		r.pod.Job.Member.PeerURLs = r.pod.Job.Member.Advertised
		_, err := r.make()
		wantFinal(t, err, "restoring the snapshot with")
		_, err = r.make() // the restarted container awaits no second file
		wantFinal(t, err, "restoring the snapshot with")
	})
	t.Run("with alarms", func(t *testing.T) {
		raise := func(member uint64) {
			request := &pb.AlarmRequest{Action: pb.AlarmRequest_ACTIVATE, MemberID: member, Alarm: pb.AlarmType_CORRUPT}
			e2e.MustGet[*pb.AlarmResponse](t)(pb.NewMaintenanceClient(client.ActiveConnection()).Alarm(t.Context(), request))
		}
		raise(7) // it is no member, so the snapshot is not its own
		made, restored := fromSnapshot(t, "etcd37", snapshotOf(t, c)).want("a", "c")
		if _, err := restored.Put(t.Context(), "d", "1"); err != nil || made.Alarms != "" {
			t.Errorf("the alarm of a former member: %v, %+v", err, made)
		}
		raise(e2e.MustGet[*clientv3.StatusResponse](t)(client.Status(t.Context(), c.members[0].client)).Header.MemberId)
		if made, err := fromSnapshot(t, "etcd37", snapshotOf(t, c)).make(); err != nil || made.Alarms != "CORRUPT of m0" {
			t.Errorf("the alarm of a member: %v, %+v", err, made)
		}
		// Neither the Job nor --into takes a snapshot of the member that has the alarm.
		saved := fromSnapshot(t, "etcd37", snapshotOf(t, c))
		saved.pod.Job.Path = "main-20260101T000000Z-r7.db"
		dir := filepath.Join(saved.pod.Old, restore.ArchiveDir)
		must(t, os.Rename(filepath.Join(dir, "s.db"), filepath.Join(dir, saved.pod.Job.Path)))
		for _, r := range []restoredMember{saved, fromUpload(t, snapshotOf(t, c), true)} {
			made, restored := r.want("a", "c")
			if _, err := restored.Put(t.Context(), "d", "1"); err != nil || made.Alarms != "" {
				t.Errorf("the alarm of another member: %v, %+v", err, made)
			}
		}
	})
}
