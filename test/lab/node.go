package lab

import (
	"context"
	"errors"
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/test/lab/internal/control"
)

// Exec runs a command inside the lab's namespaces, as on a node, and returns the output. The test fails if the command fails. Exec also
// works during test cleanup.
func (l *Lab) Exec(t testing.TB, command ...string) string {
	t.Helper()
	if l.IsOwn() {
		t.Fatal(errOwn)
	}
	args := append([]string{"exec", "--"}, command...)
	out, err := exec.CommandContext(context.WithoutCancel(t.Context()), filepath.Join(l.launcher.Layout.Bin(), "lab"), args...).Output()
	if err != nil {
		if exit, ok := errors.AsType[*exec.ExitError](err); ok {
			err = fmt.Errorf("%w: %s", err, strings.TrimSpace(string(exit.Stderr)))
		}
		t.Fatalf("on a node: %s: %v", strings.Join(command, " "), err)
	}
	return string(out)
}

// TryKill is like Kill, but returns an error if no process runs. Signal 0 means SIGKILL. Use SIGCONT to check whether the processes run.
func (l *Lab) TryKill(ctx context.Context, namespace, pod, container string, signal syscall.Signal, programs ...string) error {
	_, err := l.tryInject(ctx, control.Fault{Kind: control.Kill, Namespace: namespace, Pod: pod, Container: container, Processes: programs, Signal: int(signal)})
	return err
}

// TryFreeze freezes a running container for some time. The container resumes automatically, even if the API server cannot find the pod by
// then.
func (l *Lab) TryFreeze(ctx context.Context, namespace, pod, container string, duration time.Duration) error {
	_, err := l.tryInject(ctx, control.Fault{Kind: control.Freeze, Namespace: namespace, Pod: pod, Container: container, For: duration})
	return err
}
