package cli

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/test/clitest"
	"github.com/etcdmember/kubectl-etcdmember/test/listserver"
)

// TestRestoreIntoFlags: what can't work is refused before anything is read.
func TestRestoreIntoFlags(t *testing.T) {
	s := listserver.Start(t, "")
	kubeconfig := s.Kubeconfig(t)
	for _, c := range []struct {
		args, words string
		code        int
	}{
		{"--into=", "--into is empty", invocation.ExitError},
		{"--into etcd/drill", "--into takes a StatefulSet", invocation.ExitError},
		{"--into deploy/drill", "unknown kind", invocation.ExitError},
		{"--into main", "names the cluster itself", invocation.ExitRefused},
		{"--into sts/main", "names the cluster itself", invocation.ExitRefused},
		{"--into drill --fenced main-1", "--fenced does not work with --into", invocation.ExitError},
		{"--into drill other", "takes one cluster", invocation.ExitError},
	} {
		var stdout, stderr clitest.Buffer
		code := plugin(t.Context(), kubeconfig, &stdout, &stderr, append([]string{"restore", "main"}, strings.Fields(c.args)...)...)
		if code != c.code || stdout.String() != "" || !strings.Contains(stderr.String(), c.words) {
			t.Errorf("%s: code %d, %s%s", c.args, code, &stdout, &stderr)
		}
	}
	if requests := s.Requests(); len(requests) > 0 {
		t.Errorf("requests: %v", requests)
	}
}
