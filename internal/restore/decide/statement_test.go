package decide

import (
	"slices"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/statement"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// ends runs the task, and expects its last decision, and whether the members have got new data.
func (w *world) ends(t *testing.T, reason, words string, restored bool) {
	t.Helper()
	steps, d := w.run(t)
	if d.Reason != reason || !strings.Contains(d.Message, words) || slices.Contains(steps, string(restore.RecordVolumes)) != restored {
		t.Errorf("got %s: %s, after %q; want %s with %q, restored: %t", d.Reason, d.Message, steps, reason, words, restored)
	}
}

func recoverable(member string, term, index int64) v1alpha1.RestoreData {
	d := sound(member, term, index)
	d.State, d.Recovery, d.WrittenAt = v1alpha1.RestoreDataCorrupt, v1alpha1.RecoveryWhole, &metav1.Time{}
	return d
}

// TestNamedBesideEmptyQuorum: two members have bootstrapped again under their old IDs, and the third has the real data, damaged.
func TestNamedBesideEmptyQuorum(t *testing.T) {
	named := func(allowLoss bool) *world {
		zero, one := sound("main-0", 2, 5), sound("main-1", 2, 5)
		zero.Origin, one.Origin = "new", "new"
		w := newWorld(zero, one, recoverable("main-2", 7, 44000))
		w.Set.Replicas, w.Confirmed, w.Request.Member, w.Request.AllowDataLoss = 0, true, "main-2", &allowLoss
		return w
	}
	named(false).ends(t, v1alpha1.TaskReasonNewerData, "--allow-data-loss", false)
	named(true).ends(t, v1alpha1.TaskReasonSucceeded, "is unknown", true)
}

// TestOrderedStart: the pods after a damaged member would never be created.
func TestOrderedStart(t *testing.T) {
	for i, restored := range []bool{true, true, false} {
		data := []v1alpha1.RestoreData{sound("main-0", 7, 100), sound("main-1", 7, 100), sound("main-2", 7, 100)}
		data[i] = recoverable(data[i].Member, 7, 100)
		w := oneHistory(data...)
		w.Set.Replicas, w.Set.Ordered, w.Confirmed = 0, true, true
		w.ends(t, v1alpha1.TaskReasonSucceeded, "nothing is lost", restored)
	}
}

// TestLeftBehind: the members that a restore has left out may have formed a cluster since, if they are enough.
func TestLeftBehind(t *testing.T) {
	for _, c := range []struct {
		restoredTo int
		named      string
		superseded bool
	}{{2, "", true}, {2, "main-2", false}, {1, "", false}} {
		data := []v1alpha1.RestoreData{sound("main-0", 2, restore.Bump), sound("main-2", 7, 100)}
		data[0].ClusterID, data[0].Voters = "c2", data[0].Voters[:c.restoredTo]
		if history.MarkSuperseded(data, c.named); restore.IsTrue(data[1].Superseded) != c.superseded {
			t.Errorf("got the opposite of %+v", c)
		}
	}
}

func TestSnapshotFromBeforeRestore(t *testing.T) {
	w := newWorld(bad("main-0", v1alpha1.RestoreDataLost))
	w.Confirmed, w.Request.Source, w.Published = true, v1alpha1.RestoreFromFile, restore.Bump+500_000
	w.failing = map[step.Name]restore.Worker{restore.RebuildSource: {Exists: true, Ready: true, Made: restore.Made{Source: true, From: restore.Original{Revision: 200}}}}
	w.ends(t, v1alpha1.TaskReasonNewerData, "the cluster is known to have reached revision 1000500000", false)
}

func TestScaledWhileAsked(t *testing.T) {
	w := oneSurvivor()
	w.Confirmed = false
	w.ends(t, v1alpha1.TaskReasonFinishNotConfirmed, "3 voters", false)
	w.Asked, w.Confirmed, w.Set.Replicas = true, true, 1
	w.ends(t, v1alpha1.TaskReasonWrongRevision, "would come back with 1", false)
}

// TestEntriesThatAreNoWrites: ten entries after revision 200 could reach 208, and turn out not to.
func TestEntriesThatAreNoWrites(t *testing.T) {
	for name, knows208 := range map[string]func(*world){
		"an EtcdMember": func(w *world) { w.Published = 208 },
		"the Leases":    func(w *world) { withStore(w, 0).Announced = 208 },
		"the backup":    func(w *world) { withStore(w, 208) },
	} {
		reaching := func(revision int64) *world {
			w, survivor := oneSurvivor(), sound("main-2", 7, 100)
			survivor.Unapplied = 10
			w.on["main-2"] = ofOrigin(survivor, "first")
			w.failing = map[step.Name]restore.Worker{restore.RebuildSource: {Exists: true, Ready: true, Address: "10.0.0.1", Made: restore.Made{Source: true, From: restore.Original{Revision: revision}}}}
			knows208(w)
			return w
		}
		t.Run(name, func(t *testing.T) {
			reaching(200).ends(t, v1alpha1.TaskReasonNewerData, "loses at least 8 writes", false)
			reaching(208).ends(t, v1alpha1.TaskReasonSucceeded, "is restored", true)
		})
	}
}

// TestLaterElection: a later entry that writes no key needs no consent. It may have changed a user or a lease, so nothing is proven either.
func TestLaterElection(t *testing.T) {
	elected := ofOrigin(recoverable("main-1", 8, 100), "first")
	elected.Index++
	w := newWorld(bad("main-0", v1alpha1.RestoreDataLost), elected, ofOrigin(sound("main-2", 7, 100), "first"))
	w.Confirmed = true
	w.ends(t, v1alpha1.TaskReasonSucceeded, "is unknown", true)
}

func TestNotesAgreeWithMessage(t *testing.T) {
	intact := newWorld(sound("main-0", 7, 100), sound("main-1", 7, 100), sound("main-2", 7, 100))
	intact.Set.Replicas = 0
	for next, w := range map[string]*world{"all members are stopped": oneSurvivor(), "only started": intact} {
		w.Confirmed = false
		_, d := w.run(t)
		notes := statement.Notes(&w.View)
		if len(notes) < 2 || !strings.Contains(notes[0], next) {
			t.Fatalf("got %q, want %q followed by the evidence", notes, next)
		}
		for _, note := range notes[1:] {
			if note == "" || !strings.Contains(d.Message, note) || strings.HasSuffix(note, "3 voters") {
				t.Errorf("note %q is empty, repeats a field, or is missing from %q", note, d.Message)
			}
		}
	}
}
