package following

import (
	"context"
	"maps"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/install"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/clitest"
)

func TestFollowNamesMissingController(t *testing.T) {
	down := &install.Controller{Down: "it is scaled to 0", Cure: "start it"}
	for name, c := range map[string]struct {
		found *install.Controller
		phase v1alpha1.TaskPhase
		// every is the number of seconds between two samples, and want has the warnings by their second.
		every int
		want  map[int]string
	}{
		"scaled to 0": {down, v1alpha1.TaskRunning, 999, map[int]string{20: "task/roll cannot continue: it is scaled to 0; start it"}},
		"deleted": {nil, v1alpha1.TaskWaiting, 999, map[int]string{
			60: "no controller has updated task/roll for 1m0s; check that etcdmember-controller runs. To install the controller: kubectl etcdmember install",
		}},
		"its host restarts": {&install.Controller{Host: "druid", Pods: advice.Kubectl("get pods").In("garden")}, v1alpha1.TaskWaiting, 999, map[int]string{
			60: "no controller has updated task/roll for 1m0s; check that the controller inside druid runs, with 'kubectl get pods -n garden'",
		}},
		"a long wait":        {nil, v1alpha1.TaskWaiting, 45, nil},
		"a long step":        {&install.Controller{}, v1alpha1.TaskRunning, 999, nil},
		"another controller": {down, v1alpha1.TaskWaiting, 15, nil},
	} {
		w, task, got := ControllerWatch{find: func(context.Context) *install.Controller { return c.found }}, clitest.Task(), map[int]string{}
		task.Status.Phase = c.phase
		for second := range 200 {
			now := clitest.Now.Add(time.Duration(second) * time.Second)
			if second%c.every == 0 {
				task.Status.Evidence = &v1alpha1.TaskEvidence{LastSampleAt: new(v1alpha1.NewMicroTime(now))}
			}
			if warning := w.check(t.Context(), task, now); warning != "" {
				got[second] = warning
			}
		}
		if !maps.Equal(got, c.want) {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}
