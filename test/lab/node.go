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

// Exec runs a command inside the lab's namespaces, as on a node, and returns what it printed. The test fails if the command does. It works in a test's
// cleanup, too.
func (l *Lab) Exec(t testing.TB, command ...string) string {
	t.Helper()
	if l.IsOwn() {
		t.Fatal(errOwn)
	}
	args := append([]string{"exec", "--"}, command...)
	out, err := exec.CommandContext(context.WithoutCancel(t.Context()), filepath.Join(l.launcher.Layout.Bin(), "lab"), args...).Output()
	if err != nil {
		var exit *exec.ExitError
		if errors.As(err, &exit) {
			err = fmt.Errorf("%w: %s", err, strings.TrimSpace(string(exit.Stderr)))
		}
		t.Fatalf("on a node: %s: %v", strings.Join(command, " "), err)
	}
	return string(out)
}

// TryKill is Kill for processes that may have ended already, which is an error. Signal 0 is SIGKILL; SIGCONT finds out whether they run.
func (l *Lab) TryKill(ctx context.Context, namespace, pod, container string, signal syscall.Signal, programs ...string) error {
	_, err := l.tryInject(ctx, control.Fault{Kind: control.Kill, Namespace: namespace, Pod: pod, Container: container, Processes: programs, Signal: int(signal)})
	return err
}

// TryFreeze freezes a container for some time, if it runs. Unlike a second signal, the thaw does not need the API server to find the pod.
func (l *Lab) TryFreeze(ctx context.Context, namespace, pod, container string, duration time.Duration) error {
	_, err := l.tryInject(ctx, control.Fault{Kind: control.Freeze, Namespace: namespace, Pod: pod, Container: container, For: duration})
	return err
}
