package executor

import (
	"slices"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestRestoreNeedsReadyPod has members that serve the controller, and a sidecar that keeps clients away.
func TestRestoreNeedsReadyPod(t *testing.T) {
	for words, start := range map[string]func(testing.TB) *sim{
		"the cluster is restored": newRestoreSim, "the members serve again": newStartSim,
	} {
		for _, becomesReady := range []bool{true, false} {
			s := start(t)
			s.restore.unfinished = "earlier"
			ready := ""
			s.restore.answer = func(m *model.Member) {
				if m.Name != ready {
					m.PodState.Value.Ready, m.PodState.Value.Other.Name = "False", "backup"
				}
			}
			s.until("the task waits for a pod", func() bool { return strings.Contains(s.task.Status.Message, "waiting for a ready pod") })
			if s.etcd.suspended || s.restore.Left {
				t.Errorf("%s: the task waits before it has cleaned up", words)
			}
			reason, want := v1alpha1.TaskReasonPodsNotReady, "Do not restore again, because "+words
			if becomesReady {
				ready, reason, want = "main-1", v1alpha1.TaskReasonSucceeded, words
			}
			s.passes(s.executor(), 400)
			s.wantVerdict(reason, want)
			st := s.task.Status
			if !becomesReady && !strings.Contains(st.Message, "container backup of pod main-0") {
				t.Errorf("the message names no container: %s", st.Message)
			}
			if st.Members[0].Phase != v1alpha1.TaskMemberDone || s.restore.unfinished != "" {
				t.Errorf("%s: main-0 is %s, and the unfinished restore is %q", reason, st.Members[0].Phase, s.restore.unfinished)
			}
		}
	}
}

// TestRestoreGuardsStartedMembers corrects the template while two members serve without the third.
func TestRestoreGuardsStartedMembers(t *testing.T) {
	s := newRestoreSim(t)
	s.restore.stuck = "main-0"
	s.waitsFor(s.executor(), 200, v1alpha1.TaskReasonStarting)
	s.restore.template = "corrected"
	s.until("the pod is replaced", func() bool { return s.recorded(step.DeletePod) })
	if guarded := s.task.Status.Workload.GuardedPods; !slices.Contains(guarded, "main-1") || !slices.Contains(guarded, "main-2") {
		t.Errorf("main-0 is down, and the guarded pods are %v", guarded)
	}
	s.restore.stuck = ""
	s.run(200)
	s.wantRestored()
	if guarded := s.task.Status.Workload.GuardedPods; guarded != nil {
		t.Errorf("all members serve, and the guarded pods are %v", guarded)
	}
}
