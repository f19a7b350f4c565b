package executor

import (
	"context"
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
