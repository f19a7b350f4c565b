package e2e

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// KillAPIServer kills the API server until the fault is healed. The test then ends only when the admission policies are in force again,
// which the next tests rely on.
func KillAPIServer(t *testing.T, l *lab.Lab) *lab.Fault {
	t.Helper()
	Install(t, l)
	t.Cleanup(func() { NoError(t, awaitPolicies(l)) })
	return l.KillComponent(t, "kube-apiserver")
}

// awaitPolicies waits until admission can read tasks. It looks up kinds only every 30 seconds, so it can miss a new CRD, or any CRD just
// after the API server has started. The probe is a policy that denies one ConfigMap, with another message once the kind is known.
func awaitPolicies(l *lab.Lab) (err error) {
	ctx, probe := context.Background(), RepoPath("test/e2e/testdata/probe-policy.yaml")
	if _, err := l.TryKubectl(ctx, "apply", "--server-side", "-f", probe); err != nil {
		return err
	}
	defer func() {
		_, failed := l.TryKubectl(ctx, "delete", "-f", probe)
		err = errors.Join(err, failed)
	}()
	var answer error
	if wait.PollUntilContextTimeout(ctx, 500*time.Millisecond, Settled, true, func(context.Context) (bool, error) {
		_, answer = l.TryKubectl(ctx, "create", "configmap", "etcdmember-test-probe", "-n", "default", "--dry-run=server")
		return answer != nil && strings.Contains(answer.Error(), "no params found"), nil
	}) != nil {
		return errors.Join(fmt.Errorf("admission policies can't read tasks after %s", Settled), answer)
	}
	return nil
}
