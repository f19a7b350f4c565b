package process

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"go.etcd.io/bbolt"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/server/v3/storage/wal"
	"go.uber.org/zap"
	"google.golang.org/protobuf/proto"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/rebuild"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// startWhole starts a cluster whose members have their logs in their data directories.
func startWhole(t *testing.T, set string, args ...string) *rawCluster {
	c := newRawCluster(t, set, args...)
	c.members[1].paths.WAL = ""
	c.startAll()
	return c
}

// writeKeys writes keys through these members, and waits until each has applied them.
func (c *rawCluster) writeKeys(n int, members ...*rawMember) {
	c.t.Helper()
	client := c.client(members...)
	for i := range n {
		e2e.Eventually(c.t, e2e.Settled, func() error {
			_, err := client.Put(c.t.Context(), fmt.Sprint("key-", i), strings.Repeat("v", 500))
			return err
		})
	}
	for _, m := range members {
		c.ready(m)
	}
}

// survey stops members, and reads their data.
func (c *rawCluster) survey(members ...*rawMember) (all []restore.Found) {
	c.t.Helper()
	for _, m := range members {
		c.stop(m, syscall.SIGTERM)
		found := rebuild.Survey(c.t.Context(), m.paths.Data, restore.Job{})
		if !found.Sound {
			c.t.Fatalf("%s: %+v", m.name, found)
		}
		all = append(all, found)
	}
	return all
}

// TestSurveyOfNewCluster kills members whose databases lag behind their WALs. Adding a user is no write, but a key that is only in the WAL is one.
func TestSurveyOfNewCluster(t *testing.T) {
	t.Parallel()
	c := startWhole(t, "etcd37", "--backend-batch-interval=1h")
	client := c.client(c.members...)
	survey := func(m *rawMember) restore.Found {
		c.ready(m)
		c.stop(m, syscall.SIGKILL)
		return rebuild.Survey(t.Context(), m.paths.Data, restore.Job{})
	}
	e2e.Eventually(t, e2e.Settled, func() error {
		_, err := client.UserAdd(t.Context(), "root", "secret")
		return err
	})
	e2e.Eventually(t, e2e.Settled, func() error {
		_, err := client.Grant(t.Context(), 600)
		return err
	})
	if found := survey(c.members[0]); !found.Sound || found.Revision != 1 || found.Unapplied != 0 {
		t.Errorf("a member without a write: %+v", found)
	}
	c.writeKeys(1, c.members[1:]...)
	if found := survey(c.members[1]); !found.Sound || found.Revision+found.Unapplied < 2 {
		t.Errorf("a member with a write: %+v", found)
	}
}

// TestBootstrapsAgain: two members lose their volumes while the third is down. With state "new" they get their old IDs and overtake it, and only the first
// request of the logs tells the clusters apart. With state "existing", which doctor advises, they begin no cluster.
func TestBootstrapsAgain(t *testing.T) {
	t.Parallel()
	c := startWhole(t, "etcd37")
	c.writeKeys(5, c.members...)
	emptied, survivor := c.members[:2], c.members[2]
	empty := func() {
		for _, m := range emptied {
			must(t, os.RemoveAll(m.paths.Data))
		}
	}
	old := c.survey(c.members...)
	if old[0].Origin == "" || old[0].Origin != old[1].Origin || old[0].Origin != old[2].Origin {
		t.Fatalf("the members of one cluster: %+v", old)
	}

	empty()
	for _, m := range emptied {
		c.start(m)
	}
	c.writeKeys(20, emptied...)
	now := c.survey(emptied...)
	if n, o := now[0], old[0]; n.ClusterID != o.ClusterID || n.MemberID != o.MemberID || n.Revision <= o.Revision || n.Origin == o.Origin || n.Origin != now[1].Origin {
		t.Errorf("the new cluster: %+v\nthe old one: %+v", now, old)
	}

	empty()
	c.args = []string{"--initial-cluster-state=existing"}
	for _, m := range emptied {
		c.start(m)
	}
	for _, m := range emptied {
		running := time.AfterFunc(e2e.Settled, func() { _ = m.command.Process.Kill() })
		if err := m.command.Wait(); !running.Stop() || err == nil {
			t.Fatalf("%s has not failed: %v", m.name, err)
		}
		c.stop(m, syscall.SIGKILL)
	}
	// Once the survivor is back they get its data.
	c.start(survivor)
	e2e.Eventually(t, e2e.Settled, func() error {
		answer, err := http.Get(survivor.peer + "/members")
		if err == nil {
			err = answer.Body.Close()
		}
		return err
	})
	for _, m := range emptied {
		c.start(m)
	}
	c.ready(emptied[0])
	if got, err := c.client(emptied[0]).Get(t.Context(), "key-", clientv3.WithPrefix()); err != nil || got.Count != 5 {
		t.Errorf("%v, %v", got, err)
	}
}

// TestSurveyAlarmAndLearner: both are read from data whose pages are valid.
func TestSurveyAlarmAndLearner(t *testing.T) {
	t.Parallel()
	c := startWhole(t, "etcd37")
	client, learner := c.client(), &rawMember{name: "learner", client: "http://" + apiserver.FreePort(t), peer: "http://" + apiserver.FreePort(t)}
	learner.paths.Data = filepath.Join(c.dir, learner.name)
	e2e.Eventually(t, e2e.Settled, func() error {
		ctx, cancel := context.WithTimeout(t.Context(), 5*time.Second)
		defer cancel()
		_, err := client.MemberAddAsLearner(ctx, []string{learner.peer})
		return err
	})
	for _, m := range c.members {
		c.ready(m) // the learner compares its members with those of any other
	}
	c.members, c.args = append(c.members, learner), []string{"--initial-cluster-state=existing"}
	c.start(learner)
	// It answers only after it has applied its own addition.
	e2e.Eventually(t, e2e.Settled, func() error { _, err := client.Status(t.Context(), learner.client); return err })
	_, err := pb.NewMaintenanceClient(client.ActiveConnection()).Alarm(t.Context(), &pb.AlarmRequest{Action: pb.AlarmRequest_ACTIVATE, MemberID: 0xab, Alarm: pb.AlarmType_CORRUPT})
	must(t, err)
	c.ready(c.members[0])
	found := c.survey(learner, c.members[0])
	if !found[0].Learner || found[1].Learner || !slices.Equal(found[1].Alarms, []model.Alarm{{MemberID: "ab", Type: "CORRUPT"}}) {
		t.Errorf("%+v", found)
	}
}

// TestSurveyHashes: members that stop at different revisions have a hash in common, although only one has compacted.
func TestSurveyHashes(t *testing.T) {
	tier.In(t, tier.Etcd)
	t.Parallel()
	c := startWhole(t, "etcd37")
	c.writeKeys(17, c.members...)
	e2e.MustGet[*clientv3.DeleteResponse](t)(c.client().Delete(t.Context(), "key-0"))
	c.writeKeys(13, c.members...)
	early := c.survey(c.members[0])[0]
	c.writeKeys(3, c.members[1:]...)
	e2e.MustGet[*clientv3.CompactResponse](t)(c.client(c.members[1]).Compact(t.Context(), early.Revision, clientv3.WithCompactPhysical()))
	late := c.survey(c.members[1])[0]
	if last := early.Hashes[len(early.Hashes)-1]; last != late.Hashes[0] || last.Hash == late.Hashes[len(late.Hashes)-1].Hash {
		t.Errorf("got %v and %v, want equal hashes at revision %d, and another one later", early.Hashes, late.Hashes, early.Revision)
	}
}

// TestSurveyV2Keys: they are found in the log, and in a snapshot of it. etcd's own requests of the v2 API do not count.
func TestSurveyV2Keys(t *testing.T) {
	t.Parallel()
	c := startWhole(t, "etcd35", "--enable-v2", "--snapshot-count=40")
	m := c.members[0]
	want := func(when string, want bool) {
		t.Helper()
		c.ready(m)
		if got := c.survey(m)[0].V2Keys; got != want {
			t.Errorf("%s: %t", when, got)
		}
		c.start(m)
		c.ready(m)
	}
	c.writeKeys(45, m)
	want("with a snapshot, and no keys", false)
	request := e2e.MustGet[*http.Request](t)(http.NewRequestWithContext(t.Context(), http.MethodPut, m.client+"/v2/keys/a?value=b", nil))
	answer, err := http.DefaultClient.Do(request)
	must(t, err)
	if must(t, answer.Body.Close()); answer.StatusCode != http.StatusCreated {
		t.Fatal(answer.Status)
	}
	want("in the log", true)
	c.writeKeys(90, m)
	want("in a snapshot", true)
}

// TestSurveyBeforeFirstEntry: a member that has started on an empty volume, and has no log entry yet, does not count for a quorum.
func TestSurveyBeforeFirstEntry(t *testing.T) {
	t.Parallel()
	c := newRawCluster(t, "etcd37")
	m := c.members[0]
	c.start(m)
	e2e.Eventually(t, e2e.Settled, func() error { _, err := os.Stat(m.paths.WALDir()); return err })
	c.stop(m, syscall.SIGKILL)
	// The moment between the log's creation and its first entry is too short to hit. The database may have its first commit by now, too.
	db := e2e.MustGet[*bbolt.DB](t)(bbolt.Open(filepath.Join(m.paths.Data, "member/snap/db"), 0o600, nil))
	must(t, db.Update(func(tx *bbolt.Tx) error {
		for _, name := range []string{"meta", "members"} {
			_ = tx.DeleteBucket([]byte(name)) // it may not exist yet
			if _, err := tx.CreateBucket([]byte(name)); err != nil {
				return err
			}
		}
		return nil
	}))
	must(t, db.Close())
	must(t, os.RemoveAll(m.paths.WALDir()))
	log := e2e.MustGet[*wal.WAL](t)(wal.Create(zap.NewNop(), m.paths.WALDir(), e2e.MustGet[[]byte](t)(proto.Marshal(&pb.Metadata{NodeID: new(uint64(1)), ClusterID: new(uint64(2))}))))
	must(t, log.Close())
	if found := rebuild.Survey(t.Context(), m.paths.Data, restore.Job{}); !found.Empty || found.Sound {
		t.Errorf("%+v", found)
	}
}

// An etcd that looks for a cluster to join has locked a new database, and has no WAL.
func TestSurveyOfJoiningMember(t *testing.T) {
	tier.In(t, tier.Etcd)
	t.Parallel()
	root := t.TempDir()
	must(t, os.MkdirAll(filepath.Join(root, "member/snap"), 0o700))
	db := e2e.MustGet[*bbolt.DB](t)(bbolt.Open(filepath.Join(root, "member/snap/db"), 0o600, nil))
	defer db.Close()
	if found := rebuild.Survey(t.Context(), root, restore.Job{}); !found.Empty || found.InUse {
		t.Errorf("got %+v, want an empty volume", found)
	}
}
