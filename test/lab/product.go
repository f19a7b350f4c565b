package lab

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/etcdmember/kubectl-etcdmember/test/lab/internal/catalog"
	"github.com/etcdmember/kubectl-etcdmember/test/lab/internal/layout"
)

// ProgramImage loads an image of a static binary on all nodes, and returns the image reference. An example is the controller of another
// checkout.
func (l *Lab) ProgramImage(t testing.TB, binary, tag string) string {
	t.Helper()
	if l.IsOwn() {
		t.Fatal(errOwn)
	}
	ref := catalog.Registry + "/" + filepath.Base(binary) + ":" + tag
	if err := l.launcher.LoadProgram(t.Context(), ref, binary); err != nil {
		t.Fatalf("giving an image of %s to the lab's nodes: %v", binary, err)
	}
	return ref
}

// AwaitPolicies waits until admission policies can read tasks. The API server refreshes the known kinds only every 30 seconds, and so can
// miss a new CRD, or any CRD just after a restart. A probe policy denies one ConfigMap, and the message changes once the kind is known.
func (l *Lab) AwaitPolicies() (err error) {
	const limit = 3 * time.Minute
	root, err := layout.RepoRoot()
	if err != nil {
		return err
	}
	ctx, probe := context.Background(), filepath.Join(root, "test/lab/testdata/probe-policy.yaml")
	if _, err := l.TryKubectl(ctx, "apply", "--server-side", "-f", probe); err != nil {
		return err
	}
	defer func() {
		_, failed := l.TryKubectl(ctx, "delete", "-f", probe)
		err = errors.Join(err, failed)
	}()
	var answer error
	if wait.PollUntilContextTimeout(ctx, 500*time.Millisecond, limit, true, func(context.Context) (bool, error) {
		_, answer = l.TryKubectl(ctx, "create", "configmap", "etcdmember-test-probe", "-n", "default", "--dry-run=server")
		return answer != nil && strings.Contains(answer.Error(), "no params found"), nil
	}) != nil {
		return errors.Join(fmt.Errorf("admission policies can't read tasks after %s", limit), answer)
	}
	return nil
}
