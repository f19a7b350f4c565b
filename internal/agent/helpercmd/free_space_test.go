package helpercmd

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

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

func TestFilesMissing(t *testing.T) {
	const db, log, walDir = "data/member/snap/db", "data/member/wal/0-0.wal", "/data/member/wal"
	for name, c := range map[string]struct {
		files          []string
		link, dir, wal string
		want           bool
	}{
		"complete, and not locked": {files: []string{db, log}, dir: "/data", wal: walDir},
		"WAL on another volume":    {files: []string{db}, dir: "/"},
		"behind a link":            {link: "data", dir: "/data", wal: walDir},
		"empty":                    {dir: "/data", wal: walDir, want: true},
		"no WAL":                   {files: []string{db}, dir: "/data", wal: walDir, want: true},
		"only an old database":     {files: []string{"data.old/member/snap/db", log}, dir: "/data", wal: walDir, want: true},
	} {
		volume, files := t.TempDir(), fstest.MapFS{}
		for _, file := range c.files {
			files[file] = &fstest.MapFile{}
		}
		err := os.CopyFS(volume, files)
		if err == nil && c.link != "" {
			err = os.Symlink("elsewhere", filepath.Join(volume, c.link))
		}
		if got := filesMissing(volume, c.dir, c.wal); err != nil || got != c.want {
			t.Errorf("%s: got %t, %v", name, got, err)
		}
	}
}
