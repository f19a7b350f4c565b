package cluster

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/s3server"
	"github.com/etcdmember/kubectl-etcdmember/test/s3server/memory"
)

// savedFile is a snapshot of an age. Its content is "many" or "few" keys, or is "cut" off.
type savedFile struct {
	age        time.Duration
	content    string
	isDisputed bool
}

const oneDay = 24 * time.Hour

// defects has the files of a directory, with the newest last. inDirectory and byName are the exit codes for the directory and for that file.
var defects = map[string]struct {
	files               []savedFile
	inDirectory, byName int
	words               string
}{
	"none":     {[]savedFile{{time.Hour, "many", false}}, 0, 0, "Verdict: Passed"},
	"missing":  {nil, 1, 2, "there is no snapshot"},
	"damaged":  {[]savedFile{{2 * time.Hour, "many", false}, {time.Hour, "cut", false}}, 1, 1, "is intact"},
	"late":     {[]savedFile{{6 * oneDay, "few", false}, {5 * oneDay, "few", false}, {4 * oneDay, "few", false}, {3 * oneDay, "few", false}}, 1, 0, "saved every"},
	"wrecked":  {[]savedFile{{2 * time.Hour, "many", false}, {time.Hour, "few", false}}, 1, 0, "less than half the keys"},
	"shrunken": {[]savedFile{{20 * oneDay, "many", false}, {10 * oneDay, "few", false}, {time.Hour, "few", false}}, 0, 0, "more than a week ago"},
	"disputed": {[]savedFile{{time.Hour, "many", true}}, 1, 1, "different data"},
}

// compareVerdicts runs the selected defects in each kind of location through 'backup verify', with and without --rehearse. No CronJob saves to
// these locations. The function deletes most keys of the cluster. The PVC must be bound.
func (b *backedUp) compareVerdicts(job *account, isSelected func(kind, defect string) bool) {
	t, contents := b.t, map[string][]byte{}
	// The lab has its own /tmp.
	root := e2e.MustGet[string](t)(os.MkdirTemp(e2e.MustGet[string](t)(os.UserCacheDir()), "etcdmember-verdicts-"))
	t.Cleanup(func() { os.RemoveAll(root) })
	for _, name := range []string{"many", "few"} {
		b.run("snapshot main "+e2e.Patiently+" --to "+filepath.Join(root, name)).Contains(t, 0)
		contents[name] = e2e.MustGet[[]byte](t)(os.ReadFile(filepath.Join(root, name)))
		e2e.MustGet[*clientv3.DeleteResponse](t)(b.client.Delete(t.Context(), "key/1", clientv3.WithRange("key/8")))
	}
	contents["cut"] = slices.Clone(contents["many"])
	contents["cut"][len(contents["cut"])/2]++

	server := s3server.Start(t)
	b.kubectl("create", "secret", "generic", "store", "--from-literal=AWS_ACCESS_KEY_ID="+memory.KeyID,
		"--from-literal=AWS_SECRET_ACCESS_KEY="+memory.SecretKey, "--from-literal=AWS_ENDPOINT_URL="+server.URL, "--from-literal=ca.crt="+server.CA)
	job.grantAdvised(job.run("backup verify main --from s3://backups --s3-secret store"))
	for _, defect := range slices.Sorted(maps.Keys(defects)) {
		d, dir, newest := defects[defect], filepath.Join(root, defect), "none.db"
		e2e.NoError(t, os.Mkdir(dir, 0o755))
		put := func(name string, content []byte) {
			e2e.NoError(t, os.WriteFile(filepath.Join(dir, name), content, 0o644))
			server.Put(t, defect+"/"+name, content)
		}
		for _, f := range d.files {
			newest = fmt.Sprintf("main-%s-r31.db", time.Now().Add(-f.age).UTC().Format("20060102T150405Z"))
			if put(newest, contents[f.content]); f.isDisputed {
				put(newest+".disputed", []byte("disputed"))
			}
		}
		for _, c := range []struct {
			kind, from string
			code       int
			words      string
		}{
			{"directory", dir, d.inDirectory, d.words},
			{"file", filepath.Join(dir, newest), d.byName, ""},
			{"bucket", "s3://backups/" + defect + " --s3-secret store", d.inDirectory, d.words},
			{"pvc", "pvc/backups/" + defect + " --agent-image " + lab.AgentImage, d.inDirectory, d.words},
		} {
			if !isSelected(c.kind, defect) {
				continue
			}
			verify := job.run
			if c.kind == "pvc" { // The plain verification needs a Job.
				b.lab.Exec(t, "cp", "-r", dir, b.lab.VolumeOf(t, b.namespace, "backups").Path)
				verify = b.run
			}
			verify("backup verify main --from "+c.from).Contains(t, c.code, c.words)
			verify(nightly+" --from "+c.from).Contains(t, c.code, c.words)
		}
	}
}
