package process

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/datadir"
	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// status is what the plugin says of the members at their client URLs.
func (c *rawCluster) status(args ...string) (a e2e.LiveStatus) {
	c.t.Helper()
	var urls []string
	for _, m := range c.members {
		urls = append(urls, m.client)
	}
	r := e2e.Invocation{Kubeconfig: "/nonexistent/kubeconfig"}.Run(c.t, append([]string{"status", "--endpoints", strings.Join(urls, ","), "-o", "json", "--exit-code"}, args...)...)
	a.Code = r.Code
	if err := json.Unmarshal([]byte(r.Stdout), &a.ClusterStatus); err != nil {
		c.t.Fatalf("%+v: %v", r, err)
	}
	return a
}

// run starts a member with another version of etcd, and waits until it serves.
func (c *rawCluster) run(m *rawMember, set string) {
	c.t.Helper()
	c.stop(m, syscall.SIGTERM)
	c.path = apiserver.Binary(c.t, set, "etcd")
	c.start(m)
	c.ready(m)
}

// client is one of these members, or of all.
func (c *rawCluster) client(members ...*rawMember) *clientv3.Client {
	c.t.Helper()
	if len(members) == 0 {
		members = c.members
	}
	var endpoints []string
	for _, m := range members {
		endpoints = append(endpoints, m.client)
	}
	client, err := clientv3.New(clientv3.Config{Endpoints: endpoints, Logger: zap.NewNop(), DialTimeout: 5 * time.Second})
	must(c.t, err)
	c.t.Cleanup(func() { _ = client.Close() })
	return client
}

// wantVersions wants a healthy cluster with equal data and members of these minor versions.
func (c *rawCluster) wantVersions(versions ...string) {
	c.t.Helper()
	e2e.Eventually(c.t, e2e.Settled, func() error {
		a := c.status("--hash", e2e.Patiently)
		var got, found []string
		for _, m := range a.Members {
			got = append(got, m.Version[:strings.LastIndex(m.Version, ".")])
		}
		for _, f := range a.Findings {
			found = append(found, f.Code)
		}
		var want []string
		if len(slices.Compact(slices.Sorted(slices.Values(versions)))) > 1 {
			want = []string{"VersionsMixed"}
		}
		if a.Verdict != "Healthy" || a.Code != 0 || a.Quorum.Healthy != 3 || a.Leader == "" || !slices.Equal(got, versions) || !slices.Equal(found, want) {
			return fmt.Errorf("%s, exit code %d, %+v, versions %v, findings %+v", a.Verdict, a.Code, a.Quorum, got, a.Findings)
		}
		return nil
	})
}

// TestUpgradeByHand upgrades a cluster from 3.5 to 3.7, one member at a time, and goes back once. The status is right at each step: all versions hash
// alike, also where a deletion was compacted. Data that etcd 3.7 can't read is recognised.
func TestUpgradeByHand(t *testing.T) {
	t.Parallel()
	c := newRawCluster(t, "etcd35")
	for _, m := range c.members {
		c.start(m)
	}
	for _, m := range c.members {
		c.ready(m)
	}
	client := c.client()
	// change leaves a tombstone at the compacted revision, which versions before 3.5.16 delete.
	change := func() {
		t.Helper()
		for i := range 20 {
			_, err := client.Put(t.Context(), fmt.Sprintf("key-%d", i%7), strings.Repeat("x", i))
			must(t, err)
		}
		r, err := client.Delete(t.Context(), "key-3")
		must(t, err)
		_, err = client.Compact(t.Context(), r.Header.Revision, clientv3.WithCompactPhysical())
		must(t, err)
	}
	change()
	c.wantVersions("3.5", "3.5", "3.5")

	m := c.members
	c.run(m[2], "etcd36")
	change()
	c.wantVersions("3.5", "3.5", "3.6")
	c.run(m[2], "etcd35") // While members are mixed, the old version still starts.
	c.wantVersions("3.5", "3.5", "3.5")
	for _, i := range []int{2, 1, 0} {
		c.run(m[i], "etcd36")
		change()
	}
	c.wantVersions("3.6", "3.6", "3.6")

	t.Run("etcd 3.7 can't read what 3.5 has logged", func(t *testing.T) {
		c.stop(m[0], syscall.SIGTERM)
		s, err := datadir.Full(t.Context(), m[0].paths)
		must(t, err)
		if s.V2Request == 0 || s.V2Request > s.LastIndex {
			t.Fatalf("the last request of the v2 API is at %d of %d", s.V2Request, s.LastIndex)
		}
		copied := *m[0]
		copied.paths.Data = filepath.Join(t.TempDir(), "data") // It may leave more than a log.
		must(t, os.CopyFS(copied.paths.Data, os.DirFS(m[0].paths.Data)))
		c.path = apiserver.Binary(t, "etcd37", "etcd")
		c.start(&copied)
		if err := copied.command.Wait(); err == nil {
			t.Error("it has exited without an error")
		}
		copied.command = nil
		log, err := os.ReadFile(filepath.Join(c.dir, copied.name+".log"))
		must(t, err)
		if !strings.Contains(string(log), "panic") {
			t.Errorf("etcd 3.7 does not panic:\n%s", log[max(0, len(log)-3000):])
		}
	})
	c.args = []string{"--snapshot-count=10"}
	for _, m := range c.members {
		c.run(m, "etcd36")
	}
	change()
	c.args = nil
	for i, version := range [][]string{{"3.7", "3.6", "3.6"}, {"3.7", "3.7", "3.6"}, {"3.7", "3.7", "3.7"}} {
		c.stop(m[i], syscall.SIGTERM)
		s, err := datadir.Full(t.Context(), m[i].paths)
		must(t, err)
		if s.V2Request != 0 {
			t.Fatalf("%s has saved snapshots up to %d, and would still read request %d of the v2 API", m[i].name, s.SnapshotIndex, s.V2Request)
		}
		c.run(m[i], "etcd37")
		change()
		c.wantVersions(version...)
	}
}
