package taskcmd

import (
	"bytes"
	"errors"
	"io"
	"net"
	"strings"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	dynamicfake "k8s.io/client-go/dynamic/fake"
	clienttesting "k8s.io/client-go/testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/taskclient"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/clitest"
	"github.com/etcdmember/kubectl-etcdmember/test/listserver"
)

// TestNotAfterByTheServersClock: the controller rejects what has expired by its own clock, whatever time it is on a laptop.
func TestNotAfterByTheServersClock(t *testing.T) {
	s := listserver.Start(t, "")
	for _, wrong := range []time.Duration{-time.Hour, 0, time.Hour} {
		f, _, _ := clitest.NewFactory(s.Kubeconfig(t))
		f.Now = func() time.Time { return time.Now().Add(wrong) }
		client, err := f.Dynamic()
		if err != nil {
			t.Fatal(err)
		}
		// What it answers does not matter: a refusal is dated, too.
		_, _ = client.Resource(v1alpha1.EtcdMemberTaskResource).Namespace("ns").List(t.Context(), metav1.ListOptions{})
		for flag, want := range map[string]time.Duration{"": defaultNotAfter, "5m": 5 * time.Minute} {
			o := &Command{Options: NewOptions(f, NewRollPodsType())}
			o.notAfter = flag
			task := clitest.Task()
			if err := o.SetNotAfter(task); err != nil {
				t.Fatal(err)
			}
			if in := time.Until(task.Spec.NotAfter.Time); in > want || in < want-time.Minute {
				t.Errorf("our clock is wrong by %s, --not-after=%s: the task may be begun for %s, want %s", wrong, flag, in, want)
			}
		}
	}
}

// TestPerhapsCreated: nobody is told that a task was not created where that is not known.
func TestPerhapsCreated(t *testing.T) {
	const unknown = "the task may have been created"
	resource := v1alpha1.EtcdMemberTaskResource.GroupResource()
	for _, tc := range []struct {
		err    error
		dryRun kubeapi.DryRun
		says   string
	}{
		{io.ErrUnexpectedEOF, kubeapi.DryRunNone, unknown},
		{apierrors.NewTimeoutError("request did not complete within requested timeout", 0), kubeapi.DryRunNone, unknown},
		{apierrors.NewTimeoutError("request did not complete within requested timeout", 0), kubeapi.DryRunServer, "can't create a task"},
		{&net.OpError{Op: "dial", Err: errors.New("connection refused")}, kubeapi.DryRunNone, "can't create a task"},
		{apierrors.NewForbidden(resource, "", errors.New("no")), kubeapi.DryRunNone, "can't create a task"},
		{apierrors.NewNotFound(resource, ""), kubeapi.DryRunNone, "the CustomResourceDefinition of EtcdMemberTask is not installed"},
	} {
		client := dynamicfake.NewSimpleDynamicClient(runtime.NewScheme())
		client.PrependReactor("create", "etcdmembertasks", func(clienttesting.Action) (bool, runtime.Object, error) { return true, nil, tc.err })
		o := &Command{Options: NewOptions(&invocation.Factory{}, NewRollPodsType()), Client: client, dryRun: tc.dryRun}
		if _, err := o.Create(t.Context(), clitest.Task()); err == nil || !strings.Contains(err.Error(), tc.says) {
			t.Errorf("%v: %v, want %q", tc.err, err, tc.says)
		}
	}
}

// TestDesireOfTheFinished: what comes too late has the exit code of what ends meanwhile.
func TestDesireOfTheFinished(t *testing.T) {
	for _, tc := range []struct {
		phase   v1alpha1.TaskPhase
		desired v1alpha1.TaskDesired
		code    int
	}{
		{v1alpha1.TaskAborted, v1alpha1.DesiredAborted, invocation.ExitOK},
		{v1alpha1.TaskSucceeded, v1alpha1.DesiredAborted, invocation.ExitFindings},
		{v1alpha1.TaskAborted, v1alpha1.DesiredPaused, invocation.ExitFindings},
		{v1alpha1.TaskFailed, v1alpha1.DesiredRun, invocation.ExitFindings},
	} {
		task := clitest.Task()
		task.Status.Phase = tc.phase
		obj, err := taskclient.Object(task)
		if err != nil {
			t.Fatal(err)
		}
		obj.SetGroupVersionKind(v1alpha1.EtcdMemberTaskKind)
		client := dynamicfake.NewSimpleDynamicClient(runtime.NewScheme())
		client.PrependReactor("get", "etcdmembertasks", func(clienttesting.Action) (bool, runtime.Object, error) { return true, obj, nil })
		var out bytes.Buffer
		f := &invocation.Factory{Out: &out, ErrOut: &out, Now: time.Now}
		o := &desiredOptions{rolloutOptions: newRolloutOptions(f), dryRun: kubeapi.DryRunNone, desired: tc.desired, verb: "done"}
		o.client, o.namespace, o.Wait = client, "ns", true
		if code := invocation.ExitCode(o.run(t.Context(), taskArg{task: "roll"})); code != tc.code {
			t.Errorf("%s, and %s is desired: exit code %d, want %d: %s", tc.phase, tc.desired, code, tc.code, &out)
		}
		for _, a := range client.Actions() {
			if a.GetVerb() != "get" {
				t.Errorf("a task that is over is changed: %v", a)
			}
		}
	}
}
