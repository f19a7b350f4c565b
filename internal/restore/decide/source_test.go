package decide

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// TestRemovedMember: its data is the source if it is the newest, and never counts for a quorum.
func TestRemovedMember(t *testing.T) {
	for index, source := range map[int64]string{99: "main-2", 100: "main-2", 5000: "main-1"} {
		removed := sound("main-1", 7, index)
		removed.Removed = new(true)
		w := oneHistory(bad("main-0", v1alpha1.RestoreDataLost), removed, sound("main-2", 7, 100))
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

// TestSnapshotOverIntactQuorum follows the way out that the refusal names.
func TestSnapshotOverIntactQuorum(t *testing.T) {
	run := func(replicas int) decision.Decision {
		w := newWorld(sound("main-0", 7, 100), bad("main-1", v1alpha1.RestoreDataLost), sound("main-2", 7, 100))
		w.Request.Source, w.Set.Replicas = v1alpha1.RestoreFromFile, replicas
		_, d := w.run(t)
		return d
	}
	const wayOut = "To replace that data with the snapshot file, scale the StatefulSet to zero"
	if d := run(3); d.Reason != v1alpha1.TaskReasonQuorumPossible || !strings.Contains(d.Message, wayOut) {
		t.Errorf("with pods: %s: %s", d.Reason, d.Message)
	}
	if d := run(0); d.Reason != v1alpha1.TaskReasonNewerData || !strings.Contains(d.Message, "--allow-data-loss") {
		t.Errorf("at zero replicas: %s: %s", d.Reason, d.Message)
	}
}
