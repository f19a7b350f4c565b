package rebuild

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
)

// TestRoom: a volume does not grow by itself, so that nobody tries again.
func TestRoom(t *testing.T) {
	p := &Pod{New: t.TempDir(), Job: restore.Job{Layout: restore.Layout{Data: "not/there/yet"}}}
	if err := p.checkFreeSpace(1); err != nil {
		t.Error(err)
	}
	if err := p.checkFreeSpace(1 << 62); !errors.Is(err, ErrFinal) || !errors.Is(err, ErrNoRoom) || !strings.Contains(err.Error(), "Request a larger volume in annotation") {
		t.Error(err)
	}
	p.Job.Token = "new"
	if _, _, err := p.buildOnce(t.Context(), func(string, *restore.Made) error { return syscall.ENOSPC }); !errors.Is(err, ErrFinal) || !errors.Is(err, ErrNoRoom) {
		t.Errorf("the volume fills up: %v", err)
	}
}

// Kubernetes can bind a new PVC to a volume that was used before.
func TestUsedVolumeIsNotOverwritten(t *testing.T) {
	const task = "11111111-2222-3333-4444-555555555555"
	p := &Pod{New: t.TempDir(), Job: restore.Job{Token: task, Layout: restore.Layout{Data: "data/etcd"}}}
	errKilled := errors.New("the worker is killed")
	write := func(string, *restore.Made) error {
		database := databaseIn(filepath.Join(p.New, p.Job.Layout.Data))
		return cmp.Or(os.MkdirAll(filepath.Dir(database), 0o700), os.WriteFile(database, []byte("keys"), 0o600), errKilled)
	}
	for _, c := range []struct {
		token string
		want  error
	}{{task, errKilled}, {task, errKilled}, {task + "-2", errKilled}, {"another task", ErrFinal}} {
		p.Job.Token = c.token
		if _, _, err := p.buildOnce(t.Context(), write); !errors.Is(err, c.want) {
			t.Errorf("building with the token %q: got %v, want %v", c.token, err, c.want)
		}
		if err := p.CheckNewVolumes(); errors.Is(err, ErrFinal) != errors.Is(c.want, ErrFinal) {
			t.Errorf("checking with the token %q: got %v", c.token, err)
		}
	}
}

func TestPrograms(t *testing.T) {
	program := func(script string) string {
		file := filepath.Join(t.TempDir(), "program")
		if err := os.WriteFile(file, []byte("#!/bin/sh\n"+script), 0o700); err != nil {
			t.Fatal(err)
		}
		return file
	}
	etcd, etcdutl := program("echo 'etcd Version: 3.5.35\nGo Version: go1.26.1'"), program("echo etcdutl version: 3.5.35")
	oldEtcdutl := program(`echo etcdutl version: 3.5.9; [ "$1" = version ]`)
	const addedIn = "no --bump-revision, which was added in etcd 3.5.10. Run the command again with --image gcr.io/etcd-development/etcd:v3.5."
	for _, c := range []struct {
		programs     Programs
		minor, words string
	}{
		{Programs{etcd, etcdutl}, "3.5", ""},
		{Programs{etcd, etcdutl}, "", ""},
		{Programs{etcd, etcdutl}, "3.4", "3.5, but the cluster uses etcd 3.4"},
		{Programs{etcd, etcdutl}, "3.6", "--image " + restore.UpstreamImage("3.6")},
		{Programs{etcd, etcdutl + "-none"}, "", "--image " + restore.UpstreamImage("3.5")},
		{Programs{etcd + "-none", etcdutl}, "", "the cluster's minor version, 3.5.10 or later"},
		{Programs{etcd, oldEtcdutl}, "3.5", addedIn},
		{Programs{etcd, oldEtcdutl}, "", addedIn},
	} {
		err := c.programs.check(t.Context(), c.minor)
		if (err == nil) != (c.words == "") || err != nil && !(errors.Is(err, ErrFinal) && strings.Contains(err.Error(), c.words)) {
			t.Errorf("want %q: %v", c.words, err)
		}
	}
}

func TestTruncatedSnapshot(t *testing.T) {
	data := make([]byte, 8192)
	sum := sha256.Sum256(data)
	data = append(data, sum[:]...)
	file := filepath.Join(t.TempDir(), "snapshot.db")
	for size, want := range map[int]error{len(data): nil, len(data) - 1: ErrFinal, 4096: nil, 0: ErrFinal} {
		if err := os.WriteFile(file, data[:size], 0o600); err != nil {
			t.Fatal(err)
		}
		// One that is cut off at a page looks like a member's database, and is judged by its pages.
		if bare, err := removeChecksum(file); !errors.Is(err, want) || bare != (size == 4096) {
			t.Errorf("%d bytes: %v", size, err)
		}
	}
}

func TestSnapshotOnClaimIsNamed(t *testing.T) {
	const name = "main-20260102T030405Z-r7.db"
	p := &Pod{Old: t.TempDir(), New: t.TempDir(), Job: restore.Job{Snapshot: true, Path: name}}
	dir := filepath.Join(p.Old, restore.ArchiveDir)
	if err := errors.Join(os.Mkdir(dir, 0o700), os.WriteFile(filepath.Join(dir, name), make([]byte, 8192), 0o600)); err != nil {
		t.Fatal(err)
	}
	d := Database{File: filepath.Join(p.New, "snapshot.db")}
	if err := p.copySnapshot(t.Context(), &d); err != nil || d.Snapshot != name+", saved 2026-01-02 03:04:05 UTC" {
		t.Errorf("got %q and error %v", d.Snapshot, err)
	}
}
