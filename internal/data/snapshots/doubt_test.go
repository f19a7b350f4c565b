package snapshots

import (
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// fetch returns the file that a restore takes. An error has the reason and the candidates.
func fetch(t *testing.T, s Selection) (string, error) {
	chosen, file, err := s.Fetch(t.Context(), func(Snapshot) error { return nil })
	if err != nil {
		return "", fmt.Errorf("%w: %s %v", err, chosen.Message, chosen.Candidates)
	}
	return file, nil
}

func find(t *testing.T, path, cluster string) (string, error) {
	s, err := AtPath(path, cluster)
	must(t, err)
	return fetch(t, s)
}

var firstDay = time.Date(2026, 12, 1, 2, 0, 0, 0, time.UTC)

// saveDaily writes a snapshot for each day, with that number of keys. All files have the same size.
func saveDaily(t *testing.T, keys ...int) (dir string, names []string) {
	dir = t.TempDir()
	for day, n := range keys {
		names = append(names, fileName("main", firstDay.AddDate(0, 0, day), 100))
		must(t, os.WriteFile(filepath.Join(dir, names[day]), summed(database(t, 100, n)), 0o600))
	}
	return dir, names
}

// The candidate is the last good snapshot, although only the oldest is compared at first.
func TestFallOfKeys(t *testing.T) {
	dir, names := saveDaily(t, 90, 90, 90, 10, 10)
	s := verifyAt(t, dir)
	if s.Doubt != v1alpha1.DoubtFewerKeys || !slices.Equal(s.Candidates, []string{names[2], names[4]}) || !s.DoubtSince.Equal(firstDay.AddDate(0, 0, 3)) {
		t.Errorf("got %+v", s)
	}
	// Retention has deleted the first snapshot after the fall.
	mark, marked := filepath.Join(dir, names[2]+keepSuffix), firstDay.AddDate(0, 0, 3).Add(time.Minute)
	write(t, dir, filepath.Base(mark))
	must(t, os.Chtimes(mark, marked, marked))
	must(t, os.Remove(filepath.Join(dir, names[3])))
	if s := verifyAt(t, dir); !s.DoubtSince.Equal(marked) {
		t.Errorf("the doubt is from %s, want %s", s.DoubtSince, marked)
	}
}

func TestBefore(t *testing.T) {
	dir, names := saveDaily(t, 90, 90, 10)
	all, err := AtPath(dir, "main")
	must(t, err)
	for day, want := range []string{"", names[0], names[1], ""} { // On the last day, the choice is in doubt.
		file, err := fetch(t, all.Before(firstDay.AddDate(0, 0, day)))
		if (err != nil) != (want == "") || (err == nil && filepath.Base(file) != want) {
			t.Errorf("before day %d: got %q, %v; want %q", day, file, err, want)
		}
	}
	s, file, err := all.Before(firstDay.Add(time.Hour)).Verify(t.Context())
	must(t, err)
	content, err := os.ReadFile(file)
	if err != nil || s.IsNewest || s.SHA256 != fmt.Sprintf("%x", sha256.Sum256(content)) {
		t.Errorf("got %+v, %v", s, err)
	}
}

func TestKeysAreListed(t *testing.T) {
	dir, names := saveDaily(t, 90, 90)
	must(t, os.WriteFile(filepath.Join(dir, names[1]+keysSuffix), []byte("9"), 0o600)) // The file was cut off.
	_, err := (&Job{Cluster: "main", Dir: dir, Endpoints: []string{serve(t, 1, database(t, 200, 70))}}).Save(t.Context())
	must(t, err)
	selection, err := AtPath(dir, "main")
	must(t, err)
	all, err := selection.List(t.Context())
	all = slices.DeleteFunc(all, func(s Snapshot) bool { return s.Keys == nil })
	if err != nil || len(all) != 1 || *all[0].Keys != 70 {
		t.Errorf("these snapshots have a number of keys: %+v, %v", all, err)
	}
}
