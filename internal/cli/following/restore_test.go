package following

import (
	"bytes"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/printing"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/clitest"
)

func TestProgressAsksOnlyForMissingConfirmation(t *testing.T) {
	for _, redraw := range []bool{false, true} {
		for _, confirmed := range []bool{false, true} {
			var out bytes.Buffer
			w, restore := newFollower(&out), clitest.UnconfirmedRestore(nil)
			w.Redraw, restore.Spec.Finish = redraw, &confirmed
			w.printProgress(restore)
			if asks := strings.Contains(out.String(), "rollout finish"); asks == confirmed {
				t.Errorf("redraw %t, confirmed %t: got %q", redraw, confirmed, out.String())
			}
		}
	}
}

func TestProgressOfAbortedRestoreDoesNotAskForConfirmation(t *testing.T) {
	var out bytes.Buffer
	restore := clitest.UnconfirmedRestore(nil)
	restore.Spec.Desired = v1alpha1.DesiredAborted
	newFollower(&out).printProgress(restore)
	if got := out.String(); strings.Contains(got, "rollout finish") || !strings.Contains(got, "cleaning up") {
		t.Errorf("got %q", got)
	}
}

func TestRejectedRestorePrintsReasonOnce(t *testing.T) {
	var out bytes.Buffer
	f, restore := invocation.NewFactory(), clitest.UnconfirmedRestore(nil)
	f.Out = &out
	restore.Status.Phase, restore.Status.Reason, restore.Status.Message = v1alpha1.TaskRejected, v1alpha1.TaskReasonQuorumPossible, "the reason"
	if err := new(Follower).PrintTask(f, printing.NewCommandResults(f), restore); err != nil || out.Len() > 0 {
		t.Errorf("got %q and error %v, want no output", out.String(), err)
	}
	if err := endError(restore); invocation.ExitCode(err) != invocation.ExitRefused || !strings.HasSuffix(err.Error(), "the reason") {
		t.Errorf("got %v, want a refusal with the reason", err)
	}
	asJSON := printing.NewCommandResults(f)
	*asJSON.Flags.OutputFormat = "json"
	if err := new(Follower).PrintTask(f, asJSON, restore); err != nil || !strings.Contains(out.String(), `"Rejected"`) {
		t.Errorf("with -o json: got %q and error %v, want the task", out.String(), err)
	}
}
