package decide

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// TestRemovedMember: its data is the source if it is the newest, and never counts for a quorum.
func TestRemovedMember(t *testing.T) {
	for index, source := range map[int64]string{99: "main-2", 100: "main-2", 5000: "main-1"} {
		removed := sound("main-1", 7, index)
		removed.Removed = new(true)
		w := newWorld(bad("main-0", v1alpha1.RestoreDataLost), removed, sound("main-2", 7, 100))
		if _, d := w.run(t); d.Reason != v1alpha1.TaskReasonFinishNotConfirmed || datasource.MemberData(&w.View).Member != source {
			t.Errorf("removed at entry %d: want %s: %s", index, source, d.Message)
		}
	}
}

func TestRunningSurvivorLags(t *testing.T) {
	runs := sound("main-2", 7, 100)
	runs.State = v1alpha1.RestoreDataInUse
	w := newWorld(bad("main-0", v1alpha1.RestoreDataLost), bad("main-1", v1alpha1.RestoreDataLost), runs)
	w.Published = 250
	if _, d := w.run(t); !strings.Contains(d.Message, "loses at least 50 writes") {
		t.Error(d.Message)
	}
}
