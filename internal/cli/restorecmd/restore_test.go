package restorecmd

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/runtime"
	dynamicfake "k8s.io/client-go/dynamic/fake"
	clienttesting "k8s.io/client-go/testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/printing"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/taskcmd"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/taskclient"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/clitest"
)

// TestGivingUpBeforeConfirmation: a restore that nobody will confirm is aborted at a timeout or an interrupt, and the command says what is true.
func TestGivingUpBeforeConfirmation(t *testing.T) {
	for _, tc := range []struct {
		interrupted, forbidden bool
		says                   string
	}{
		{false, false, "task/roll is still Waiting after 1ms, and is being aborted.\nTo follow the task"},
		{true, false, "interrupted; task/roll is being aborted.\nTo follow the task"},
		{true, true, "interrupted; task/roll continues.\nTo follow, pause or abort the task"},
	} {
		waiting := clitest.Task()
		waiting.SetGroupVersionKind(v1alpha1.EtcdMemberTaskKind)
		obj, err := taskclient.Object(waiting)
		if err != nil {
			t.Fatal(err)
		}
		client := dynamicfake.NewSimpleDynamicClient(runtime.NewScheme(), obj)
		if tc.forbidden {
			client.PrependReactor("patch", "*", func(clienttesting.Action) (bool, runtime.Object, error) { return true, nil, errors.New("forbidden") })
		}
		f, _, stderr := clitest.NewFactory("")
		o := &restoreOptions{Options: taskcmd.NewOptions(f, nil), Client: client, Results: printing.NewResults(f.Out, f.ErrOut)}
		o.Timeout = time.Millisecond
		ctx, cancel := context.WithCancel(t.Context())
		if tc.interrupted {
			cancel()
		}
		_, err = o.followUntil(ctx, waiting, nil)
		cancel()
		if said := fmt.Sprint(stderr, err); !strings.Contains(said, tc.says) {
			t.Errorf("%+v: %s", tc, said)
		}
		stored, err := o.Tasks().Get(t.Context(), "ns", "roll")
		if err != nil || (stored.Spec.Desired == v1alpha1.DesiredAborted) == tc.forbidden {
			t.Errorf("%+v: %+v, %v", tc, stored, err)
		}
	}
}
