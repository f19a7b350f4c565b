package rebuild

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
)

func writeFiles(t *testing.T, sizes map[string]int) (root string) {
	t.Helper()
	root = t.TempDir()
	for name, size := range sizes {
		path := filepath.Join(root, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, make([]byte, size), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return root
}

// TestBlankWithoutMemberData surveys volumes on which etcd would start empty.
func TestBlankWithoutMemberData(t *testing.T) {
	for name, c := range map[string]struct {
		files map[string]int
		want  bool
	}{
		"no files":              {nil, true},
		"markers":               {map[string]int{"data/safe_guard": 12, "data/.etcdmember/marker": 200}, true},
		"quarantined data":      {map[string]int{"data/.archive/1/member/snap/db": 100}, false},
		"an interrupted backup": {map[string]int{"data/new.etcd.part/member/wal/0.wal": 100}, false},
		"a small snapshot":      {map[string]int{"data/main.db.gz": 600}, false},
		"an unknown large file": {map[string]int{"data/lost+found/#12": 1 << 20}, false},
	} {
		if found := Survey(t.Context(), writeFiles(t, c.files), restore.Job{}); !found.Empty || found.Blank != c.want {
			t.Errorf("%s: got %+v, want an empty volume with Blank %t", name, found, c.want)
		}
	}
}

// TestBlankWithMemberData judges volumes that have a database and a WAL.
func TestBlankWithMemberData(t *testing.T) {
	for name, c := range map[string]struct {
		found restore.Found
		other string
		want  bool
	}{
		"never had a leader":     {found: restore.Found{Sound: true, Term: 1, Revision: 1}, want: true},
		"and has a renamed WAL":  {found: restore.Found{Sound: true, Term: 1, Revision: 1}, other: "data/member/wal/1.wal.broken"},
		"may have logged writes": {found: restore.Found{Sound: true, Term: 2, Revision: 1}},
		"restored a snapshot":    {found: restore.Found{Sound: true, Term: 1, Revision: 7}},
		"still runs":             {found: restore.Found{InUse: true, Term: 1, Revision: 1}},
		"is corrupt":             {found: restore.Found{Corrupt: "a page", Term: 1, Revision: 1}},
		"could not be read":      {found: restore.Found{Err: "permission denied"}},
	} {
		files := map[string]int{"data/member/snap/db": 1 << 15, "data/member/wal/0.wal": 1 << 15, "data/member/wal/0.tmp": 1 << 15}
		if c.other != "" {
			files[c.other] = 1
		}
		c.found.Layout.Data = "data"
		if got := isBlank(writeFiles(t, files), &c.found); got != c.want {
			t.Errorf("a member that %s: got %t, want %t", name, got, c.want)
		}
	}
}
