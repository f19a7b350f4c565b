package executor

import (
	"context"
	"maps"
	"strings"
	"syscall"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

type fullDisk struct {
	*sim
	tries *int
}

func (s fullDisk) defragment(context.Context, *model.Cluster, string, string) error {
	*s.tries++
	return defragmentationError{syscall.ENOSPC}
}

func TestDefragmentationFails(t *testing.T) {
	s, tries := newSim(t, 3, simCases["defragment"].config()), 0
	e := s.executor()
	e.actuators = actuatorsOf(fullDisk{s, &tries})
	for range 100 {
		_, _ = e.Reconcile(t.Context(), "ns", s.task.Name)
		s.tick()
	}
	if st := s.task.Status; tries != 1 || st.Phase != v1alpha1.TaskFailed || !strings.Contains(st.Message, "no space left") || len(st.Left) != 1 {
		t.Errorf("got %s after %d tries: %s; left: %v. Want Failed after one, with etcd's error and its file", st.Phase, tries, st.Message, st.Left)
	}
}

// A member that falls behind while it is defragmented may get the leader's database.
func TestNoDefragmentationWhileDataDiffers(t *testing.T) {
	s := newSim(t, 3, simCases["defragment"].config())
	s.differ("bad", s.leader)
	before := maps.Clone(s.db)
	s.finish(s.executor(), v1alpha1.TaskRejected)
	if st := s.task.Status; st.Phase != v1alpha1.TaskRejected || st.Reason != v1alpha1.TaskReasonDataDiffers || !maps.Equal(s.db, before) {
		t.Errorf("got %s (%s) and the sizes %v, want Rejected for DataDiffers and %v", st.Phase, st.Message, s.db, before)
	}
}
