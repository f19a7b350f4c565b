package process

import (
	"archive/zip"
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"go.etcd.io/bbolt"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/rebuild"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
)

// inspect opens a copy of a database for writing, which adds a list of free pages. It returns that copy, and the pages from the root of bucket key
// to its first and its last leaf.
func inspect(t *testing.T, db []byte) (withFreelist []byte, toFirst, toLast []int) {
	file := filepath.Join(t.TempDir(), "db")
	must(t, os.WriteFile(file, db, 0o600))
	open := e2e.MustGet[*bbolt.DB](t)(bbolt.Open(file, 0o600, nil))
	root := 0
	must(t, errors.Join(open.View(func(tx *bbolt.Tx) error { root = int(tx.Bucket([]byte("key")).Root()); return nil }), open.Close()))
	down := func(last int) []int {
		path := []int{root}
		for p := page(db, root); binary.NativeEndian.Uint16(p[8:]) == 1; p = page(db, path[len(path)-1]) { // a branch
			element := last * int(binary.NativeEndian.Uint16(p[10:])-1)
			path = append(path, int(binary.NativeEndian.Uint64(p[24+16*element:])))
		}
		return path
	}
	return e2e.MustGet[[]byte](t)(os.ReadFile(file)), down(0), down(1)
}

// lastWithKeys is the last commit that has written keys.
func (k *recording) lastWithKeys() int {
	for commit := len(k.commits) - 1; ; commit-- {
		if _, _, toLast := inspect(k.t, k.commits[commit]); slices.Contains(k.written(commit), toLast[len(toLast)-1]) {
			return commit
		}
	}
}

// TestRescueMethods has one state for each way to get at the data. A restore must judge each as doctor does, and never salvages.
func TestRescueMethods(t *testing.T) {
	t.Parallel()
	k := record(t, "etcd36", seeds.Rand(t))
	m := k.moments[len(k.moments)-1]
	m.commit = k.lastWithKeys()
	listed, toFirst, toLast := inspect(t, k.commits[m.commit])
	firstLeaf, lastLeaf := toFirst[len(toFirst)-1], toLast[len(toLast)-1]
	const count, freelist = 10, 48 // offsets in a page, and in a meta page
	shorten := func(db []byte) { page(db, toLast[len(toLast)-2])[count]-- }
	onlyLastCommit := func(db []byte) { clear(page(db, 1-lastMeta(db))) }
	for name, c := range map[string]struct {
		db       []byte
		damage   func(db []byte)
		method   string
		recovery v1alpha1.RestoreRecovery
	}{
		"well-formed, without the last writes": {nil, shorten, "PreviousCommit", v1alpha1.RecoveryWhole},
		"the same without a previous commit":   {nil, func(db []byte) { shorten(db); onlyLastCommit(db) }, "Rewound", v1alpha1.RecoveryPartial},
		"last leaf":                            {nil, func(db []byte) { clear(page(db, lastLeaf)); onlyLastCommit(db) }, "Rewound", v1alpha1.RecoveryPartial},
		"meta pages":                           {nil, func(db []byte) { clear(db[:2*pageSize]) }, "NewestRoot", v1alpha1.RecoveryWhole},
		"old leaf":                             {nil, func(db []byte) { clear(page(db, firstLeaf)) }, "ReadablePages", v1alpha1.RecoveryPartial},
		"root of the keys":                     {nil, func(db []byte) { clear(page(db, toLast[0])); onlyLastCommit(db) }, "Salvaged", v1alpha1.RecoveryWithSnapshot},
		"freelist": {
			listed, func(db []byte) { clear(page(db, int(binary.NativeEndian.Uint64(page(db, lastMeta(db))[freelist:])))) }, "WithoutFreelist", v1alpha1.RecoveryWhole,
		},
	} {
		t.Run(name, func(t *testing.T) {
			if c.db == nil {
				c.db = slices.Clone(k.commits[m.commit])
			}
			c.damage(c.db)
			dir := k.lay(t, c.db, k.wal)
			said, file := followDoctor(t, k.path, dir)
			wrong, whole := m.truth.differences(stateIn(t, file)), c.recovery == v1alpha1.RecoveryWhole
			if said.Intact || said.Recovery.Method != c.method || whole != (len(said.Recovery.Losses) == 0) {
				t.Errorf("got %+v, want method %s and recovery %s", said, c.method, c.recovery)
			}
			if exact := whole || c.method == "Rewound"; (exact && len(wrong) > 0) || len(wrong) > len(m.truth)/10 {
				t.Errorf("got differences in %q, want none, or few with a stated loss", wrong)
			}
			restoredHash(t, "etcd36", file)
			if found := rebuild.Survey(t.Context(), dir, restore.Job{}); found.Sound || found.Recovery != c.recovery {
				t.Errorf("a restore finds %+v, want recovery %s", found, c.recovery)
			}
			if !whole {
				plugin(t, "rescue", dir, "--to", file+".2").Contains(t, invocation.ExitRefused, "--allow-data-loss")
			}
			if after := e2e.MustGet[[]byte](t)(os.ReadFile(filepath.Join(dir, "member/snap/db"))); !bytes.Equal(after, c.db) {
				t.Error("the database has changed")
			}
		})
	}

	t.Run("old keys lost beside the last leaf", func(t *testing.T) {
		db := slices.Clone(k.commits[m.commit])
		page(db, firstLeaf)[count] = 1 // well-formed, as a stale page is
		clear(page(db, lastLeaf))
		onlyLastCommit(db)
		said, file := followDoctor(t, k.path, k.lay(t, db, k.wal))
		if len(said.Recovery.Losses) == 0 {
			t.Errorf("got %+v and differences in %q, want a stated loss", said, m.truth.differences(stateIn(t, file)))
		}
	})
	t.Run("zipped base", func(t *testing.T) {
		var archive bytes.Buffer
		w, base := zip.NewWriter(&archive), filepath.Join(t.TempDir(), "etcd-snapshot-node-1700000000.zip")
		must(t, errors.Join(w.AddFS(os.DirFS(filepath.Dir(k.snapshot))), w.Close()))
		must(t, os.WriteFile(base, archive.Bytes(), 0o600))
		_, file := followDoctor(t, k.path, k.lay(t, nil, k.wal), "--base", base)
		if wrong := m.truth.differences(stateIn(t, file)); len(wrong) > 0 {
			t.Errorf("got differences in %q, want none", wrong)
		}
		if made, err := fromSnapshot(t, "etcd36", archive.Bytes()).make(); err != nil || made.Keys == 0 {
			t.Errorf("restoring it: got %+v, %v; want its keys", made, err)
		}
	})
	t.Run("stray bytes after the WAL", func(t *testing.T) {
		said, file := followDoctor(t, k.path, k.lay(t, k.commits[m.commit], slices.Concat(k.wal, make([]byte, 40_000), []byte("stray"))))
		if wrong := m.truth.differences(stateIn(t, file)); len(wrong) > 0 || !said.Intact || !said.Recovery.TornEnd {
			t.Errorf("got %+v and differences in %q, want intact with a torn end, and none", said, wrong)
		}
	})
}

// TestRescueKubernetes drops a page of a real API server's etcd. Another API server then serves the same objects from what was rescued.
func TestRescueKubernetes(t *testing.T) {
	t.Parallel()
	k := startRecording(t, "etcd37")
	m := k.members[0]
	serve := func(t *testing.T) corev1client.ConfigMapInterface {
		return corev1client.NewForConfigOrDie(apiserver.StartOn(t, "--etcd-servers="+m.client).Config).ConfigMaps("default")
	}
	list := func(t *testing.T, api corev1client.ConfigMapInterface) state {
		s := state{}
		for _, o := range e2e.MustGet[*corev1.ConfigMapList](t)(api.List(t.Context(), metav1.ListOptions{})).Items {
			s[o.Name] = o.String()
		}
		return s
	}
	var want state
	e2e.Step(t, "write", func(t *testing.T) {
		api := serve(t)
		k.fillSegment()
		for i := range 150 {
			o := &corev1.ConfigMap{Name: fmt.Sprint("map-", i), Data: map[string]string{"text": strings.Repeat("x", 10*i)}}
			o = e2e.MustGet[*corev1.ConfigMap](t)(api.Create(t.Context(), o, metav1.CreateOptions{}))
			o.Data["changed"] = "yes"
			e2e.MustGet[*corev1.ConfigMap](t)(api.Update(t.Context(), o, metav1.UpdateOptions{}))
			if i%5 == 0 {
				must(t, api.Delete(t.Context(), fmt.Sprint("map-", i/5), metav1.DeleteOptions{}))
			}
			if i == 100 {
				k.compact(seeds.Rand(t))
			} else if i > 130 {
				k.note(false)
			}
		}
		want = list(t, api)
	})
	k.note(false)
	k.stop(m, syscall.SIGKILL)
	commit := k.lastWithKeys()
	db := k.commits[commit]
	plugin(t, "doctor", "--data-dir", k.lay(t, db, k.wal)).Contains(t, 0, "the data is intact")

	_, _, toLast := inspect(t, db)
	copy(page(db, toLast[0]), page(k.commits[commit-1], toLast[0]))
	said, file := followDoctor(t, k.path, k.lay(t, db, k.wal))
	if wrong := k.moments[len(k.moments)-1].truth.differences(stateIn(t, file)); said.Intact || len(said.Recovery.Losses)+len(wrong) > 0 {
		t.Fatalf("got %+v and differences in %q, want damage without a loss", said, wrong)
	}
	must(t, os.RemoveAll(m.paths.Data))
	must(t, exec.Command(apiserver.Binary(t, "etcd37", "etcdutl"), "snapshot", "restore", file, "--data-dir="+m.paths.Data, "--bump-revision=1000000000",
		"--mark-compacted", "--name="+m.name, "--initial-cluster="+m.name+"="+m.peer, "--initial-advertise-peer-urls="+m.peer).Run())
	k.startAll()
	if wrong := want.differences(list(t, serve(t))); len(wrong) > 0 || len(want) != 120 {
		t.Errorf("got differences in %q of %d ConfigMaps, want none of 120", wrong, len(want))
	}
}
