package executor

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// TestRestoreAwaitsArchives gives main-2 an Archive action, which ends after a while or never.
func TestRestoreAwaitsArchives(t *testing.T) {
	for _, takes := range []time.Duration{10 * time.Second, time.Hour} {
		s := newRestoreSim(t)
		m, e := s.objects["main-2"], s.executor()
		m.Spec.Action = &v1alpha1.MemberAction{ID: "keep", Type: v1alpha1.MemberActionArchive}
		began := e.now()
		for s.task.Status.StartedAt == nil {
			if e.now().Sub(began) >= takes {
				m.Status.Action = &v1alpha1.MemberActionStatus{ID: "keep", State: v1alpha1.OutcomeSucceeded}
			}
			if _, err := e.Reconcile(t.Context(), "ns", s.task.Name); err != nil || s.task.Status.Phase.Finished() {
				t.Fatalf("%v: %+v", err, s.task.Status)
			}
			if st := s.task.Status; st.StartedAt == nil && (!strings.Contains(st.Message, "Archive of main-2") || len(s.task.Finalizers) > 0) {
				t.Fatalf("the waiting task says %q, and has the finalizers %v", st.Message, s.task.Finalizers)
			}
			s.tick()
		}
		waited, want := s.task.Status.StartedAt.Sub(began), min(takes, 2*time.Minute)
		if waited < want || waited > want+5*time.Second {
			t.Errorf("the restore has waited for %s, want %s", waited, want)
		}
		s.run(simLimit)
		st := s.task.Status
		if isNamed := strings.Contains(strings.Join(st.Warnings, " "), "main-2"); st.Phase != v1alpha1.TaskSucceeded || isNamed != (takes > want) {
			t.Errorf("after an action of %s, the restore is %s with the warnings %q", takes, st.Phase, st.Warnings)
		}
	}
}
