package process

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/datadir"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/volumecopy"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestVolumeCopy copies the two volumes of a single member during writes and a defragmentation. On the copy it has every acknowledged write, which it
// can't have got from a peer.
func TestVolumeCopy(t *testing.T) {
	tier.In(t, tier.Etcd)
	t.Parallel()
	c := newRawCluster(t, "etcd37")
	m := c.members[1] // its log is elsewhere
	c.members = []*rawMember{m}
	c.start(m)
	c.ready(m)
	pairs := []volumecopy.Pair{{Source: m.paths.Data, Target: t.TempDir()}, {Source: filepath.Dir(m.paths.WAL), Target: t.TempDir()}}
	copier, err := volumecopy.Open("test", pairs)
	must(t, err)
	defer copier.Close()
	client := c.client(m)
	w := e2e.StartWriter(t, c.client(m), time.Millisecond)
	busy := make(chan error, 1)
	go func() {
		var err error
		// More than one segment of the log.
		for i := 0; i < 70 && err == nil; i++ {
			_, err = client.Put(t.Context(), "large", strings.Repeat(string(rune('0'+i)), 1<<20))
			if i == 20 && err == nil {
				_, err = client.Defragment(t.Context(), m.client)
			}
		}
		busy <- err
	}()
	for len(busy) == 0 {
		_, err := copier.Pass(t.Context(), 100<<20)
		must(t, err)
	}
	must(t, <-busy)
	_, err = copier.Pass(t.Context(), 0)
	must(t, err)
	if _, err := copier.LastPass(t.Context()); !errors.Is(err, volumecopy.ErrInUse) || !strings.Contains(err.Error(), "an etcd has locked") {
		t.Fatalf("a last pass while etcd runs: %v", err)
	}
	w.WriteFor(t, 100*time.Millisecond)
	c.stop(m, syscall.SIGKILL)
	w.Stop()
	result, err := copier.LastPass(t.Context())
	must(t, err)
	if result.Written == 0 || result.Written > result.Total/10 || result.Read > result.Total-60e6 {
		t.Errorf("the last pass should write little, and skip the finished segment: %+v", result)
	}
	for _, p := range pairs {
		want, got := map[string]string{}, contentsOf(t, p.Target)
		for path, sum := range contentsOf(t, p.Source) {
			want[p.Target+strings.TrimPrefix(path, p.Source)] = sum
		}
		delete(got, filepath.Join(p.Target, ".etcdmember-copy-test"))
		if d := cmp.Diff(want, got); d != "" {
			t.Errorf("-source +copy:\n%s", d)
		}
		must(t, os.RemoveAll(p.Source))
	}
	m.paths = datadir.Paths{Data: pairs[0].Target, WAL: filepath.Join(pairs[1].Target, m.name)}
	c.start(m)
	c.ready(m)
	w.Finish(t, map[string]*clientv3.Client{m.name: client})
	c.stop(m, syscall.SIGKILL)
}
