package decide

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/statement"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// stoppedQuorum is a confirmed restore of three intact members at revision 200, whose StatefulSet is scaled to zero.
func stoppedQuorum() *world {
	w := oneHistory(sound("main-0", 7, 100), sound("main-1", 7, 100), sound("main-2", 7, 100))
	w.Set.Replicas, w.Set.Scripted, w.Confirmed = 0, true, true
	for i := range w.Members {
		w.Members[i].Pod = restore.Pod{}
	}
	return w
}

func (w *world) turnOnErasingScript() {
	c := &model.Cluster{Key: w.Cluster}
	c.Set.Value = model.StatefulSet{Replicas: w.Set.Replicas, Template: model.Container{Name: "etcd", ErasesData: true}}
	w.Script = safety.FindErasingScript(c)
}

func wantEnd(t *testing.T, d decision.Decision, reason string, words ...string) {
	t.Helper()
	if d.Reason != reason || slices.ContainsFunc(words, func(word string) bool { return !strings.Contains(d.Message, word) }) {
		t.Errorf("got %s: %s\nwant %s with %q", d.Reason, d.Message, reason, words)
	}
}

const turnOff = "kubectl set env statefulset main -c etcd ETCD_DISASTER_RECOVERY=no"

func loadsSnapshot(l *restore.Live) { l.Revision, l.AppliedIndex = 182, 8 }

func TestErasingScriptIsRefused(t *testing.T) {
	for name, w := range map[string]*world{"a start": stoppedQuorum(), "a restore": oneSurvivor()} {
		w.turnOnErasingScript()
		steps, d := w.run(t)
		wantEnd(t, d, v1alpha1.TaskReasonStartErasesData, turnOff)
		if needsOnDelete := w.Set.Replicas > 0; len(steps) > 0 || strings.Contains(d.Message, "OnDelete") != needsOnDelete {
			t.Errorf("%s: took the steps %q, and ended with: %s", name, steps, d.Message)
		}
	}
}

func TestStopAdviceTurnsScriptOffFirst(t *testing.T) {
	w := oneSurvivor()
	w.turnOnErasingScript()
	text := statement.AdviseManualStop(&w.View)
	if at := strings.Index(text, turnOff); at < 0 || at > strings.Index(text, "--replicas 0") {
		t.Errorf("the advice is: %s", text)
	}
}

// TestErasingScriptComesBack lets a GitOps tool turn the script on again while the members are stopped.
func TestErasingScriptComesBack(t *testing.T) {
	t.Run("the restored members wait", func(t *testing.T) {
		w := oneSurvivor()
		w.until(t, restore.RecordVolumes)
		w.turnOnErasingScript()
		_, d := w.run(t)
		if wantEnd(t, d, v1alpha1.TaskReasonStartErasesData, turnOff, "continues automatically"); d.Kind != decision.KindWait || w.Started {
			t.Errorf("the decision is %s, and started is %t", d.Kind, w.Started)
		}
		w.Script = safety.ErasingScript{}
		_, d = w.run(t)
		wantEnd(t, d, v1alpha1.TaskReasonSucceeded)
	})
	t.Run("an abort leaves the members stopped", func(t *testing.T) {
		w := oneSurvivor()
		w.Set.Agent = true // Empty members are no reason to stay stopped then.
		w.until(t, restore.StopMembers)
		w.turnOnErasingScript()
		w.Desired = v1alpha1.DesiredAborted
		_, d := w.run(t)
		if wantEnd(t, d, v1alpha1.TaskReasonAborted, "stays scaled to zero", turnOff); w.Set.Replicas != 0 || !MustStayVisible(&w.View, d.Reason) {
			t.Errorf("the StatefulSet has %d replicas, or doctor would be silent", w.Set.Replicas)
		}
	})
	t.Run("an interrupted start is not repeated", func(t *testing.T) {
		w := stoppedQuorum()
		w.until(t, restore.StartMembers)
		w.Set.Replicas, w.Starting = 0, true
		w.turnOnErasingScript()
		_, d := w.run(t)
		if wantEnd(t, d, v1alpha1.TaskReasonStartErasesData); w.Set.Replicas != 0 {
			t.Error("the members were started")
		}
	})
}

func TestStartLosesData(t *testing.T) {
	for name, c := range map[string]struct {
		script func(*restore.Live)
		words  string
		loss   v1alpha1.RestoreLoss
	}{
		"an older snapshot":      {loadsSnapshot, "serves revision 182, but had applied revision 200. The members lack at least 18 writes", v1alpha1.LossAtLeast},
		"clients have caught up": {func(l *restore.Live) { l.Revision, l.AppliedIndex = 250, 76 }, "is at raft entry 76", v1alpha1.LossUnknown},
		"another cluster":        {func(l *restore.Live) { l.ClusterID = "c3" }, "serves cluster c3", v1alpha1.LossUnknown},
	} {
		t.Run(name, func(t *testing.T) {
			w := stoppedQuorum()
			w.script, w.Copies = c.script, []model.Archive{{Name: "pvc-1", Member: "main-1"}}
			_, d := w.run(t)
			wantEnd(t, d, v1alpha1.TaskReasonDataNotKept, c.words, "Copies remain in archive pvc-1 of main-1")
			if s := statement.Build(&w.View); s.Loss != c.loss || !MustStayVisible(&w.View, d.Reason) {
				t.Errorf("the statement is %+v, or doctor would be silent", s)
			}
		})
	}
}

// TestUnappliedEntriesMayBeDropped checks that a new leader may overwrite entries that were never committed.
func TestUnappliedEntriesMayBeDropped(t *testing.T) {
	w := stoppedQuorum()
	ahead := w.on["main-0"]
	ahead.Index, ahead.Unapplied = 105, 5
	w.on["main-0"] = ahead
	w.script = func(l *restore.Live) { l.AppliedIndex = 101 }
	_, d := w.run(t)
	wantEnd(t, d, v1alpha1.TaskReasonSucceeded, "nothing is lost")
}

func TestKeysCannotBeCompared(t *testing.T) {
	w := stoppedQuorum()
	w.until(t, restore.StartMembers)
	w.NotCompared, w.MutualCheck = "the keys could not be compared", &v1alpha1.TaskDataCheck{}
	_, d := w.run(t)
	wantEnd(t, d, v1alpha1.TaskReasonSucceeded, "is unknown", "the keys could not be compared")
}

func TestConfirmationOfScriptedStart(t *testing.T) {
	for _, scripted := range []bool{true, false} {
		w := stoppedQuorum()
		w.Confirmed, w.Set.Scripted = false, scripted
		_, d := w.run(t)
		if warns := strings.Contains(d.Message, "No copy of the data exists") && strings.Contains(d.Message, "roll-volumes main --method copy --renew"); warns != scripted {
			t.Errorf("scripted is %t, and the confirmation is: %s", scripted, d.Message)
		}
	}
}

func TestAbortChecksWhatCameBack(t *testing.T) {
	stopped := func() *world {
		w := oneSurvivor()
		w.Set.Scripted, w.Set.Agent = true, true
		w.until(t, restore.StopMembers)
		return w
	}
	t.Run("an abort", func(t *testing.T) {
		w := stopped()
		w.script, w.Desired = loadsSnapshot, v1alpha1.DesiredAborted
		_, d := w.run(t)
		wantEnd(t, d, v1alpha1.TaskReasonDataNotKept, "at least 18 writes", "no archive with a copy of the data")
	})
	t.Run("a failure", func(t *testing.T) {
		w := stopped()
		w.script, w.Refused = loadsSnapshot, &v1alpha1.RestoreRefusal{Reason: v1alpha1.TaskReasonNoRoom, Message: "a volume is full"}
		_, d := w.run(t)
		wantEnd(t, d, v1alpha1.TaskReasonDataNotKept, "at least 18 writes", "a volume is full")
	})
	t.Run("no quorum", func(t *testing.T) {
		w := stopped()
		w.script, w.Desired = func(l *restore.Live) { *l = restore.Live{} }, v1alpha1.DesiredAborted
		_, d := w.run(t)
		wantEnd(t, d, v1alpha1.TaskReasonStarting)
		w.Now = w.Now.Add(time.Minute)
		wantEnd(t, Next(&w.View), v1alpha1.TaskReasonAborted, "it is unknown whether the start script has kept the data")
	})
}

func TestRestoredDataIsErased(t *testing.T) {
	w := oneSurvivor()
	w.script, w.Copies = loadsSnapshot, []model.Archive{{Name: "old-main-2", Member: "main-2"}}
	_, d := w.run(t)
	wantEnd(t, d, v1alpha1.TaskReasonNotRestored, "at least 18 writes", "archive old-main-2", "start script")
}
