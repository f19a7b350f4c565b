package decide

import (
	"slices"
	"testing"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestGuard: newer data is never passed over by mistake, and nothing is stopped for what can't succeed. The survivor has revision 200.
func TestGuard(t *testing.T) {
	readSource := []string{"RebuildSource main-0"}
	const restored = 1_000_000_200 // revisions after an earlier restore
	elsewhere := func(source v1alpha1.RestoreSource) func(w *world) {
		return func(w *world) {
			w.Request.Source = source
			d := w.on["main-2"]
			d.Revision = restored
			w.on["main-2"] = d
		}
	}
	for _, c := range []struct {
		name          string
		change        func(w *world)
		reason, words string
		steps         []string
	}{
		{"a survivor is newer than the backup", func(w *world) {
			withStore(w, 150)
			w.Request.Source, w.Request.CompareBackup = v1alpha1.RestoreFromBackup, nil
		}, v1alpha1.TaskReasonNewerData, "main-2 has data of revision 200, and that member may have later writes than the backup, which has revision 150. Choose", readBack},
		{"a survivor's log can be newer than the backup", func(w *world) {
			withStore(w, 200)
			w.Request.Source, w.Request.CompareBackup = v1alpha1.RestoreFromBackup, nil
			d := w.on["main-2"]
			d.Unapplied = 1
			w.on["main-2"] = d
		}, v1alpha1.TaskReasonNewerData, "may have later writes", readBack},
		{"a second restore, from an older snapshot file", elsewhere(v1alpha1.RestoreFromFile), v1alpha1.TaskReasonNewerData, "later writes than the snapshot file", readSource},
		{"a second restore, from an older snapshot on a claim", elsewhere(v1alpha1.RestoreFromClaim), v1alpha1.TaskReasonNewerData, "later writes than the snapshot on PVC", readSource},
		{"a second restore, from the volume that the first one has kept", elsewhere(v1alpha1.RestoreFromArchive), v1alpha1.TaskReasonNewerData, "later writes than the data of archive", readSource},
		{"another member is newer than the requested one", func(w *world) {
			older := sound("main-1", 7, 90)
			older.Removed = new(true) // or both could serve together
			w.on["main-1"], w.Request.Member = older, "main-1"
		}, v1alpha1.TaskReasonNewerData, "later writes than the data of main-1, which has revision 180", nil},
		{"another cluster's volume", func(w *world) {
			w.Request.Source, w.Archive = v1alpha1.RestoreFromArchive, "volume pv-1 has data of another cluster"
		}, v1alpha1.TaskReasonNoSource, "another cluster", nil},
		{"a hook may delete the survivor's data", func(w *world) {
			w.Members[2].Pod.Hooks.Unknown = "its hook"
		}, v1alpha1.TaskReasonPreStopHook, "stopping the pod of main-2 would run its hook", nil},
		{"there is no room", func(w *world) {
			d, needed := w.on["main-2"], resource.MustParse("3Gi")
			d.NeededSize = &needed
			w.on["main-2"] = d
			w.Members[0].Claims[0].New.Kind.Size, w.Members[2].Claims[0].New.Kind.Size = 2<<30, 3<<30
		}, v1alpha1.TaskReasonNoRoom, "3Gi, and the new volumes would have 2Gi", nil},
		{"the class is gone", func(w *world) {
			w.Members[1].Claims[0].New.ClassMissing = true
		}, v1alpha1.TaskReasonStorageClassMissing, "does not exist", nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newWorld(bad("main-0", v1alpha1.RestoreDataLost), bad("main-1", v1alpha1.RestoreDataLost), sound("main-2", 7, 100))
			w.Confirmed = true
			c.change(w)
			steps, d := w.run(t)
			want(t, steps, d, decision.KindRefuse, c.reason, c.words, slices.Concat(surveyed, c.steps, []string{"CleanUp"})...)
			if w.StoppedReplicas != 0 {
				t.Error("the members were stopped")
			}
		})
	}
}

// TestGuardPasses: the loss is accepted, or new volumes are larger than the old ones.
func TestGuardPasses(t *testing.T) {
	for name, change := range map[string]func(w *world){
		"the loss is accepted": func(w *world) {
			w.Request.Source, w.Request.AllowDataLoss = v1alpha1.RestoreFromClaim, new(true)
		},
		"new volumes are larger": func(w *world) {
			d, needed := w.on["main-2"], resource.MustParse("3Gi")
			d.NeededSize = &needed
			w.on["main-2"] = d
			w.Members[0].Claims[0].New.Kind.Size = 3 << 30
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(bad("main-0", v1alpha1.RestoreDataLost), bad("main-1", v1alpha1.RestoreDataLost), sound("main-2", 7, 100))
			w.Confirmed = true
			change(w)
			if _, d := w.run(t); d.Kind != decision.KindDone || d.Reason != v1alpha1.TaskReasonSucceeded {
				t.Errorf("%s: %s", d.Reason, d.Message)
			}
		})
	}
}

// TestNewest: new revisions begin above all that anybody can know, also those of a log that was not applied.
func TestNewest(t *testing.T) {
	d := sound("main-2", 7, 100)
	d.Unapplied = 7
	for published, want := range map[int64]int64{0: 207, 150: 207, 300: 300} {
		if got := datasource.HighestKnownRevision(&restore.View{Published: published, Data: []v1alpha1.RestoreData{d}}); got != want {
			t.Errorf("published %d: %d, want %d", published, got, want)
		}
	}
	if got := datasource.HighestKnownRevision(&restore.View{}); got != 1 {
		t.Errorf("nothing is known: %d", got)
	}
}

// TestLostNode: the pod of a node that is out of service keeps its name and its claim. It is deleted by its UID, after its fence is proven.
func TestLostNode(t *testing.T) {
	w := newWorld(bad("main-0", v1alpha1.RestoreDataLost), bad("main-1", v1alpha1.RestoreDataUnknown), sound("main-2", 7, 100))
	w.Confirmed, w.Request.AllowDataLoss = true, new(true)
	w.Members[1].Pod.Lost, w.Members[1].Pod.Fenced = true, true
	var forgotten []string
	for d := Next(&w.View); d.Kind == decision.KindAct; d = Next(&w.View) {
		stays := w.Members[1].Pod
		w.take(d.Step)
		switch d.Step.Name {
		case restore.StopMembers:
			w.Members[1].Pod = stays // no kubelet ends it
		case restore.ForgetPod:
			forgotten = append(forgotten, d.Step.Member+" "+d.Step.UID)
		}
	}
	if _, d := w.run(t); d.Kind != decision.KindDone || !slices.Equal(forgotten, []string{"main-1 pod-main-1"}) {
		t.Errorf("%s: %s; forgotten %v", d.Kind, d.Message, forgotten)
	}
}

// TestUnmounted: a volume that can't be mounted beside its member's pod, as with ReadWriteOncePod, is unknown after a while, and not lost. It is read when the
// StatefulSet is scaled to zero.
func TestUnmounted(t *testing.T) {
	w := newWorld(bad("main-0", v1alpha1.RestoreDataUnknown))
	w.Members[0].Reader = restore.Worker{Exists: true, Created: w.Now, Message: "another pod uses the claim"}
	if d := Next(&w.View); d.Kind != decision.KindWait || d.Reason != v1alpha1.TaskReasonSurveying {
		t.Errorf("%s: %s", d.Reason, d.Message)
	}
	w.Now = w.Now.Add(model.PodStart{}.Timeout() + 1)
	steps, d := w.run(t)
	want(t, steps, d, decision.KindRefuse, v1alpha1.TaskReasonNoSource, "main-0: unknown", "RecordSurvey", "RemoveWorkers")

	w = oneHistory(sound("main-0", 7, 100), sound("main-1", 7, 100), sound("main-2", 7, 100))
	w.Confirmed, w.Set.Replicas, w.Members[0].Pod, w.Members[1].Pod, w.Members[2].Pod = true, 0, restore.Pod{}, restore.Pod{}, restore.Pod{}
	steps, d = w.run(t)
	want(t, steps, d, decision.KindDone, v1alpha1.TaskReasonSucceeded, "nothing is lost", append(surveyed[:3:3], "StartMembers", "CompareMembers", "CleanUp")...)
}

// TestFailsBeforeStop: a pod fails while the members run. The task ends with its words, and does not create it again after it has deleted it.
func TestFailsBeforeStop(t *testing.T) {
	for _, c := range []struct {
		source       v1alpha1.RestoreSource
		noRoom       bool
		step, reason string
	}{
		{v1alpha1.RestoreFromSurvivor, false, "CheckRebuild main-2", v1alpha1.TaskReasonStepFailed},
		{v1alpha1.RestoreFromSurvivor, true, "CheckRebuild main-2", v1alpha1.TaskReasonNoRoom},
		{v1alpha1.RestoreFromClaim, false, "RebuildSource main-0", v1alpha1.TaskReasonStepFailed},
		{v1alpha1.RestoreFromFile, true, "RebuildSource main-0", v1alpha1.TaskReasonNoRoom},
	} {
		w, fails := oneSurvivor(), restore.Worker{Exists: true, Failures: restore.MaxFailures, NoRoom: c.noRoom, Message: "its words"}
		w.Request.Source, w.Request.AllowDataLoss = c.source, new(true)
		w.failing = map[step.Name]restore.Worker{restore.CheckRebuild: fails, restore.RebuildSource: fails}
		steps, d := w.run(t)
		want(t, steps, d, decision.KindRefuse, c.reason, "its words", append(surveyed[:3:3], c.step, "CleanUp")...)
	}
}

// TestNoNewVolume: no member is stopped until a new volume was mounted beside the source's.
func TestNoNewVolume(t *testing.T) {
	w := oneSurvivor()
	w.failing = map[step.Name]restore.Worker{restore.CheckRebuild: {Exists: true, Message: "volume node affinity conflict"}}
	steps, d := w.run(t)
	want(t, steps, d, decision.KindWait, v1alpha1.TaskReasonProvingStorage, "affinity conflict", slices.Concat(surveyed, checked)...)
}

// TestUnreadable: nobody waits for a pod that is known not to get its volume.
func TestUnreadable(t *testing.T) {
	w := oneSurvivor()
	w.Members[1].Unreadable = "its node can't be reached"
	if d := Next(&w.View); d.Step.Name != restore.SurveyData || d.Step.Argument != "main-0,main-2" {
		t.Errorf("%+v", d)
	}
}

// TestFormerVoter: a member was replaced while it was down. Its data has its name and the cluster's ID, but makes no quorum.
func TestFormerVoter(t *testing.T) {
	for id, reason := range map[v1alpha1.EtcdID]string{"b": v1alpha1.TaskReasonQuorumPossible, "f": v1alpha1.TaskReasonSucceeded} {
		old, newest := sound("main-1", 6, 50), sound("main-2", 7, 100)
		old.MemberID, newest.MemberID = id, "c"
		newest.Voters[0].ID, newest.Voters[1].ID, newest.Voters[2].ID = "a", "b", "c"
		w := oneHistory(bad("main-0", v1alpha1.RestoreDataLost), old, newest)
		w.Confirmed = true
		if _, d := w.run(t); d.Reason != reason {
			t.Errorf("with ID %s: %s: %s", id, d.Reason, d.Message)
		}
	}
}

// TestUnread: a backup takes the place of data that nobody could read only if the loss is accepted.
func TestUnread(t *testing.T) {
	for accepted, reason := range map[bool]string{false: v1alpha1.TaskReasonNewerData, true: v1alpha1.TaskReasonFinishNotConfirmed} {
		w := withStore(newWorld(bad("main-0", v1alpha1.RestoreDataUnknown)), 10)
		w.Request.AllowDataLoss = &accepted
		if _, d := w.run(t); d.Reason != reason {
			t.Errorf("%s: %s", d.Reason, d.Message)
		}
	}
}

// TestAbandonedCluster: data from before an earlier restore has higher terms, and is older.
func TestAbandonedCluster(t *testing.T) {
	later := sound("main-2", 2, 50)
	later.ClusterID, later.Revision = "c2", 1_000_002_050
	if got := datasource.MemberData(&restore.View{Data: []v1alpha1.RestoreData{sound("main-0", 40, 1000), later}}); got.Member != "main-2" {
		t.Errorf("%+v", got)
	}
}

func TestHibernatedWithoutClaims(t *testing.T) {
	w := newWorld(sound("main-0", 7, 100))
	w.Hibernated, w.Set.Replicas, w.Confirmed = true, 0, true
	w.until(t, restore.RemoveWorkers)
	if d := Next(&w.View); d.Step.Name != restore.RecordMembers || d.Step.Argument != "main-0,main-1,main-2" {
		t.Errorf("got %s: %s; want all three voters to be recorded", d.Reason, d.Message)
	}
}
