package process

import (
	"errors"
	"path/filepath"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
)

// TestForceRaftSnapshots: a --snapshot-count that is higher than assumed takes more entries, or is noticed.
func TestForceRaftSnapshots(t *testing.T) {
	t.Parallel()
	c := newRawCluster(t, "etcd36", "--snapshot-count=700", "--unsafe-no-fsync")
	c.startAll()
	members := map[string]*etcd.Client{}
	for _, m := range c.members {
		client, err := etcd.New(etcd.Config{Endpoint: m.client})
		must(t, err)
		defer client.Close()
		members[m.name] = client
	}
	for _, test := range []struct {
		most int
		want error
	}{{200, etcd.ErrNoRaftSnapshot}, {2000, nil}} {
		if err := etcd.ForceRaftSnapshots(t.Context(), members, 200, test.most); !errors.Is(err, test.want) {
			t.Fatalf("with at most %d entries: %v, want %v", test.most, err, test.want)
		}
		for _, m := range c.members {
			files, err := filepath.Glob(filepath.Join(m.paths.Data, "member/snap/*.snap"))
			if err != nil || (len(files) > 0) != (test.want == nil) {
				t.Errorf("with at most %d entries %s has snapshots %v: %v", test.most, m.name, files, err)
			}
		}
	}
}
