package quarantine

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

var now = time.Date(2026, 12, 2, 3, 4, 5, 678, time.FixedZone("", 3600))

// volume is a volume with a member: its directories, and what is around them.
type volume struct {
	dir  string
	dirs []string
}

// newVolume makes a data directory, and, if asked, a log's beside it.
func newVolume(t *testing.T, wal bool) *volume {
	t.Helper()
	v := &volume{dir: t.TempDir()}
	v.dirs = []string{filepath.Join(v.dir, "data")}
	v.fill(t, wal)
	v.write(t, "data/lost+found/x", "of the file system")
	v.write(t, "data/.etcdmember/record.json", "the agent's")
	v.write(t, "other", "not the member's")
	if wal {
		v.dirs = append(v.dirs, filepath.Join(v.dir, "log/wal"))
		v.write(t, "log/other", "not the member's")
	}
	return v
}

func (v *volume) fill(t *testing.T, wal bool) {
	t.Helper()
	v.write(t, "data/member/snap/db", strings.Repeat("db", 5000))
	v.write(t, "data/.hidden", "of etcd or not, it is data")
	if wal {
		v.write(t, "log/wal/0.wal", "a log")
		v.write(t, "log/wal.tmp/1.wal", "a log that was not ready")
	} else {
		v.write(t, "data/member/wal/0.wal", "a log")
	}
}

func (v *volume) write(t *testing.T, path, content string) {
	t.Helper()
	path = filepath.Join(v.dir, path)
	if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(content), 0o600)); err != nil {
		t.Fatal(err)
	}
}

// files are all files, by path, with what is in them.
func (v *volume) files(t *testing.T) map[string]string {
	t.Helper()
	all := map[string]string{}
	err := filepath.WalkDir(v.dir, func(path string, e fs.DirEntry, err error) error {
		if err != nil || e.IsDir() {
			return err
		}
		b, err := os.ReadFile(path)
		rel, _ := filepath.Rel(v.dir, path)
		all[rel] = string(b)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// moved is what there should be after a move.
func moved(before map[string]string, name string) map[string]string {
	after := map[string]string{}
	for path, content := range before {
		switch {
		case strings.HasPrefix(path, "data/.etcdmember/"), strings.HasPrefix(path, "data/lost+found/"), strings.HasPrefix(path, "log/.etcdmember/"):
		case strings.HasPrefix(path, "data/"):
			path = "data/.etcdmember/aside/" + name + strings.TrimPrefix(path, "data")
		case strings.HasPrefix(path, "log/wal"):
			path = "log/.etcdmember/aside/" + name + strings.TrimPrefix(path, "log")
		}
		after[path] = content
	}
	return after
}

func TestQuarantine(t *testing.T) {
	for _, wal := range []bool{false, true} {
		v := newVolume(t, wal)
		before := v.files(t)
		kept, err := Quarantine(v.dirs, "Corrupt", now, 2)
		if err != nil {
			t.Fatal(err)
		}
		want := Kept{
			Name: "20261202T020405Z-Corrupt", Reason: "Corrupt", Time: time.Date(2026, 12, 2, 2, 4, 5, 0, time.UTC),
			Bytes: kept.Bytes, Path: v.dirs[0] + "/.etcdmember/aside/20261202T020405Z-Corrupt", Complete: true,
		}
		if wal {
			want.Elsewhere = []string{v.dir + "/log/.etcdmember/aside/20261202T020405Z-Corrupt"}
		}
		if diff := cmp.Diff(want, kept); diff != "" || kept.Bytes < 10000 {
			t.Errorf("%s %d bytes", diff, kept.Bytes)
		}
		if diff := cmp.Diff(moved(before, want.Name), v.files(t)); diff != "" {
			t.Errorf("wal %t:\n%s", wal, diff)
		}
		if all, err := List(v.dirs); err != nil || !cmp.Equal(all, []Kept{kept}) {
			t.Errorf("%+v, %v", all, err)
		}

		if _, err := Quarantine(v.dirs, "Corrupt", now, 2); !errors.Is(err, ErrNothing) {
			t.Errorf("with nothing there: %v", err)
		}

		// Again in the same second, for the same reason.
		v.fill(t, wal)
		before = v.files(t)
		again, err := Quarantine(v.dirs, "Corrupt", now, 2)
		if err != nil || again.Name != "20261202T020405Z-Corrupt-2" || again.Reason != "Corrupt" || !again.Time.Equal(kept.Time) {
			t.Fatalf("%+v, %v", again, err)
		}
		if diff := cmp.Diff(moved(before, again.Name), v.files(t)); diff != "" {
			t.Error(diff)
		}

		// No more than two.
		v.fill(t, wal)
		before = v.files(t)
		var full *FullError
		if _, err := Quarantine(v.dirs, "Removed", now, 2); !errors.As(err, &full) || full.Max != 2 || !cmp.Equal(full.Kept, []Kept{kept, again}) {
			t.Fatalf("%+v, %v", full, err)
		}
		for _, s := range append([]string{kept.Path, again.Path, "MiB", "remove one"}, kept.Elsewhere...) {
			if !strings.Contains(full.Error(), s) {
				t.Errorf("%q is not in %q", s, full.Error())
			}
		}
		if diff := cmp.Diff(before, v.files(t)); diff != "" {
			t.Errorf("a refusal has changed something:\n%s", diff)
		}
		// Until a person has removed one.
		if err := os.RemoveAll(kept.Path); err != nil {
			t.Fatal(err)
		}
		if third, err := Quarantine(v.dirs, "Removed", now, 2); err != nil || third.Name != "20261202T020405Z-Removed" {
			t.Errorf("%+v, %v", third, err)
		}
	}
}

func TestRefused(t *testing.T) {
	v := newVolume(t, true)
	before := v.files(t)
	for _, reason := range []string{"", "../x", "a-b", "a b", "ä", strings.Repeat("x", 64), "x\n"} {
		if _, err := Quarantine(v.dirs, reason, now, 2); err == nil {
			t.Errorf("reason %q was taken", reason)
		}
	}
	if _, err := Quarantine(nil, "Corrupt", now, 2); err == nil {
		t.Error("without a directory")
	}
	if _, err := Quarantine([]string{filepath.Join(v.dir, "data"), v.dir}, "Corrupt", now, 2); err == nil {
		t.Error("with a data directory in the log's")
	}
	if _, err := Quarantine(v.dirs, "Corrupt", now, 0); !errors.As(err, new(*FullError)) {
		t.Error(err)
	}
	if err := Resume(v.dirs); err != nil {
		t.Error(err)
	}
	if kept, err := List(v.dirs); err != nil || len(kept) > 0 {
		t.Errorf("%v, %v", kept, err)
	}
	if diff := cmp.Diff(before, v.files(t)); diff != "" {
		t.Errorf("something was changed:\n%s", diff)
	}
	gone := []string{filepath.Join(v.dir, "none")}
	if _, err := Quarantine(gone, "Corrupt", now, 2); !errors.Is(err, ErrNothing) {
		t.Error(err)
	}
	if err := Resume(gone); err != nil {
		t.Error(err)
	}
}

// TestLogWithinData: a log's directory in the data directory moves with it.
func TestLogWithinData(t *testing.T) {
	v := newVolume(t, false)
	v.write(t, "data/log/0.wal", "a log")
	before := v.files(t)
	kept, err := Quarantine([]string{v.dirs[0], filepath.Join(v.dirs[0], "log")}, "Corrupt", now, 1)
	if err != nil || len(kept.Elsewhere) > 0 {
		t.Fatalf("%+v, %v", kept, err)
	}
	if diff := cmp.Diff(moved(before, kept.Name), v.files(t)); diff != "" {
		t.Error(diff)
	}
}

var errCrashed = errors.New("crashed")

// crashing does changes until none are left, and nothing after that. A crash may come before a change, or after it.
type crashing struct {
	osChanges
	left int
	log  []string
	fail error
}

func (c *crashing) do(what string, change func() error) error {
	if c.left <= 0 {
		return c.fail
	}
	c.left--
	c.log = append(c.log, what)
	return change()
}

func (c *crashing) mkdir(path string) error {
	return c.do("mkdir "+path, func() error { return c.osChanges.mkdir(path) })
}
func (c *crashing) create(path string, content []byte) error {
	return c.do("create "+path, func() error { return c.osChanges.create(path, content) })
}
func (c *crashing) rename(from, to string) error {
	return c.do("rename "+from+" "+to, func() error { return c.osChanges.rename(from, to) })
}
func (c *crashing) remove(path string) error {
	return c.do("remove "+path, func() error { return c.osChanges.remove(path) })
}
func (c *crashing) sync(dir string) error {
	return c.do("sync "+dir, func() error { return c.osChanges.sync(dir) })
}

// TestCrash lets a move end after each change to the file system, and Resume after each of its own.
func TestCrash(t *testing.T) {
	const all = 1000
	for _, wal := range []bool{false, true} {
		changes := all
		for first := 0; first <= changes; first++ {
			for second := 0; ; second++ {
				v := newVolume(t, wal)
				before := v.files(t)
				c := &crashing{left: first, fail: errCrashed}
				m, err := newMover(c, v.dirs)
				if err != nil {
					t.Fatal(err)
				}
				kept, err := m.quarantine("Corrupt", now, 1)
				if first == changes || err == nil {
					if err != nil {
						t.Fatal(err)
					}
					changes = min(changes, len(c.log))
				} else if !errors.Is(err, errCrashed) {
					t.Fatal(err)
				}
				begun := slices.ContainsFunc(c.log, func(s string) bool { return strings.HasPrefix(s, "create ") })
				renamed := slices.ContainsFunc(c.log, func(s string) bool { return strings.HasPrefix(s, "rename ") })
				if renamed && !begun {
					t.Fatal("something was moved before it was written down")
				}
				nothingLost(t, before, v)
				if err != nil && begun && first < changes {
					list, err := List(v.dirs)
					if err != nil || len(list) != 1 || list[0].Complete != strings.HasPrefix(c.log[len(c.log)-1], "remove ") {
						t.Fatalf("after %q: %+v, %v", c.log, list, err)
					}
				}

				// What runs next crashes as well, and what runs then does not.
				r := &crashing{left: second, fail: errCrashed}
				m.changes = r
				err = m.resume()
				nothingLost(t, before, v)
				if err := Resume(v.dirs); err != nil {
					t.Fatal(err)
				}
				name := "20261202T020405Z-Corrupt"
				want := before
				if begun {
					want = moved(before, name)
				}
				if diff := cmp.Diff(want, v.files(t)); diff != "" {
					t.Fatalf("wal %t, crashed after %d changes, and %d:\n%s", wal, first, second, diff)
				}
				list, listErr := List(v.dirs)
				if listErr != nil || begun && (len(list) != 1 || !list[0].Complete || list[0].Name != name) || !begun && len(list) > 0 {
					t.Fatalf("%+v, %v (%+v)", list, listErr, kept)
				}
				if err == nil {
					break
				}
			}
		}
		if changes < 10 || changes == all {
			t.Errorf("only %d changes were tried", changes)
		}
	}
}

// nothingLost makes sure that every file is still there, somewhere, with what was in it.
func nothingLost(t *testing.T, before map[string]string, v *volume) {
	t.Helper()
	var want, got []string
	for path, content := range before {
		want = append(want, filepath.Base(path)+content)
	}
	for path, content := range v.files(t) {
		if !strings.HasSuffix(path, incomplete) {
			got = append(got, filepath.Base(path)+content)
		}
	}
	slices.Sort(want)
	slices.Sort(got)
	if diff := cmp.Diff(want, got); diff != "" {
		t.Fatalf("something was lost:\n%s", diff)
	}
}

// TestUnwritable: a volume that can't be written to is left as it is, and the error says so.
func TestUnwritable(t *testing.T) {
	for _, cause := range []error{syscall.EROFS, syscall.EACCES, syscall.ENOSPC} {
		v := newVolume(t, true)
		before := v.files(t)
		m, err := newMover(&crashing{fail: &fs.PathError{Op: "mkdir", Path: "x", Err: cause}}, v.dirs)
		if err != nil {
			t.Fatal(err)
		}
		_, err = m.quarantine("Corrupt", now, 1)
		if !errors.Is(err, cause) || !strings.Contains(err.Error(), "nothing was moved") || !strings.Contains(err.Error(), v.dirs[0]) {
			t.Error(err)
		}
		if diff := cmp.Diff(before, v.files(t)); diff != "" {
			t.Errorf("something was changed:\n%s", diff)
		}
	}
}

// TestOtherVolume: what is mounted in a data directory can't be moved.
func TestOtherVolume(t *testing.T) {
	r := root{dir: "/"}
	if err := r.checkSameVolume([]string{"proc"}); err == nil || !strings.Contains(err.Error(), "/proc") {
		t.Errorf("%v", err)
	}
	if err := r.checkSameVolume([]string{filepath.Base(os.Args[0]) + "-none"}); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("%v", err)
	}
}

// TestNames: what else is in the directory of copies is none of them.
func TestNames(t *testing.T) {
	v := newVolume(t, false)
	for _, name := range []string{"notes.txt", "20261202T020405Z", "20261202T020405Z-", "20261202T020405Z-a-b", "x-20261202T020405Z-a"} {
		v.write(t, "data/.etcdmember/aside/"+name, "")
	}
	v.write(t, "data/.etcdmember/aside/20261202T020405Z-b-3/x", "")
	v.write(t, "data/.etcdmember/aside/20261202T020404Z-z"+incomplete, "")
	kept, err := List(v.dirs)
	if err != nil || len(kept) != 2 || kept[0].Name != "20261202T020404Z-z" || kept[0].Complete || kept[1].Name != "20261202T020405Z-b-3" || kept[1].Reason != "b" || !kept[1].Complete {
		t.Errorf("%+v, %v", kept, err)
	}
	v.write(t, "data/.etcdmember/aside/20269999T020405Z-a", "")
	if _, err := List(v.dirs); err == nil {
		t.Error("a time that is none")
	}
}

// TestBytes: what a copy takes, not what its files say.
func TestBytes(t *testing.T) {
	dir := t.TempDir()
	if err := errors.Join(os.WriteFile(filepath.Join(dir, "full"), bytes.Repeat([]byte("x"), 1<<20), 0o600), os.WriteFile(filepath.Join(dir, "sparse"), nil, 0o600),
		os.Truncate(filepath.Join(dir, "sparse"), 1<<30)); err != nil {
		t.Fatal(err)
	}
	if n, err := bytesOf(dir); err != nil || n < 1<<20 || n > 2<<20 {
		t.Error(fmt.Sprint(n), err)
	}
}
