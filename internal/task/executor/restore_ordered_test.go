package executor

import (
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// newOrderedRestoreSim has podManagementPolicy OrderedReady, and a readiness probe that needs a quorum.
func newOrderedRestoreSim(t testing.TB) *sim {
	s := newRestoreSim(t)
	s.restore.Set.Ordered = true
	return s
}

func (s *sim) wantRestored() {
	s.t.Helper()
	if st := s.task.Status; st.Phase != v1alpha1.TaskSucceeded || len(s.violations) > 0 {
		s.t.Fatalf("crash at call %d (after its effect: %t): the task is %s: %s; violations: %q", s.failAt, s.after, st.Phase, s.left(), s.violations)
	}
}

// TestOrderedRestore checks that the restore succeeds, also if the controller crashes at any call after the members were started.
func TestOrderedRestore(t *testing.T) {
	whole := newOrderedRestoreSim(t)
	whole.until("the members are started", func() bool { return whole.recorded(restore.StartMembers) })
	started := whole.calls
	whole.run(200)
	whole.wantRestored()
	for call := started; call <= whole.calls; call += sampled(1) {
		for _, after := range []bool{false, true} {
			s := newOrderedRestoreSim(t)
			s.failAt, s.after = call, after
			s.run(200)
			s.wantRestored()
		}
	}
}

// TestOrderedRestoreOfEarlierRelease continues a task whose controller did not create blocked pods, and which has waited since.
func TestOrderedRestoreOfEarlierRelease(t *testing.T) {
	s := newOrderedRestoreSim(t)
	s.until("the members are started", func() bool { return s.recorded(restore.StartMembers) })
	for range 3600 {
		s.tick()
	}
	s.run(200)
	s.wantRestored()
}

// TestOrderedRestoreWithDeniedPod checks that the task waits for a pod that is denied, until the pod is admitted or the task is aborted.
func TestOrderedRestoreWithDeniedPod(t *testing.T) {
	for want, intervene := range map[v1alpha1.TaskPhase]func(*sim){
		v1alpha1.TaskSucceeded: func(s *sim) { s.change = nil },
		v1alpha1.TaskFailed:    (*sim).abort,
	} {
		s := newOrderedRestoreSim(t)
		s.change = func(method string, effect func() error) error {
			if method == "CreateMemberPod" {
				return apierrors.NewForbidden(schema.GroupResource{Resource: "pods"}, "main-1", errForGood)
			}
			return effect()
		}
		if s.passes(s.executor(), 200) || s.task.Status.Reason != v1alpha1.TaskReasonStepFailed {
			t.Fatalf("the task is %s with reason %s: %s", s.task.Status.Phase, s.task.Status.Reason, s.left())
		}
		intervene(s)
		if !s.passes(s.executor(), 400) || s.task.Status.Phase != want {
			t.Errorf("the task is %s, want %s: %s", s.task.Status.Phase, want, s.left())
		}
	}
}
