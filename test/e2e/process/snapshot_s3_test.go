package process

import (
	"bytes"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/santhosh-tekuri/jsonschema/v6"

	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
	"github.com/etcdmember/kubectl-etcdmember/test/controlplane"
	"github.com/etcdmember/kubectl-etcdmember/test/dbfile"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/s3server"
	"github.com/etcdmember/kubectl-etcdmember/test/s3server/memory"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestSnapshotS3 saves snapshots of three parts each from this machine, without Kubernetes. It sets variables, so it runs alone.
func TestSnapshotS3(t *testing.T) {
	tier.In(t, tier.Local, tier.SoakMatrix)
	s3server.Isolate(t)
	server, c := s3server.Start(t), controlplane.Options{Names: []string{"cp-1"}, Quota: 1 << 30}.Start(t)
	const keys = 18
	for i := range keys - 1 { // WaitWritten adds one
		_, err := c.Members[0].Client.Put(t.Context(), fmt.Sprint("key/", i), strings.Repeat("x", 1<<20))
		must(t, err)
	}
	dbfile.WaitWritten(t, c.Members[0].Client, dbfile.In(c.Members[0].DataDir))
	ca, scratch := filepath.Join(t.TempDir(), "ca.crt"), t.TempDir()
	must(t, os.WriteFile(ca, []byte(server.CA), 0o600))
	for name, value := range map[string]string{
		"AWS_ACCESS_KEY_ID": memory.KeyID, "AWS_SECRET_ACCESS_KEY": memory.SecretKey, "AWS_ENDPOINT_URL": server.URL, "AWS_CA_BUNDLE": ca, "TMPDIR": scratch,
	} {
		t.Setenv(name, value)
	}
	plugin := func(t *testing.T, args ...string) e2e.Result {
		run := e2e.Invocation{Kubeconfig: "/nonexistent/kubeconfig"}.Run(t, args...)
		t.Logf("%s: %.400s%.600s", args[:2], run.Stdout, run.Stderr)
		if left, _ := filepath.Glob(scratch + "/etcdmember-*"); len(left) > 0 || strings.Contains(run.Stdout+run.Stderr, memory.SecretKey) {
			t.Errorf("%v are left, or the secret key was printed", left)
		}
		return run
	}
	save := func(t *testing.T, to string, args ...string) e2e.Result {
		return plugin(t, slices.Concat([]string{"snapshot", "--to", "s3://backups/" + to, e2e.Patiently}, c.Flags(), args)...)
	}
	var first []string
	wantFirst := func(t *testing.T) {
		t.Helper()
		if now := server.Names(t, "prod/"); !slices.Equal(now, first) {
			t.Errorf("the bucket has %v, and had %v", now, first)
		}
	}

	e2e.Step(t, "a snapshot is saved, verified, and taken by etcdutl", func(t *testing.T) {
		plugin(t, "backup", "verify", "etcd", "--from", "s3://backups/prod").Contains(t, 1, "Lost")
		save(t, "prod", "--keep=1").Contains(t, 0, "bytes of cp-1", "to s3://backups/prod/etcd-")
		first = server.Names(t, "prod/")
		run := plugin(t, "backup", "verify", "etcd", "--from", "s3://backups/prod", "-o", "json")
		run.Contains(t, 0, `"state": "Sound"`, fmt.Sprint(`"keys": `, keys), `"location": "s3://backups/prod/`+first[0])
		schema := e2e.MustGet[*jsonschema.Schema](t)(jsonschema.NewCompiler().Compile(e2e.RepoPath("docs/schema/snapshotlist.v1.schema.json")))
		must(t, schema.Validate(e2e.MustGet[any](t)(jsonschema.UnmarshalJSON(strings.NewReader(run.Stdout)))))
		dir := t.TempDir()
		must(t, server.Client.FGetObject(t.Context(), s3server.Bucket, "prod/"+first[0], dir+"/etcd.db", minio.GetObjectOptions{}))
		if out, err := exec.Command(apiserver.Binary(t, "etcd37", "etcdutl"), "snapshot", "restore", dir+"/etcd.db", "--data-dir", dir+"/data").CombinedOutput(); err != nil {
			t.Errorf("%v: %s", err, out)
		}
		plugin(t, "backup", "verify", "--from", dir+"/etcd.db").Contains(t, 0, "Sound")
	})
	e2e.Step(t, "a file with a person's name is not replaced", func(t *testing.T) {
		save(t, "manual/before.db").Contains(t, 0, "to s3://backups/manual/before.db")
		save(t, "manual/before.db").Contains(t, 2, "s3://backups/manual/before.db exists")
		plugin(t, "backup", "list", "--from", "s3://backups/manual").Contains(t, 0, "<unknown>", "s3://backups/manual/before.db")
	})
	e2e.Step(t, "wrong credentials, CA and bucket", func(t *testing.T) {
		plugin(t, "backup", "list", "--from", "s3://others").Contains(t, 2, "create the bucket")
		t.Setenv("AWS_SECRET_ACCESS_KEY", "wrong-secret-key")
		save(t, "prod", "--keep=1").Contains(t, 2, "can't list s3://backups/prod", "check the credentials")
		plugin(t, "backup", "verify", "etcd", "--from", "s3://backups/prod").Contains(t, 2, "check the credentials")
		t.Setenv("AWS_CA_BUNDLE", "")
		save(t, "prod", "--keep=1").Contains(t, 2, "--s3-cacert")
		save(t, "prod", "--keep=1", "--s3-cacert", ca).Contains(t, 2, "check the credentials")
		wantFirst(t)
	})
	e2e.Step(t, "the server stops in the middle of an upload", func(t *testing.T) {
		var stop sync.Once
		server.Intercept(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
			// One part arrives, and the others wait until the server is gone.
			if r.URL.Query().Has("partNumber") {
				stop.Do(func() {
					next.ServeHTTP(w, r)
					server.Stop()
					next = http.HandlerFunc(func(http.ResponseWriter, *http.Request) {})
				})
			}
			next.ServeHTTP(w, r)
		})
		save(t, "prod", "--keep=1").Contains(t, 2, "can't upload s3://backups/prod/etcd-")
		server.Intercept(nil)
		server.Restart()
		wantFirst(t)
		plugin(t, "backup", "verify", "etcd", "--from", "s3://backups/prod").Contains(t, 0, first[0])
	})
	e2e.Step(t, "there are more objects than one page of a listing has", func(t *testing.T) {
		// All sort before the real snapshot, which is therefore on the second page.
		const others, old = 1000, 5
		for i := range others {
			server.Put(t, fmt.Sprintf("prod/aaa-%s-r1.db", time.Unix(int64(i), 0).UTC().Format("20060102T150405Z")), []byte("other"))
		}
		for i := range old {
			server.Put(t, fmt.Sprintf("prod/etcd-2020010%dT000000Z-r1.db", i+1), bytes.Repeat([]byte("old"), 9))
		}
		if run := plugin(t, "backup", "list", "--from", "s3://backups/prod", "-o", "name"); strings.Count(run.Stdout, "\n") != others+old+1 {
			t.Errorf("%d are listed", strings.Count(run.Stdout, "\n"))
		}
		plugin(t, "backup", "verify", "etcd", "--from", "s3://backups/prod").Contains(t, 0, first[0])
		save(t, "prod", "--keep=2").Contains(t, 0)
		if now := server.Names(t, "prod/"); len(now) != others+2 || now[others] != first[0] {
			t.Errorf("%d objects are left, the last of them %v", len(now), now[len(now)-3:])
		}
	})
}
