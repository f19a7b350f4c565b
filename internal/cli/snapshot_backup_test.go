package cli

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

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/test/listserver"
)

// TestSnapshotBackupFlags: what can't work is refused before the API server is asked.
func TestSnapshotBackupFlags(t *testing.T) {
	s := listserver.Start(t, "")
	for args, words := range map[string]string{
		"--to backup --member main-0":   "--member does not work with --to backup",
		"--to backup --schedule @daily": "--schedule does not work with --to backup",
		"--to backup --timeout -1s":     "must not be negative",
		"--to ./backup --timeout 1s":    "--timeout works only with --to backup",
	} {
		var stdout, stderr buffer
		code := plugin(t.Context(), s.Kubeconfig(t), &stdout, &stderr, append([]string{"snapshot", "main"}, strings.Fields(args)...)...)
		if code != ExitError || !strings.Contains(stderr.String(), words) || len(s.Requests()) > 0 {
			t.Errorf("%s: code %d, %s%s, requests %v", args, code, &stdout, &stderr, s.Requests())
		}
	}
}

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
		{oneOpsTask{state: "Rejected", why: "[Operation: Admit, Code: X] message: no, cause: etcd is not ready"}, ExitRefused, "main-snapshot-x in namespace a: etcd is not ready"},
		{oneOpsTask{state: "Failed", why: "status code: 500"}, ExitError, "has failed: status code: 500"},
		{oneOpsTask{state: "InProgress", why: "connection refused"}, ExitTimeout, "connection refused; waiting"},
		{oneOpsTask{}, ExitTimeout, "is not begun after"},
		{oneOpsTask{getErr: apierrors.NewServiceUnavailable("restarting")}, ExitTimeout, "restarting; waiting"},
		{oneOpsTask{getErr: gone}, ExitError, "can't follow"},
		{oneOpsTask{createErr: gone}, ExitError, "upgrade etcd-druid"},
	} {
		var out buffer
		f := &Factory{}
		f.Out, f.ErrOut = &out, &out
		o := &snapshotOptions{readOptions: newReadOptions(f), timeout: 300 * time.Millisecond, job: jobFlags{dryRun: kubeapi.DryRunNone, results: newResults(&out, &out)}}
		err := o.saveInStore(t.Context(), &c.server, "a", "main")
		if all := fmt.Sprint(&out, err); exitCode(err) != c.code || !strings.Contains(all, c.words) || strings.Contains(all, "saved") != (err == nil) {
			t.Errorf("want %d and %q: code %d, %s", c.code, c.words, exitCode(err), all)
		}
	}
}
