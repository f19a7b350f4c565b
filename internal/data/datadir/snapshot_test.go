package datadir

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/raftlog"
)

// TestReceived: a snapshot from the leader, at each step of putting it in place.
func TestReceived(t *testing.T) {
	for _, version := range []string{"", "3.6.0", "3.7.0"} {
		m := newMember(t, Paths{Data: filepath.Join(t.TempDir(), "data")}, 3)
		m.version(version)
		m.apply(30)
		m.receive(500)
		p := m.close()
		check := func(what string, received bool, want string, harm func(p Paths)) {
			t.Helper()
			c := copyOf(t, p)
			harm(c)
			s, err := Full(t.Context(), c)
			if part(t, err) != want {
				t.Errorf("%q, %s: %v", version, what, err)
			}
			if err == nil && (s.Received != received || s.ConsistentIndex != 533 || s.LastIndex != 533 || s.SnapshotIndex != 533) {
				t.Errorf("%q, %s: %+v", version, what, s)
			}
			if _, err := Sanity(t.Context(), c); part(t, err) != want {
				t.Errorf("%q, %s: Sanity: %v", version, what, err)
			}
		}
		check("not in place yet", true, "", func(Paths) {})
		check("in place", false, "", func(c Paths) { must(t, os.Rename(c.receivedDatabase(533), c.database())) })
		check("lost", false, PartDatabase, func(c Paths) { must(t, os.Remove(c.receivedDatabase(533))) })
		check("half of it", false, PartDatabase, func(c Paths) {
			edit(t, c.receivedDatabase(533), func(b []byte) []byte { return b[:len(b)/4] })
		})
		check("another one", false, PartDatabase, func(c Paths) {
			b, err := os.ReadFile(c.database())
			must(t, err)
			must(t, os.WriteFile(c.receivedDatabase(533), b, 0o600))
		})
	}
	t.Run("the commit was not written", func(t *testing.T) {
		m := newMember(t, Paths{Data: filepath.Join(t.TempDir(), "data")}, 3)
		m.version("3.7.0")
		m.apply(30)
		at := m.index
		m.index += 500
		m.saveSnapshot()
		m.index = at
		s, err := Full(t.Context(), m.close())
		if err != nil || s.SnapshotIndex != 0 || s.LastIndex != 33 {
			t.Errorf("%+v, %v", s, err)
		}
	})
}

// TestSnapshotFiles: etcd before 3.7 starts from them.
func TestSnapshotFiles(t *testing.T) {
	m := typical(t)
	m.version("3.6.0")
	sound := m.close()
	files, err := filepath.Glob(filepath.Join(sound.snap(), "*.snap"))
	must(t, err)
	if len(files) != 2 {
		t.Fatal(files)
	}
	newest, oldest := filepath.Base(files[1]), filepath.Base(files[0])
	// purged leaves of the log what is needed from the newest snapshot on.
	purged := func(p Paths) {
		all, err := names(p.WALDir())
		must(t, err)
		segments := raftlog.Segments(p.WALDir(), all)
		for i, s := range segments[:len(segments)-1] {
			if segments[i+1].Index <= 303 {
				must(t, os.Remove(s.Path))
			}
		}
	}
	for _, test := range []struct {
		name  string
		harm  func(p Paths)
		want  string
		start uint64
	}{
		{"both there", func(Paths) {}, "", 303},
		{"the newest missing: from the one before", func(p Paths) { must(t, os.Remove(filepath.Join(p.snap(), newest))) }, "", 153},
		{"the newest damaged: from the one before", func(p Paths) {
			edit(t, filepath.Join(p.snap(), newest), func(b []byte) []byte { b[len(b)-1] ^= 1; return b })
		}, "", 153},
		{"both missing: from the beginning", func(p Paths) { removeSnaps(t, p) }, "", 0},
		{"both there, and the old log purged", purged, "", 303},
		{"the newest missing, the old log purged", func(p Paths) { purged(p); must(t, os.Remove(filepath.Join(p.snap(), newest))) }, PartSnapshot, 0},
		{"both missing, the old log purged", func(p Paths) { purged(p); removeSnaps(t, p) }, PartSnapshot, 0},
		{"the newest empty, the other missing, the old log purged", func(p Paths) {
			purged(p)
			must(t, os.Truncate(filepath.Join(p.snap(), newest), 0))
			must(t, os.Remove(filepath.Join(p.snap(), oldest)))
		}, PartSnapshot, 0},
	} {
		t.Run(test.name, func(t *testing.T) {
			p := copyOf(t, sound)
			test.harm(p)
			s, err := Full(t.Context(), p)
			if part(t, err) != test.want || err == nil && (s.SnapshotIndex != test.start || s.LastIndex != 403) {
				t.Errorf("%+v, %v", s, err)
			}
		})
	}
}
