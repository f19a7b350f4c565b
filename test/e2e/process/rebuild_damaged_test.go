package process

import (
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/rebuild"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// TestRebuildDamaged restores a single member again and again, each time after other damage.
func TestRebuildDamaged(t *testing.T) {
	t.Parallel()
	const set = "etcd37"
	c, client := startAlone(t, set)
	otherHistory := snapshotOf(t, c)
	// crash writes a key, and damages a file of the stopped member.
	crash := func(key string, signal syscall.Signal, pattern string, want v1alpha1.RestoreRecovery) *rawMember {
		t.Helper()
		m := c.members[0]
		e2e.MustGet[*clientv3.PutResponse](t)(client.Put(t.Context(), key, "1"))
		must(t, client.Close())
		c.stop(m, signal)
		files := e2e.MustGet[[]string](t)(filepath.Glob(filepath.Join(m.paths.Data, pattern)))
		must(t, lab.CorruptFile(lab.Corruption{Kind: lab.CorruptEmpty, Path: files[0]}))
		found := rebuild.Survey(t.Context(), m.paths.Data, restore.Job{})
		if found.Corrupt == "" || found.Recovery != want || (want.Suffices() && len(found.Voters) != 1) {
			t.Fatalf("want %s: %+v", want, found)
		}
		return m
	}
	withLog := func(snapshot []byte, m *rawMember) restoredMember {
		r := fromSnapshot(t, set, snapshot)
		r.pod.Job.AddLog, r.pod.Job.From = true, restore.Layout{Data: "data"}
		must(t, os.Symlink(m.paths.Data, filepath.Join(r.pod.Old, "data")))
		return r
	}

	r := fromMember(t, set, crash("d", syscall.SIGKILL, "member/snap/db", v1alpha1.RecoveryWhole))
	r.pod.Job.Damaged = true
	_, client = r.want("a", "c", "d")

	c = r.rawCluster
	e2e.MustGet[*clientv3.PutResponse](t)(client.Put(t.Context(), "e", "1"))
	snapshot := snapshotOf(t, c)
	m := crash("f", syscall.SIGKILL, "member/snap/db", v1alpha1.RecoveryWithSnapshot)
	// As after the loss of the database's volume: etcd creates an empty database, and panics.
	must(t, os.RemoveAll(filepath.Join(m.paths.Data, "member/snap")))
	c.start(m)
	c.stop(m, 0) // only waits
	if found := rebuild.Survey(t.Context(), m.paths.Data, restore.Job{}); found.Sound || found.Recovery != v1alpha1.RecoveryWithSnapshot {
		t.Errorf("an empty database beside the WAL of a restored member: %+v", found)
	}
	if made, err := withLog(otherHistory, m).make(); err != nil || made.Keys != 2 || !strings.HasPrefix(made.Log, "is not applied") {
		t.Errorf("a snapshot of another history: %+v, %v", made, err)
	}
	r = withLog(snapshot, m)
	made, client := r.want("a", "c", "d", "e", "f")
	if !strings.HasPrefix(made.Log, "is applied") {
		t.Errorf("%+v", made)
	}

	c = r.rawCluster
	m = crash("g", syscall.SIGTERM, "member/wal/*.wal", v1alpha1.RecoveryPartial)
	r = fromMember(t, set, m)
	r.pod.Job.Damaged = true
	_, err := r.make()
	wantFinal(t, err, "--allow-data-loss")
	r.pod.Job.AllowLoss = true
	if made, err := r.make(); err != nil || made.Keys != 6 {
		t.Errorf("a database without its log: %+v, %v", made, err)
	}

	copied := e2e.MustGet[[]byte](t)(os.ReadFile(filepath.Join(m.paths.Data, "member/snap/db")))
	if made, _ := fromSnapshot(t, set, copied).want("a", "c", "d", "e", "f", "g"); !made.Bare {
		t.Errorf("a copy of the database: %+v", made)
	}
	_, err = fromSnapshot(t, set, copied[:2*os.Getpagesize()]).make()
	wantFinal(t, err, "the snapshot is damaged")
}

// TestRebuildReceived restores a member that was stopped after it had received a newer database, and before it had used that database.
func TestRebuildReceived(t *testing.T) {
	t.Parallel()
	const set = "etcd37"
	c, client := startAlone(t, set)
	m, lagging := c.members[0], filepath.Join(t.TempDir(), "data")
	must(t, os.CopyFS(lagging, os.DirFS(m.paths.Data)))
	e2e.MustGet[*clientv3.PutResponse](t)(client.Put(t.Context(), "d", "1"))
	must(t, client.Close())
	c.stop(m, syscall.SIGTERM)
	must(t, os.Rename(filepath.Join(m.paths.Data, "member/snap/db"), filepath.Join(lagging, "member/snap/tmp123")))
	must(t, os.RemoveAll(m.paths.Data))
	must(t, os.Rename(lagging, m.paths.Data))

	if found := rebuild.Survey(t.Context(), m.paths.Data, restore.Job{}); found.Sound || found.Recovery != v1alpha1.RecoveryWhole || !strings.Contains(found.Corrupt, "tmp123") {
		t.Fatalf("the survey does not offer the received database: %+v", found)
	}
	r := fromMember(t, set, m)
	r.pod.Job.Damaged = true
	r.want("a", "c", "d")
}
