package snapshots

import (
	"context"
	"crypto/sha256"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
)

func write(t *testing.T, dir string, names ...string) {
	t.Helper()
	for _, name := range names {
		if err := os.WriteFile(filepath.Join(dir, name), nil, 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

func left(t *testing.T, dir string) (names []string) {
	t.Helper()
	files, err := os.ReadDir(dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range files {
		names = append(names, f.Name())
	}
	return names
}

// TestDeleteOld: only old snapshots of this cluster are deleted, and never the newest.
func TestDeleteOld(t *testing.T) {
	dir, at := t.TempDir(), time.Date(2026, 12, 21, 2, 0, 0, 0, time.UTC)
	one, two, three := fileName("main", at, 900), fileName("main", at.Add(time.Hour), 1000), fileName("main", at.Add(24*time.Hour), 1000)
	others := []string{fileName("main-2", at, 5), "main.db", "main-copy.db", "main-events-123.part", "main-2-123.part", "main-123.part"}
	write(t, dir, append(others, three, one, two)...)
	for _, c := range []struct {
		keep    int
		deleted []string
	}{{0, nil}, {3, nil}, {2, []string{one}}, {1, []string{two}}, {1, nil}} {
		deleted, warnings, err := deleteOld(t.Context(), directory(dir), three, c.keep, contents{revision: 1000})
		if err != nil || warnings != nil || !slices.Equal(deleted, c.deleted) {
			t.Errorf("keep %d: deleted %v, %v", c.keep, deleted, err)
		}
	}
	if err := deletePartial(dir, "main"); err != nil {
		t.Fatal(err)
	}
	want := append(others[:5:5], three)
	slices.Sort(want)
	if got := left(t, dir); !slices.Equal(got, want) {
		t.Errorf("left: %v, want %v", got, want)
	}
}

// TestRevisionFallen: the snapshots of a cluster that has started empty displace only each other, and none is restored by default.
func TestRevisionFallen(t *testing.T) {
	dir, at := t.TempDir(), time.Now()
	good, empty, last := fileName("main", at, 196), fileName("main", at.Add(time.Hour), 1), fileName("main", at.Add(2*time.Hour), 5)
	write(t, dir, good, empty, last)
	deleted, better, err := deleteOld(t.Context(), directory(dir), last, 1, contents{revision: 5, keys: 4})
	if err != nil || len(better) != 1 || !strings.Contains(better[0], good) || !slices.Equal(deleted, []string{empty}) {
		t.Errorf("deleted %v, better %q, %v", deleted, better, err)
	}
	for _, path := range []string{dir, filepath.Join(dir, "main")} {
		if got, err := find(t, path, "main"); err == nil || !strings.Contains(err.Error(), good) {
			t.Errorf("%s: %s, %v", path, got, err)
		}
	}
	if got, err := find(t, filepath.Join(dir, last), "main"); err != nil || filepath.Base(got) != last {
		t.Errorf("by its name: %s, %v", got, err)
	}
	outgrown := fileName("main", at.Add(3*time.Hour), 500)
	write(t, dir, outgrown)
	if deleted, _, err = deleteOld(t.Context(), directory(dir), outgrown, 1, contents{revision: 500, keys: 400}); err != nil || !slices.Equal(deleted, []string{last}) {
		t.Errorf("after the cluster has passed the old revision: deleted %v, %v; want only %s", deleted, err, last)
	}
}

// TestSparedInTime: the last snapshot before a loss stays, although the cluster has outgrown it when its turn comes.
func TestSparedInTime(t *testing.T) {
	for keep, after := range map[int]contents{28: {revision: 60, keys: 2}, 0: {revision: 3, keys: 2}} {
		dir, at := t.TempDir(), time.Now()
		good, emptied, grown := fileName("main", at, 50), fileName("main", at.Add(time.Hour), after.revision), fileName("main", at.Add(2*time.Hour), 500)
		must(t, os.WriteFile(filepath.Join(dir, good), summed(database(t, 50, 40)), 0o600))
		write(t, dir, emptied, grown)
		_, _, err := deleteOld(t.Context(), directory(dir), emptied, keep, after)
		must(t, err)
		deleted, _, err := deleteOld(t.Context(), directory(dir), grown, 1, contents{revision: 500, keys: 400})
		if err != nil || !slices.Equal(deleted, []string{emptied}) {
			t.Errorf("--keep %d: deleted %v, %v; want only %s", keep, deleted, err, emptied)
		}
	}
}

type ofAnotherUser struct{ directory }

func (ofAnotherUser) keys(context.Context, string) (int64, error) { return 0, os.ErrPermission }

func TestUnreadableStays(t *testing.T) {
	dir, at := t.TempDir(), time.Now()
	old, own := fileName("main", at, 5), fileName("main", at.Add(time.Hour), 9)
	write(t, dir, old, own)
	deleted, warnings, err := deleteOld(t.Context(), ofAnotherUser{directory(dir)}, own, 1, contents{revision: 9, keys: 1})
	if err != nil || len(deleted) > 0 || len(warnings) != 1 {
		t.Errorf("deleted %v, with the warnings %q and %v; want only a warning", deleted, warnings, err)
	}
}

// TestTwoAtOnce: a snapshot that another run has saved later does not count, because that run may yet find it damaged, and delete it.
func TestTwoAtOnce(t *testing.T) {
	dir, at := t.TempDir(), time.Now()
	old, own, later := fileName("main", at.Add(-time.Hour), 5), fileName("main", at, 9), fileName("main", at.Add(time.Second), 9)
	write(t, dir, old, own, later)
	if deleted, _, err := deleteOld(t.Context(), directory(dir), own, 1, contents{revision: 9, keys: 1}); err != nil || !slices.Equal(deleted, []string{old}) {
		t.Errorf("deleted %v, %v", deleted, err)
	}
}

func TestFind(t *testing.T) {
	dir, at := t.TempDir(), time.Now()
	old, last := fileName("main", at.Add(-time.Hour), 9), fileName("main", at, 10)
	other := fileName("other", at.Add(time.Hour), 11)
	write(t, dir, old, other)
	must(t, os.WriteFile(filepath.Join(dir, last), summed(database(t, 10, 5)), 0o600))
	for path, want := range map[string]string{dir: last, filepath.Join(dir, old): old, filepath.Join(dir, "other"): other} {
		if got, err := find(t, path, "main"); err != nil || filepath.Base(got) != want {
			t.Errorf("%s: %s, %v", path, got, err)
		}
	}
	for path, cluster := range map[string]string{dir: "none", filepath.Join(dir, "missing"): "main"} {
		if got, err := find(t, path, cluster); err == nil {
			t.Errorf("%s: %s", path, got)
		}
	}
}

// TestVerify: a file that the volume has changed or cut off is no snapshot.
func TestVerify(t *testing.T) {
	file, data := filepath.Join(t.TempDir(), "db"), []byte(strings.Repeat("page", 1000))
	sum := sha256.Sum256(data)
	whole := slices.Concat(data, sum[:])
	changed := slices.Clone(whole)
	changed[7]++
	for name, c := range map[string]struct {
		content []byte
		ok      bool
	}{"whole": {whole, true}, "changed": {changed, false}, "cut off": {whole[:len(whole)-1], false}, "empty": {nil, false}} {
		if err := os.WriteFile(file, c.content, 0o600); err != nil {
			t.Fatal(err)
		}
		if err := checkSum(file); (err == nil) != c.ok {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// TestNobodyServes: old snapshots stay.
func TestNobodyServes(t *testing.T) {
	dir := t.TempDir()
	old := fileName("main", time.Now(), 9)
	write(t, dir, old)
	j := &Job{Cluster: "main", Endpoints: nil, Dir: dir, Keep: 1}
	if _, err := j.Save(t.Context()); err == nil || !strings.Contains(err.Error(), "no member serves") {
		t.Error(err)
	}
	if got := left(t, dir); !slices.Equal(got, []string{old}) {
		t.Errorf("left: %v", got)
	}
}
