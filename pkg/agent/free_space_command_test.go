package agent

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"go.etcd.io/bbolt"
)

func TestDatabaseState(t *testing.T) {
	dir := t.TempDir()
	db, err := bbolt.Open(filepath.Join(dir, "db"), 0o600, nil)
	if err != nil {
		t.Fatal(err)
	}
	if got := databaseState(dir); got != "in-use" {
		t.Errorf("open: %q", got)
	}
	if got := dataState(dir, "/", ""); !strings.Contains(got, "not etcd's WAL") {
		t.Errorf("without a log: %q", got)
	}
	if err := os.WriteFile(filepath.Join(dir, "0-0.wal"), nil, 0o600); err != nil || dataState(dir, "/", "") != "in-use" {
		t.Errorf("with a log: %q, %v", dataState(dir, "/", ""), err)
	}
	for wal, want := range map[string]string{"": "in-use", ".": "in-use", "/moved": "no WAL in /moved"} {
		if got := dataState(dir, ".", wal); !strings.Contains(got, want) {
			t.Errorf("with the WAL expected in %q: got %q, want %q", wal, got, want)
		}
	}
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}
	if got := databaseState(dir); got != "unused" {
		t.Errorf("closed: %q", got)
	}
	if got := databaseState(filepath.Join(dir, "missing")); !strings.Contains(got, "no such file") {
		t.Errorf("unreadable: %q", got)
	}
}
