package process

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// TestUsage reads the keys of a real etcd of each version: from the member, from its snapshot, and from its database after it has stopped. All say the same.
func TestUsage(t *testing.T) {
	t.Parallel()
	for _, set := range []string{"etcd35", "etcd36", "etcd37"} {
		t.Run(set, func(t *testing.T) {
			t.Parallel()
			dir, url, peer := t.TempDir(), "http://"+apiserver.FreePort(t), "http://"+apiserver.FreePort(t)
			etcd := exec.Command(apiserver.Binary(t, set, "etcd"), "--name=m", "--data-dir="+dir, "--unsafe-no-fsync", "--log-level=error",
				"--listen-client-urls="+url, "--advertise-client-urls="+url, "--listen-peer-urls="+peer, "--initial-advertise-peer-urls="+peer, "--initial-cluster=m="+peer)
			etcd.SysProcAttr = apiserver.DieWithParent()
			if err := etcd.Start(); err != nil {
				t.Fatal(err)
			}
			stop := func() { _ = etcd.Process.Signal(os.Interrupt); _ = etcd.Wait() }
			t.Cleanup(stop)
			client, err := clientv3.New(clientv3.Config{Endpoints: []string{url}})
			if err != nil {
				t.Fatal(err)
			}
			t.Cleanup(func() { _ = client.Close() })
			e2e.Eventually(t, e2e.Settled, func() error { _, err := client.Get(t.Context(), "x"); return err })
			fill(t.Context(), t, client)
			// etcd writes its database in batches, so that the file grows later.
			e2e.Eventually(t, e2e.Settled, func() error {
				s, err := client.Status(t.Context(), url)
				if err == nil && s.DbSize < 20_000_000 {
					err = fmt.Errorf("the database has %d bytes", s.DbSize)
				}
				return err
			})

			usage := func(args ...string) (printer.KeyUsage, e2e.Result) {
				t.Helper()
				r := e2e.Invocation{Kubeconfig: "/nonexistent/kubeconfig", In: strings.NewReader("")}.Run(t, append(args, "-o", "json")...)
				var u printer.KeyUsage
				if r.Code == 0 {
					if err := json.Unmarshal([]byte(r.Stdout), &u); err != nil {
						t.Fatalf("%+v: %v", r, err)
					}
				}
				return u, r
			}
			want := "/registry/secrets/ 20 20000000, /registry/events/ 3000 300000, /registry/cert-manager.io/certificates/ 1 100"
			live, r := usage("status", "--usage", "--endpoints", url)
			if got := prefixes(live); got != want || !live.Complete || live.DBSizeBytes == nil || *live.DBSizeBytes < 20_000_000 {
				t.Fatalf("live: %s, want %s\n%+v", got, want, r)
			}
			snapshot := filepath.Join(t.TempDir(), "snapshot.db")
			if out, err := exec.Command(apiserver.Binary(t, set, "etcdctl"), "--endpoints", url, "snapshot", "save", snapshot).CombinedOutput(); err != nil {
				t.Fatalf("%v: %s", err, out)
			}
			database := filepath.Join(dir, "member", "snap", "db")
			if _, r := usage("status", "--snapshot", database); r.Code != 2 || !strings.Contains(r.Stderr, "is in use by a running etcd") {
				t.Errorf("while it runs: %+v", r)
			}
			stop()
			for _, path := range []string{snapshot, database} {
				u, r := usage("status", "--snapshot", path)
				if prefixes(u) != want || u.Revision != live.Revision || u.DBSizeInUseBytes == nil || *u.DBSizeInUseBytes > *u.DBSizeBytes {
					t.Errorf("%s: %s, want %s\n%+v", path, prefixes(u), want, r)
				}
			}
		})
	}
}

// fill writes keys with old versions, and some that are deleted again. Each has 100 bytes with its value, and a secret a million.
func fill(ctx context.Context, t *testing.T, client *clientv3.Client) {
	t.Helper()
	put := func(key string, size int) {
		if _, err := client.Put(ctx, key, strings.Repeat("x", size-len(key))); err != nil {
			t.Fatal(err)
		}
	}
	for i := range 3000 {
		put(fmt.Sprintf("/registry/events/ns/%d", i), 100)
	}
	for i := range 20 {
		put(fmt.Sprintf("/registry/secrets/ns/%d", i), 500)
		put(fmt.Sprintf("/registry/secrets/ns/%d", i), 1_000_000)
	}
	put("/registry/cert-manager.io/certificates/ns/web", 100)
	put("/registry/pods/ns/gone", 5000)
	if _, err := client.Delete(ctx, "/registry/pods/ns/gone"); err != nil {
		t.Fatal(err)
	}
}

func prefixes(u printer.KeyUsage) string {
	var all []string
	for _, p := range u.Prefixes {
		all = append(all, fmt.Sprintf("%s %d %d", p.Prefix, p.Keys, p.Bytes))
	}
	return strings.Join(all, ", ")
}
