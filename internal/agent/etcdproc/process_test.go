package etcdproc

import (
	"bytes"
	"os"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"
)

// The processes of these tests are shells: what matters is how any process starts and ends.

// lockedBuffer is a buffer that is read while it is written to.
type lockedBuffer struct {
	mu sync.Mutex
	b  bytes.Buffer
}

func (b *lockedBuffer) Write(p []byte) (int, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.b.Write(p)
}

func (b *lockedBuffer) String() string {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.b.String()
}

func wait(t *testing.T, p *Process) int {
	t.Helper()
	select {
	case <-p.Done:
		return p.ExitCode()
	case <-time.After(30 * time.Second):
		t.Fatal("it has not ended")
		return 0
	}
}

func TestProcess(t *testing.T) {
	for _, test := range []struct {
		name, script string
		signal       os.Signal
		want         int
	}{
		{"ends well", "echo out; echo err >&2", nil, 0},
		{"its exit code", "exit 7", nil, 7},
		{"a signal that it handles", "trap 'exit 9' TERM; echo up; while :; do sleep 0.05; done", syscall.SIGTERM, 9},
		{"a signal that ends it", "echo up; while :; do sleep 0.05; done", syscall.SIGTERM, 128 + 15},
		{"killed", "echo up; while :; do sleep 0.05; done", syscall.SIGKILL, 128 + 9},
	} {
		t.Run(test.name, func(t *testing.T) {
			var stdout, stderr lockedBuffer
			p, err := start([]string{"/bin/sh", "-c", test.script}, os.Environ(), &stdout, &stderr)
			if err != nil {
				t.Fatal(err)
			}
			if test.signal != nil {
				for deadline := time.Now().Add(30 * time.Second); !strings.Contains(stdout.String(), "up"); time.Sleep(10 * time.Millisecond) {
					if time.Now().After(deadline) {
						t.Fatal("it does not come up")
					}
				}
				if err := p.Signal(test.signal); err != nil {
					t.Fatal(err)
				}
			}
			if got := wait(t, p); got != test.want {
				t.Errorf("exit code %d, want %d", got, test.want)
			}
			if err := p.Signal(syscall.SIGTERM); err != nil {
				t.Errorf("a signal after its end: %v", err)
			}
			if test.signal == nil && test.want == 0 && (stdout.String() != "out\n" || stderr.String() != "err\n") {
				t.Errorf("output is %q and %q", stdout.String(), stderr.String())
			}
		})
	}
	if _, err := start([]string{"/does/not/exist"}, nil, os.Stdout, os.Stderr); err == nil || !strings.Contains(err.Error(), "/does/not/exist") {
		t.Errorf("no binary: %v", err)
	}
}

// TestVersionOf asks binaries that are none.
func TestVersionOf(t *testing.T) {
	dir := t.TempDir()
	binary := func(name, script string) string {
		path := dir + "/" + name
		if err := os.WriteFile(path, []byte("#!/bin/sh\n"+script), 0o700); err != nil {
			t.Fatal(err)
		}
		return path
	}
	if v, err := VersionOf(t.Context(), binary("new", `printf 'etcd Version: 3.7.3\nGit SHA: x\n'`)); err != nil || v != (Version{3, 7, 3}) {
		t.Errorf("got %v, %v", v, err)
	}
	for name, script := range map[string]string{"old": `echo 'etcd Version: 3.4.23'`, "other": `echo hello`, "failing": `echo broken; exit 3`} {
		if _, err := VersionOf(t.Context(), binary(name, script)); err == nil {
			t.Errorf("%s: no error", name)
		}
	}
}
