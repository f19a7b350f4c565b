package helpercmd

import (
	"context"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/agent/volumerecord"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/volumecopy"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestCopyCommand: the agent accepts the copy on another volume, but only for the same member, and the old volume keeps its marker.
func TestCopyCommand(t *testing.T) {
	source, target, file := t.TempDir(), t.TempDir(), filepath.Join(t.TempDir(), "result")
	if err := volumerecord.NewFile(filepath.Join(source, "data")).Write(&volumerecord.Record{Marker: &volumerecord.Marker{Member: "main-0", VolumeID: "old"}}); err != nil {
		t.Fatal(err)
	}
	run := func(id, token string) (result model.CopyResult, failed error) {
		command := newRoot()
		command.SetArgs([]string{"copy", "--id=" + id, "--last-pass=" + token, "--result=" + file, source + "=" + target})
		failed = command.ExecuteContext(t.Context())
		if text, err := os.ReadFile(file); err != nil || json.Unmarshal(text, &result) != nil {
			t.Fatalf("result %q: %v", text, err)
		}
		return result, failed
	}
	differs := func(root string, now volumerecord.Marker) string {
		r, err := volumerecord.NewFile(filepath.Join(root, "data")).Read()
		if err != nil {
			t.Fatal(err)
		}
		return r.Marker.Differs(now)
	}
	for _, token := range []string{"first", "second"} {
		if result, err := run("task", token); err != nil || result.Token != token {
			t.Fatalf("%+v, %v", result, err)
		}
		own := volumerecord.Marker{Member: "main-0", VolumeID: "new"}
		if why := differs(target, own); why != "" || differs(target, volumerecord.Marker{Member: "main-1"}) == "" || differs(source, own) == "" {
			t.Errorf("the markers are wrong: %q", why)
		}
	}
	if result, err := run("another", "second"); err == nil || !result.Final || result.Token != "" || !strings.Contains(result.Err, "is not empty") {
		t.Errorf("%+v, %v", result, err)
	}
}

// TestCopyWithoutDatabase: a member whose data directory is not on its volumes would lose its data by the restart.
func TestCopyWithoutDatabase(t *testing.T) {
	source := t.TempDir()
	run := func(flag, token string) error {
		command := newRoot()
		command.SetArgs([]string{"copy", "--id=task", flag, "--last-pass=" + token, "--result=" + filepath.Join(t.TempDir(), "result"), source + "=" + t.TempDir()})
		return command.ExecuteContext(t.Context())
	}
	for token, want := range map[string]string{"": "on none of the member's volumes", "1": "the member has stopped"} {
		for _, flag := range []string{"--running", "--crashed"} {
			if err := run(flag, token); err == nil || !volumecopy.Failure(err).Final || !strings.Contains(err.Error(), want) {
				t.Errorf("%s with token %q and without a database: %v", flag, token, err)
			}
		}
	}
	dir := filepath.Join(source, "data", "member", "snap")
	if err := errors.Join(os.MkdirAll(dir, 0o700), os.WriteFile(filepath.Join(dir, "db"), []byte("keys"), 0o600), run("--running", "1"), run("--crashed", "1")); err != nil {
		t.Errorf("with a database: %v", err)
	}
}

// TestCopyOfUnlockedDatabase, on a fake clock: beside a running etcd it is stale, but a crashed member's is copied.
func TestCopyOfUnlockedDatabase(t *testing.T) {
	for flag, wantCopy := range map[string]bool{"--running": false, "--crashed": true} {
		synctest.Test(t, func(t *testing.T) {
			source, target := t.TempDir(), t.TempDir()
			if err := os.WriteFile(filepath.Join(source, "db"), []byte("keys"), 0o600); err != nil {
				t.Fatal(err)
			}
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
			defer cancel()
			command := newCopyCommand()
			command.SetArgs([]string{"--id=task", flag, "--result=" + filepath.Join(t.TempDir(), "result"), source + "=" + target})
			result := volumecopy.Failure(command.ExecuteContext(ctx))
			if _, err := os.Stat(filepath.Join(target, "db")); (err == nil) != wantCopy || result.Final == wantCopy {
				t.Errorf("%s: %+v; the copy: %v", flag, result, err)
			}
		})
	}
}
