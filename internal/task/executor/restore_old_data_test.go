package executor

import (
	"strings"
	"testing"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestStartIsChecked starts members with their old data through a script.
func TestStartIsChecked(t *testing.T) {
	const succeeded, notKept, differs = v1alpha1.TaskReasonSucceeded, v1alpha1.TaskReasonDataNotKept, v1alpha1.TaskReasonDataDiffers
	for name, c := range map[string]struct {
		change        func(*simRestore)
		reason, words string
		loss          v1alpha1.RestoreLoss
	}{
		"the same keys": {func(*simRestore) {}, succeeded, "nothing is lost", v1alpha1.LossNone},
		"other keys":    {func(r *simRestore) { r.hash = "other" }, notKept, "Copies remain in archive old of main-0", v1alpha1.LossUnknown},
		"an older revision": {
			func(r *simRestore) { r.answer = func(m *model.Member) { m.Revision.Value -= 18 } }, notKept, "at least 18 writes", v1alpha1.LossAtLeast,
		},
		"other keys on one member": {
			func(r *simRestore) { r.s.hashes = map[string]string{r.s.members["main-1"].id: "other"} }, differs, "the data of main-1 differs", v1alpha1.LossUnknown,
		},
		"a compaction": {func(r *simRestore) { r.hashErr = rpctypes.ErrGRPCCompacted }, succeeded, "the keys could not be compared", v1alpha1.LossUnknown},
	} {
		s := newStartSim(t)
		s.restore.Set.Scripted = true
		s.restore.archives = []model.Archive{{Name: "old", State: model.ArchiveKept, Cluster: task.Key(s.task), Member: "main-0", Revision: 5}}
		s.restore.archives[0].RestoredClusterID = "c1"
		c.change(s.restore)
		isEnded := s.passes(s.executor(), 200)
		st := s.task.Status
		if !isEnded || st.Reason != c.reason || !strings.Contains(st.Message, c.words) || st.Restore.Statement.Loss != c.loss {
			t.Errorf("%s: got %s with loss %s: %s", name, st.Reason, st.Restore.Statement.Loss, s.left())
		}
		for _, name := range s.task.MemberNames() {
			if phase := st.RecordOf(name).Phase; c.reason == succeeded && phase != v1alpha1.TaskMemberDone {
				t.Errorf("%s is %q in a task that has succeeded", name, phase)
			}
		}
		if isMarked := s.restore.unfinished != ""; isMarked != (c.reason != succeeded) {
			t.Errorf("%s: the StatefulSet's annotation is %q", name, s.restore.unfinished)
		}
	}
}

// TestUnfinishedRestoreIsMarked checks the annotation by which doctor finds a restore that has left a danger behind.
func TestUnfinishedRestoreIsMarked(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*sim)
		isKept bool
	}{
		"a success":  {func(s *sim) { s.restore.unfinished = "earlier" }, false},
		"wrong data": {func(s *sim) { s.restore.answer = func(m *model.Member) { m.Revision.Value = 1 } }, true},
	} {
		s := newRestoreSim(t)
		c.change(s)
		if !s.passes(s.executor(), 200) || (s.restore.unfinished != "") != c.isKept {
			t.Errorf("%s: the annotation is %q after: %s", name, s.restore.unfinished, s.left())
		}
	}
}
