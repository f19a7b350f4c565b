package snapshots

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapshotreport"
	"github.com/etcdmember/kubectl-etcdmember/test/s3server"
)

func verifyAt(t *testing.T, path string) Snapshot {
	t.Helper()
	selection, err := AtPath(path, "main")
	must(t, err)
	found, _, err := selection.Verify(t.Context())
	must(t, err)
	return found
}

// Member 2 leads, and would not be tried while the follower serves.
func TestDifferingMemberIsSkipped(t *testing.T) {
	follower, leader := serve(t, 1, database(t, 9, 3)), serve(t, 2, database(t, 9, 3))
	for differences, want := range map[string]string{"": follower, "1=Differs": leader, "7=Differs,8=Disputed": follower, "1=Differs,2=Differs": ""} {
		j := &Job{Cluster: "main", Dir: t.TempDir(), Endpoints: []string{follower, leader}, Differences: snapshotreport.ParseDifferences(differences)}
		saved, err := j.Save(t.Context())
		switch {
		case want == "" && !strings.Contains(fmt.Sprint(err), "HashesDiffer"):
			t.Errorf("%q: saved %+v, %v", differences, saved, err)
		case want != "" && (err != nil || saved.Endpoint != want || len(left(t, j.Dir)) != 2):
			t.Errorf("%q: saved %+v, %v, and left %v", differences, saved, err, left(t, j.Dir))
		}
	}
}

// During a dispute, the new snapshots fail the verification and displace only each other.
func TestSnapshotsDuringDispute(t *testing.T) {
	dir, at := t.TempDir(), time.Now().Add(-time.Hour)
	older, last := fileName("main", at, 8), fileName("main", at.Add(time.Minute), 9)
	for _, name := range []string{older, last} {
		must(t, os.WriteFile(filepath.Join(dir, name), summed(database(t, 9, 3)), 0o600))
	}
	save := func(revision int, differences string) string {
		j := &Job{Cluster: "main", Dir: dir, Keep: 1, Differences: snapshotreport.ParseDifferences(differences)}
		j.Endpoints = []string{serve(t, 1, database(t, revision, 3))}
		saved, err := j.Save(t.Context())
		must(t, err)
		return filepath.Base(saved.File)
	}
	for _, revision := range []int{10, 11} {
		name := save(revision, "1=Disputed,2=Disputed")
		if got, want := left(t, dir), []string{last, last + keepSuffix, name, name + disputedSuffix, name + keysSuffix}; !slices.Equal(got, want) {
			t.Fatalf("%v are left, want %v", got, want)
		}
		if s := verifyAt(t, dir); !strings.Contains(s.Message, last) {
			t.Errorf("the verification of the directory gives %+v", s)
		}
		if s := verifyAt(t, filepath.Join(dir, name)); s.Message == "" {
			t.Errorf("the verification of the file gives %+v", s)
		}
		if found, err := find(t, dir, "main"); err == nil {
			t.Errorf("a restore chooses %s", found)
		}
		if _, err := find(t, filepath.Join(dir, name), "main"); err != nil {
			t.Errorf("a restore refuses the named file: %v", err)
		}
	}
	name := save(12, "")
	if got, want := left(t, dir), []string{last, last + keepSuffix, name, name + keysSuffix}; !slices.Equal(got, want) || verifyAt(t, dir).Message != "" {
		t.Errorf("after the dispute, %v are left, want %v: %+v", got, want, verifyAt(t, dir))
	}
}

func TestDisputeInBucket(t *testing.T) {
	j := jobFor(t, s3server.Start(t), "here", database(t, 9, 3))
	j.Differences = snapshotreport.ParseDifferences("1=Disputed")
	_, err := j.Save(t.Context())
	must(t, err)
	found, _, err := InBucket(j.Bucket, "main", "", t.TempDir()).Verify(t.Context())
	if err != nil || !strings.Contains(found.Message, "different data") {
		t.Errorf("the verification gives %+v, %v", found, err)
	}
}

func TestMarkFile(t *testing.T) {
	path := filepath.Join(t.TempDir(), "own.db")
	must(t, os.WriteFile(path, summed(database(t, 9, 3)), 0o600))
	for _, isDisputed := range []bool{false, true, false} {
		must(t, MarkFile(t.Context(), path, isDisputed))
		if s := verifyAt(t, path); (s.Message != "") != isDisputed {
			t.Errorf("disputed %t: %+v", isDisputed, s)
		}
	}
}
