package process

import (
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// TestRebuildKeepsBootstrapGuard lets a member lose its volume after a restore. etcd must refuse to bootstrap that member again.
func TestRebuildKeepsBootstrapGuard(t *testing.T) {
	t.Parallel()
	for _, set := range []string{"etcd35", "etcd37"} {
		c := newRawCluster(t, set)
		c.bootstrapToken = "etcd-cluster"
		c.startAll()
		c.writeKeys(3, c.members...)
		before := e2e.MustGet[*clientv3.StatusResponse](t)(c.client().Status(t.Context(), c.members[0].client)).Header
		for _, m := range c.members {
			c.stop(m, syscall.SIGKILL)
		}
		c.rebuild(set, "task")
		c.startAll()
		c.writeKeys(3, c.members...)
		emptied := c.members[0]
		after := e2e.MustGet[*clientv3.StatusResponse](t)(c.client().Status(t.Context(), emptied.client)).Header
		if after.MemberId != before.MemberId || after.ClusterId == before.ClusterId {
			t.Errorf("%s: got %v after %v, want the same member ID and another cluster ID", set, after, before)
		}
		c.stop(emptied, syscall.SIGKILL)
		must(t, os.RemoveAll(emptied.paths.Data))
		c.start(emptied)
		running := time.AfterFunc(e2e.Settled, func() { _ = emptied.command.Process.Kill() })
		_ = emptied.command.Wait() // The log shows why etcd has ended.
		running.Stop()
		log := string(e2e.MustGet[[]byte](t)(os.ReadFile(filepath.Join(c.dir, emptied.name+".log"))))
		if want := "member " + model.BootstrapMemberID([]string{emptied.peer}, c.bootstrapToken) + " has already been bootstrapped"; !strings.Contains(log, want) {
			t.Errorf("%s: the log of the empty member lacks %q", set, want)
		}
		for _, m := range c.members {
			c.stop(m, syscall.SIGKILL)
		}
	}
}

// TestSurveyOfForcedMember starts a lagging member with --force-new-cluster. Its removals of the peers take the places of two acknowledged writes.
func TestSurveyOfForcedMember(t *testing.T) {
	t.Parallel()
	c := startWhole(t, "etcd37")
	c.writeKeys(21, c.members...)
	forced, others := c.members[0], c.members[1:]
	if s := e2e.MustGet[*clientv3.StatusResponse](t)(c.client().Status(t.Context(), forced.client)); s.Leader == s.Header.MemberId {
		forced, others = c.members[2], c.members[:2] // The writes must stay in one term.
	}
	c.stop(forced, syscall.SIGTERM)
	for range 2 {
		e2e.MustGet[*clientv3.PutResponse](t)(c.client(others...).Put(t.Context(), "dropped", "value"))
	}
	c.ready(others[0])
	c.stop(others[1], syscall.SIGKILL)
	c.stop(others[0], syscall.SIGKILL)
	old := c.survey(others[0])[0]
	c.args = []string{"--force-new-cluster"}
	c.start(forced)
	c.writeKeys(150, forced)
	var copies []history.Copy
	for _, f := range append(c.survey(forced), old) {
		copies = append(copies, history.Copy{RestoreData: &v1alpha1.RestoreData{
			State: v1alpha1.RestoreDataSound, ClusterID: v1alpha1.EtcdID(f.ClusterID), Origin: f.Origin, BeganAt: &metav1.Time{Time: f.Began},
			Term: int64(f.Term), Index: int64(f.Index), Revision: f.Revision, Unapplied: f.Unapplied, Terms: f.Terms,
			Entries: f.Entries, LogStart: int64(f.LogStart), LastCommitted: int64(f.LastCommitted),
		}})
	}
	if !history.Contains(copies[1], copies[1]) || history.Contains(copies[0], copies[1]) {
		t.Errorf("the forced member %+v counts as containing %+v", copies[0].RestoreData, copies[1].RestoreData)
	}
}
