package cli

import (
	"crypto/sha256"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"go.etcd.io/bbolt"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
)

// emptySnapshot returns the content of an intact snapshot.
func emptySnapshot(t *testing.T) []byte {
	t.Helper()
	file := filepath.Join(t.TempDir(), "db")
	db, err := bbolt.Open(file, 0o600, nil)
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	if err := db.Update(func(tx *bbolt.Tx) error { _, err := tx.CreateBucket([]byte("key")); return err }); err != nil {
		t.Fatal(err)
	}
	content, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	sum := sha256.Sum256(content)
	return append(content, sum[:]...)
}

// Without a CronJob, four hourly snapshots show the schedule.
func TestVerifyLateWithoutCronJob(t *testing.T) {
	content := emptySnapshot(t)
	for age, want := range map[time.Duration]int{110 * time.Minute: 0, 130 * time.Minute: invocation.ExitFindings} {
		dir, newest := t.TempDir(), ""
		for hours := 3; hours >= 0; hours-- {
			taken := time.Now().Add(-age - time.Duration(hours)*time.Hour)
			newest = filepath.Join(dir, "main-"+taken.UTC().Format("20060102T150405Z")+"-r1.db")
			if err := os.WriteFile(newest, content, 0o600); err != nil {
				t.Fatal(err)
			}
		}
		code, _, stderr := withoutKubernetes(t, invocation.NodePKI{}, "backup", "verify", "main", "--from", dir)
		if code != want || strings.Contains(stderr, "saved every 60m") != (want != 0) {
			t.Errorf("after %s: exit code %d, %s", age, code, stderr)
		}
		if code, _, stderr := withoutKubernetes(t, invocation.NodePKI{}, "backup", "verify", "--from", newest); code != 0 {
			t.Errorf("the named file after %s: exit code %d, %s", age, code, stderr)
		}
	}
}
