package mover

import (
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/helperpod"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func waitingPod(container, request, declaration string, args ...string) *corev1.Pod {
	pod := &corev1.Pod{Annotations: map[string]string{worker.AnnotationOwnContainer: container, v1alpha1.AnnotationLastPass: request}}
	pod.Spec.Containers = []corev1.Container{{Name: container, Args: args}}
	worker.AddRequestVolume(pod)
	pod.Status.InitContainerStatuses = []corev1.ContainerStatus{
		{Name: "install-agent", State: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{Message: declaration}}},
	}
	return pod
}

// TestRequests checks that a turn is never mistaken for the request of the last pass.
func TestRequests(t *testing.T) {
	current := helperpod.Declaration
	type state struct {
		requested            string
		turn                 model.ReadTurn
		needsLayout, isStale bool
	}
	for name, c := range map[string]struct {
		pod  *corev1.Pod
		want state
	}{
		"a copier":           {waitingPod(copyContainer, "", current), state{turn: model.TurnDisk}},
		"a waiting copier":   {waitingPod(copyContainer, string(model.TurnNone), current), state{turn: model.TurnNone}},
		"an early copier":    {waitingPod(copyContainer, "", current, flagEarly), state{turn: model.TurnCache}},
		"a join without job": {waitingPod(joinContainer, "test", current, flagAwaitJobs), state{requested: "test", needsLayout: true}},
		"a join in its test": {waitingPod(joinContainer, `{"layout":{}}`, current, flagAwaitJobs), state{requested: "test"}},
		"a join with an ID":  {waitingPod(joinContainer, `{"memberID":"a1"}`, current, flagAwaitJobs), state{requested: "a1"}},
	} {
		s := copierState(c.pod, model.HeldPod{UID: "member"})
		if got := (state{s.Requested, s.Turn, s.NeedsLayout, s.Stale}); got != c.want {
			t.Errorf("%s: got %+v, want %+v", name, got, c.want)
		}
	}
}
