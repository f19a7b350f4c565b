package backupcmd

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/printing"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/reading"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/test/clitest"
)

// oneOpsTask is an API server with an EtcdOpsTask that has its state as soon as it is read.
type oneOpsTask struct {
	dynamic.ResourceInterface
	state, why        string
	createErr, getErr error
	task              *unstructured.Unstructured
}

func (s *oneOpsTask) Create(_ context.Context, t *unstructured.Unstructured, _ metav1.CreateOptions, _ ...string) (*unstructured.Unstructured, error) {
	s.task = t.DeepCopy()
	s.task.SetName(t.GetGenerateName() + "x")
	return s.task.DeepCopy(), s.createErr
}

func (s *oneOpsTask) List(context.Context, metav1.ListOptions) (*unstructured.UnstructuredList, error) {
	list := &unstructured.UnstructuredList{}
	if s.task != nil {
		list.Items = append(list.Items, *s.task)
	}
	return list, nil
}

func (s *oneOpsTask) Get(context.Context, string, metav1.GetOptions, ...string) (*unstructured.Unstructured, error) {
	s.task.Object["status"] = map[string]any{"state": s.state, "lastErrors": []any{map[string]any{"description": s.why}}}
	return s.task, s.getErr
}

// TestSaveInStore: only a task that has succeeded counts as a snapshot, and each other end has its exit code.
func TestSaveInStore(t *testing.T) {
	gone := apierrors.NewNotFound(opsTaskResource.GroupResource(), "main-snapshot-x")
	for _, c := range []struct {
		server oneOpsTask
		code   int
		words  string
	}{
		{oneOpsTask{state: "Succeeded"}, 0, "saved a full snapshot of etcd/main"},
		{oneOpsTask{state: "Rejected", why: "[Operation: Admit, Code: X] message: no, cause: etcd is not ready"}, invocation.ExitRefused, "main-snapshot-x in namespace a: etcd is not ready"},
		{oneOpsTask{state: "Failed", why: "status code: 500"}, invocation.ExitError, "has failed: status code: 500"},
		{oneOpsTask{state: "InProgress", why: "connection refused"}, invocation.ExitTimeout, "connection refused; waiting"},
		{oneOpsTask{}, invocation.ExitTimeout, "is not begun after"},
		{oneOpsTask{getErr: apierrors.NewServiceUnavailable("restarting")}, invocation.ExitTimeout, "restarting; waiting"},
		{oneOpsTask{getErr: gone}, invocation.ExitError, "can't follow"},
		{oneOpsTask{createErr: gone}, invocation.ExitError, "upgrade etcd-druid"},
	} {
		var out clitest.Buffer
		f := &invocation.Factory{}
		f.Out, f.ErrOut = &out, &out
		o := &snapshotOptions{Reader: reading.NewReader(f), timeout: 300 * time.Millisecond, job: jobFlags{dryRun: kubeapi.DryRunNone, results: printing.NewResults(&out, &out)}}
		err := o.saveInStore(t.Context(), &c.server, "a", "main")
		if all := fmt.Sprint(&out, err); invocation.ExitCode(err) != c.code || !strings.Contains(all, c.words) || strings.Contains(all, "saved") != (err == nil) {
			t.Errorf("want %d and %q: code %d, %s", c.code, c.words, invocation.ExitCode(err), all)
		}
	}
}
