package datadir

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	bolt "go.etcd.io/bbolt"
	"golang.org/x/sys/unix"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/keyhash"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
)

// part is the part that an error calls corrupt, "" if there is no error. Other errors fail the test.
func part(t testing.TB, err error) string {
	t.Helper()
	if err == nil {
		return ""
	}
	var corrupt *CorruptError
	if !errors.As(err, &corrupt) {
		t.Fatalf("not a CorruptError: %v", err)
	}
	if corrupt.Path == "" || corrupt.Detail == "" || corrupt.Error() == "" {
		t.Errorf("%+v", corrupt)
	}
	return corrupt.Part
}

func TestSurvey(t *testing.T) {
	m := typical(t)
	p := m.close()
	if c, err := Look(p); c != Present || err != nil {
		t.Fatalf("%s, %v", c, err)
	}
	want := &Survey{
		ClusterID: clusterID, MemberID: selfID,
		Term: 2, LastIndex: 403, Commit: 403, SnapshotIndex: 303,
		ConsistentIndex: 403, ConsistentTerm: 2, Revision: 402, CompactRevision: 100,
		Origin: 0xae7ee73742c3cf2d, Terms: []Term{{2, 1, 403}},
		Members: []etcd.Member{
			{ID: 0xa1, Name: "m0", PeerURLs: []string{"https://m0:2380"}},
			{ID: 0xa2, Name: "m1", PeerURLs: []string{"https://m1:2380"}},
			{ID: 0xa3, Name: "m2", PeerURLs: []string{"https://m2:2380"}},
		},
	}
	want.Auth = "70d33822bcd6830" // Stored tasks have this checksum for a database without users.
	// The database's size and what of it is free, as bbolt counts them.
	var inUse int64
	db, err := bolt.Open(p.database(), 0o600, &bolt.Options{ReadOnly: true, PreLoadFreelist: true})
	must(t, err)
	must(t, db.View(func(tx *bolt.Tx) error {
		want.DBSize = tx.Size()
		free := 0
		for id := 0; id < int(tx.Size())/db.Info().PageSize; id++ {
			if info, err := tx.Page(id); err != nil || info.Type == "free" {
				free++
			}
		}
		inUse = tx.Size() - int64(free*db.Info().PageSize)
		return nil
	}))
	must(t, db.Close())
	got, err := Sanity(t.Context(), p)
	must(t, err)
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("Sanity (-want +got):\n%s", diff)
	}
	want.DBSizeInUse = inUse
	got, err = Full(t.Context(), p)
	must(t, err)
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("Full (-want +got):\n%s", diff)
	}
}

// TestNothingIsChanged: not a byte, and not a time.
func TestNothingIsChanged(t *testing.T) {
	p := typical(t).close()
	tear(t, p) // what etcd itself would repair
	state := func() string {
		var s strings.Builder
		must(t, filepath.Walk(p.Data, func(path string, info os.FileInfo, err error) error {
			must(t, err)
			fmt.Fprintln(&s, path, info.Mode(), info.Size(), info.ModTime())
			if !info.IsDir() {
				b, err := os.ReadFile(path)
				must(t, err)
				s.Write(b)
			}
			return nil
		}))
		return s.String()
	}
	before := state()
	if s, err := Full(t.Context(), p); err != nil || !s.TornTail {
		t.Fatalf("%+v, %v", s, err)
	}
	_, _, _, err := Hash(t.Context(), p, 0)
	must(t, err)
	if state() != before {
		t.Error("something was changed")
	}
}

func TestHash(t *testing.T) {
	m := typical(t)
	type answer struct {
		hash              uint32
		compact, revision int64
	}
	// Hashes of the last compaction are remembered by the store, with another compact revision.
	want := map[int64]answer{}
	for _, revision := range []int64{0, 101, 150, 152, 200, 402} {
		h, _, err := m.store.HashStorage().HashByRev(revision)
		must(t, err)
		want[revision] = answer{h.Hash, h.CompactRevision, h.Revision}
	}
	p := m.close()
	for revision, w := range want {
		hash, compact, at, err := Hash(t.Context(), p, revision)
		if got := (answer{hash, compact, at}); got != w || err != nil {
			t.Errorf("at %d: %+v, %v, etcd says %+v", revision, got, err, w)
		}
	}
	if _, _, _, err := Hash(t.Context(), p, 99); !errors.Is(err, keyhash.ErrCompacted) {
		t.Error(err)
	}
	if _, _, _, err := Hash(t.Context(), p, 403); !errors.Is(err, keyhash.ErrFutureRevision) {
		t.Error(err)
	}
	if _, _, _, err := Hash(t.Context(), Paths{Data: t.TempDir()}, 0); !errors.Is(err, ErrNoData) {
		t.Error(err)
	}

	t.Run("everything deleted, never compacted", func(t *testing.T) {
		m := newMember(t, Paths{Data: filepath.Join(t.TempDir(), "data")}, 1)
		m.apply(10)
		m.store.DeleteRange([]byte("a"), []byte("z"))
		h, _, err := m.store.HashStorage().HashByRev(0)
		must(t, err)
		hash, compact, revision, err := Hash(t.Context(), m.close(), 0)
		if hash != h.Hash || compact != -1 || revision != h.Revision || err != nil {
			t.Errorf("%d %d %d %v, etcd says %+v", hash, compact, revision, err, h)
		}
	})
}

func TestLook(t *testing.T) {
	fresh := func(t *testing.T) Paths {
		p := Paths{Data: filepath.Join(t.TempDir(), "data")}
		must(t, os.MkdirAll(p.snap(), 0o700))
		m := &member{t: t, paths: p}
		m.openBackend()
		must(t, m.store.Close())
		must(t, m.be.Close())
		return p
	}
	dir := func(names ...string) func(t *testing.T) Paths {
		return func(t *testing.T) Paths {
			p := Paths{Data: filepath.Join(t.TempDir(), "data")}
			for _, name := range names {
				must(t, os.MkdirAll(filepath.Join(p.Data, name), 0o700))
			}
			return p
		}
	}
	write := func(t *testing.T, path string, content []byte) {
		must(t, os.MkdirAll(filepath.Dir(path), 0o700))
		must(t, os.WriteFile(path, content, 0o600))
	}
	for name, test := range map[string]struct {
		make func(t *testing.T) Paths
		want Contents
	}{
		"no directory":              {dir(), Empty},
		"an empty directory":        {dir("."), Empty},
		"only what volumes have":    {dir("lost+found", ".etcdmember/aside", ".snapshot"), Empty},
		"the log will be in there":  {func(t *testing.T) Paths { p := dir("log/wal")(t); p.WAL = filepath.Join(p.Data, "log/wal"); return p }, Empty},
		"etcd made its directories": {dir("member/snap"), Empty},
		"an empty database":         {func(t *testing.T) Paths { p := dir("member/snap")(t); write(t, p.database(), nil); return p }, Empty},
		"a database of which a page is there": {func(t *testing.T) Paths {
			p := fresh(t)
			must(t, os.Truncate(p.database(), int64(os.Getpagesize())))
			return p
		}, Fresh},
		"a database that was not synced": {func(t *testing.T) Paths {
			p := dir("member/snap")(t)
			write(t, p.database(), make([]byte, firstPages*os.Getpagesize()))
			return p
		}, Fresh},
		"a new database": {fresh, Empty},
		"a new database, a log not ready": {func(t *testing.T) Paths {
			p := fresh(t)
			write(t, p.WALDir()+".tmp/0000000000000000-0000000000000000.wal", nil)
			return p
		}, Empty},
		"a log": {func(t *testing.T) Paths {
			p := fresh(t)
			write(t, p.WALDir()+"/0000000000000000-0000000000000000.wal", nil)
			return p
		}, Present},
		"only a log, elsewhere": {func(t *testing.T) Paths {
			p := dir()(t)
			p.WAL = filepath.Join(t.TempDir(), "wal")
			write(t, p.WAL+"/0000000000000000-0000000000000000.wal", nil)
			return p
		}, Present},
		"a database that has applied something, no log": {func(t *testing.T) Paths { p := typical(t).close(); must(t, os.RemoveAll(p.WALDir())); return p }, Present},
		"a new database, and a snapshot": {func(t *testing.T) Paths {
			p := fresh(t)
			write(t, filepath.Join(p.snap(), "0000000000000002-0000000000000009.snap"), nil)
			return p
		}, Present},
		"a new database, and a received one": {func(t *testing.T) Paths { p := fresh(t); write(t, p.receivedDatabase(9), nil); return p }, Present},
		"garbage, no log": {func(t *testing.T) Paths {
			p := dir("member/snap")(t)
			write(t, p.database(), bytes.Repeat([]byte("garbage."), 1<<13))
			return p
		}, Present},
	} {
		t.Run(name, func(t *testing.T) {
			p := test.make(t)
			got, err := Look(p)
			if got != test.want || err != nil {
				t.Fatalf("%s, %v, want %s", got, err, test.want)
			}
			_, err = Full(t.Context(), p)
			if noData := errors.Is(err, ErrNoData); noData != (test.want != Present) {
				t.Errorf("Full: %v", err)
			}
		})
	}
	t.Run("something else", func(t *testing.T) {
		p := dir("postgres")(t)
		if _, err := Look(p); !errors.Is(err, ErrForeign) || !strings.Contains(err.Error(), "postgres") {
			t.Error(err)
		}
	})
	t.Run("not a directory", func(t *testing.T) {
		p := Paths{Data: filepath.Join(t.TempDir(), "file")}
		write(t, p.Data, nil)
		var unread *ReadError
		if _, err := Look(p); !errors.As(err, &unread) {
			t.Error(err)
		}
	})
}

func TestLocked(t *testing.T) {
	m := typical(t)
	if _, err := Full(t.Context(), m.paths); !errors.Is(err, ErrLocked) {
		t.Errorf("with the database open: %v", err)
	}
	m.store.Commit()
	if s, err := Peek(t.Context(), m.paths); err != nil || s.Revision != m.store.Rev() {
		t.Errorf("without the locks: %+v, %v", s, err)
	}
	if _, _, _, err := Hash(t.Context(), m.paths, 0); !errors.Is(err, ErrLocked) {
		t.Error(err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := Full(ctx, m.paths); !errors.Is(err, context.Canceled) {
		t.Error(err)
	}
	must(t, m.store.Close())
	must(t, m.be.Close())
	if _, err := Sanity(t.Context(), m.paths); !errors.Is(err, ErrLocked) {
		t.Errorf("with the log open: %v", err)
	}
	must(t, m.wal.Close())
	_, err := Full(t.Context(), m.paths)
	must(t, err)
	// No lock is left behind.
	db, err := bolt.Open(m.paths.database(), 0o600, &bolt.Options{Timeout: 1})
	must(t, err)
	must(t, db.Close())
	// And who only reads is not in the way.
	f, err := os.Open(m.paths.database())
	must(t, err)
	defer f.Close()
	must(t, unix.Flock(int(f.Fd()), unix.LOCK_SH))
	_, err = Full(t.Context(), m.paths)
	must(t, err)
}

func TestWALElsewhere(t *testing.T) {
	m := newMember(t, Paths{Data: filepath.Join(t.TempDir(), "data"), WAL: filepath.Join(t.TempDir(), "wal")}, 3)
	m.apply(50)
	p := m.close()
	if s, err := Full(t.Context(), p); err != nil || s.LastIndex != 53 {
		t.Errorf("%+v, %v", s, err)
	}
	if _, err := Full(t.Context(), Paths{Data: p.Data}); part(t, err) != PartWAL {
		t.Error(err)
	}
}
