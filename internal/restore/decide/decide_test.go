package decide

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/choice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/newcluster"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/statement"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// world is a cluster on which steps have their effects.
type world struct {
	restore.View
	// on has the data of each member's volume.
	on map[string]v1alpha1.RestoreData
	// inStore is the backup.
	inStore v1alpha1.RestoreBackup
	// failing has the pods that steps create, if these do not succeed.
	failing map[step.Name]restore.Worker
	// script changes what a started member responds. It may be nil.
	script func(*restore.Live)
}

func sound(member string, term, index int64) v1alpha1.RestoreData {
	return v1alpha1.RestoreData{
		Member: member, State: v1alpha1.RestoreDataSound, ClusterID: "c1", Term: term, Index: index, Revision: index * 2, DataPath: "data/data",
		Voters: []v1alpha1.RestoreVoter{{Name: "main-0", PeerURLs: []string{"https://main-0.peer:2380"}}, {Name: "main-1", PeerURLs: []string{"https://main-1.peer:2380"}}, {Name: "main-2", PeerURLs: []string{"https://main-2.peer:2380"}}},
	}
}

func bad(member string, state v1alpha1.RestoreDataState) v1alpha1.RestoreData {
	return v1alpha1.RestoreData{Member: member, State: state, Message: "it is " + strings.ToLower(string(state))}
}

// ofOrigin gives data a whole WAL. WALs of one origin have the same requests in term 2, and none in later terms.
func ofOrigin(d v1alpha1.RestoreData, origin string) v1alpha1.RestoreData {
	d.Origin, d.BeganAt, d.LogStart = origin, restore.OptionalTime(time.Unix(1, 0)), 1
	d.Entries, d.LastCommitted = fmt.Sprintf("5:2:%.4x %d:2:%.4[1]x", origin, d.Index), d.Index
	d.Terms, d.Checkpoints = []v1alpha1.RestoreTerm{{Term: 2, First: 5, Last: d.Index}}, fmt.Sprintf("%d:%.4x", d.Revision, origin)
	return d
}

// oneHistory is a cluster in which all WALs that were read have one origin, unless a test gives a member another origin.
func oneHistory(data ...v1alpha1.RestoreData) *world {
	data = slices.Clone(data)
	for i, d := range data {
		if d.Index > 0 && d.ClusterID != "" && (d.State != v1alpha1.RestoreDataInUse || d.DataPath != "") {
			data[i] = ofOrigin(d, cmp.Or(d.Origin, "first"))
		}
	}
	return newWorld(data...)
}

func newWorld(data ...v1alpha1.RestoreData) *world {
	w := &world{on: map[string]v1alpha1.RestoreData{}}
	w.View = restore.View{
		Cluster: model.Key{Name: "main"}, Now: time.Unix(1e9, 0), LastProgress: time.Unix(1e9, 0), Desired: v1alpha1.DesiredRun, Live: map[string]restore.Live{}, Tried: true,
		Request: v1alpha1.Restore{Source: v1alpha1.RestoreFromSurvivor, Archive: v1alpha1.Archive{Mode: v1alpha1.ArchiveRetainVolume}},
		Set:     restore.Set{Exists: true, UID: "set", Replicas: len(data)},
	}
	for _, d := range data {
		w.on[d.Member] = d
		w.Members = append(w.Members, restore.Member{
			Name: d.Member, Pod: restore.Pod{Exists: true, UID: "pod-" + d.Member, Node: "node-" + d.Member},
			Declared: model.DeclaredLayout{DataLayout: model.DataLayout{Data: "data/data"}, Certain: true},
			Claims:   []restore.Claim{{Name: "data-" + d.Member, UID: "claim-" + d.Member, Volume: "old-" + d.Member}},
		})
	}
	return w
}

// oneSurvivor is a confirmed restore of a cluster in which only main-2 has data.
func oneSurvivor() *world {
	w := oneHistory(bad("main-0", v1alpha1.RestoreDataLost), bad("main-1", v1alpha1.RestoreDataLost), sound("main-2", 7, 100))
	w.Confirmed = true
	return w
}

// take gives a step its effect.
func (w *world) take(s step.Step) {
	w.Statement = statement.Build(&w.View)
	w.Refused, w.Choices, w.Begun = RefusalToRecord(&w.View), ChoicesToRecord(&w.View), true
	each := func(do func(m *restore.Member)) {
		for i := range w.Members {
			do(&w.Members[i])
		}
	}
	switch s.Name {
	case restore.SurveyData:
		for name := range strings.SplitSeq(s.Argument, ",") {
			each(func(m *restore.Member) {
				if m.Name == name {
					m.Reader = restore.Worker{Exists: true, Done: true, Created: w.Now}
				}
			})
		}
		w.Left = true
	case restore.RecordSurvey:
		stopped := s.Argument == "stopped=true"
		w.Data = nil
		each(func(m *restore.Member) {
			d := w.on[m.Name]
			d.Stopped = &stopped
			w.Data = append(w.Data, d)
		})
	case restore.ReadBackup:
		w.BackupReader, w.Left = restore.Worker{Exists: true, Done: true, Created: w.Now}, true
	case restore.RecordBackup:
		w.Backup = &w.inStore
	case restore.RemoveWorkers, restore.CleanUp:
		each(func(m *restore.Member) {
			if m.Reader = (restore.Worker{}); s.Argument != restore.OnlyReaders {
				m.Maker = restore.Worker{}
			}
		})
		w.BackupReader, w.Left = restore.Worker{}, w.Left && s.Name != restore.CleanUp
	case restore.CheckRebuild:
		each(func(m *restore.Member) {
			if m.Name == s.Member {
				m.Maker = w.newSender(s, restore.Try, restore.Made{})
			}
		})
		w.Left = true
	case restore.RemoveMakers, restore.ReleaseOldVolumes:
		each(func(m *restore.Member) {
			if s.Name == restore.ReleaseOldVolumes {
				m.Standby = restore.Worker{}
			}
			if (s.Name == restore.ReleaseOldVolumes && m.Maker.OldVolumesOf != "") || strings.Contains(s.Argument, m.Name) {
				m.Maker = restore.Worker{}
			}
		})
		w.HasReleasedOldVolumes = w.HasReleasedOldVolumes || s.Name == restore.ReleaseOldVolumes
	case restore.AskAboutEnds:
		restore.DataOf(w.Data, datasource.Source(&w.View).Member).Ends = &v1alpha1.RestoreEnds{}
	case restore.StopMembers:
		if !w.HasUserConfirmed() {
			w.Consent = choice.Choose(&w.View).Consent()
		}
		if w.StoppedReplicas == 0 && !datasource.IsExternal(&w.View) {
			w.ConfirmedMember, w.ConfirmedRevision = datasource.MemberData(&w.View).Member, datasource.MemberData(&w.View).Revision
		}
		w.StoppedReplicas, w.Set.Replicas, w.Set.Gated = len(w.Members), 0, true
		each(func(m *restore.Member) { m.Pod = restore.Pod{} })
	case restore.StartMembers:
		w.Set.Replicas = ReplicasToStart(&w.View)
		w.Started, w.StartedAt, w.Set.Gated = true, w.Now, false
		each(func(m *restore.Member) {
			live := restore.Live{Answers: true, Serves: true, Ready: true, ClusterID: "c2", Revision: restore.Bump + 200}
			if d := w.on[m.Name]; !w.VolumesRecorded {
				live.ClusterID, live.Revision, live.AppliedIndex = string(d.ClusterID), d.Revision, d.Index
			}
			if w.script != nil {
				w.script(&live)
			}
			if w.Set.Replicas > 0 {
				w.Live[m.Name] = live
			}
		})
	case restore.CompareWithSurvey:
		w.Compared = true
	case restore.CompareMembers:
		w.MutualCheck = &v1alpha1.TaskDataCheck{}
	case restore.RebuildSource:
		w.FromBackup, w.NewestAtRebuild = datasource.IsBackup(&w.View), cmp.Or(w.NewestAtRebuild, datasource.HighestKnownRevision(&w.View))
		made := restore.Made{Source: true, Rehearsed: w.IsRehearsal()}
		if datasource.IsExternal(&w.View) {
			made.From.Revision = 1
		} else {
			w.ConfirmedMember = datasource.MemberData(&w.View).Member
		}
		each(func(m *restore.Member) {
			if m.Name == s.Member {
				m.Maker = w.newSender(s, restore.Build, made)
			}
		})
		w.Left = true
	case restore.RecordRehearsal:
		w.Rehearsal = &v1alpha1.RestoreRehearsal{Backup: "b", Revision: 150, Keys: new(int64(7)), DurationSeconds: new(int64(60))}
	case restore.RebuildTargets:
		each(func(m *restore.Member) {
			if !m.Maker.IsSender && cmp.Or(s.Member, m.Name) == m.Name {
				m.Maker = restore.Worker{Exists: true, Done: true, Work: restore.Build}
			}
		})
	case restore.CheckEmptyVolumes:
		w.ChecksEmptySince = w.Now
	case restore.RecordVolumes:
		each(func(m *restore.Member) { m.Claims[0].NewVolume = "new-" + m.Name })
		w.VolumesRecorded = true
	case restore.PlaceVolumes:
		each(func(m *restore.Member) {
			if m.Name == cmp.Or(s.Member, m.Name) {
				m.Claims[0].Volume = m.Claims[0].NewVolume
			}
		})
	case step.CompareHashes:
		w.Compared = true
	case step.ProbeWrites:
		w.Written = true
	case step.SuspendDruid:
		w.Suspended = true
	case step.ReleaseDruid:
		w.Suspended = false
	case restore.ForgetPod:
		each(func(m *restore.Member) {
			if m.Name == s.Member {
				m.Pod = restore.Pod{}
			}
		})
	}
}

// newSender returns the sender's Maker after a step has given it work.
func (w *world) newSender(s step.Step, work restore.Work, made restore.Made) restore.Worker {
	sender := cmp.Or(w.failing[s.Name], restore.Worker{Exists: true, Ready: true, Address: "10.0.0.1", Made: made})
	sender.Draft = len(w.Data) > 0
	sender.Work, sender.IsSender, sender.Running, sender.Created = work, true, sender.Ready, w.Now
	if sender.IsPlaced = sender.Ready || sender.Node != ""; !datasource.IsExternal(&w.View) {
		sender.OldVolumesOf = datasource.MemberData(WithLikelySource(&w.View)).Member
	}
	if work == restore.Try && w.HasReleasedOldVolumes {
		sender.OldVolumesOf = ""
	}
	return sender
}

// run takes steps until the task ends or waits.
func (w *world) run(t *testing.T) (steps []string, last decision.Decision) {
	t.Helper()
	for range 100 {
		d := Next(&w.View)
		if d.Kind != decision.KindAct {
			return steps, d
		}
		steps = append(steps, d.Step.String())
		w.take(d.Step)
	}
	t.Fatalf("it does not end: %v", steps)
	return nil, decision.Decision{}
}

func want(t *testing.T, steps []string, d decision.Decision, kind decision.Kind, reason, words string, wanted ...string) {
	t.Helper()
	if d.Kind != kind || d.Reason != reason || !strings.Contains(d.Message, words) {
		t.Errorf("it ends with %s, %s: %s", d.Kind, d.Reason, d.Message)
	}
	if !slices.Equal(steps, wanted) {
		t.Errorf("steps %q, want %q", steps, wanted)
	}
}

var restored = []string{
	"StopMembers", "SurveyData", "RecordSurvey", "RemoveWorkers", "RebuildSource main-2", "RebuildTargets", "RecordVolumes", "RemoveWorkers",
	"PlaceVolumes", "StartMembers", "CompareHashes", "ProbeWrites", "CleanUp",
}

func TestRestoreNewest(t *testing.T) {
	w := newWorld(bad("main-0", v1alpha1.RestoreDataLost), bad("main-1", v1alpha1.RestoreDataCorrupt), sound("main-2", 7, 100))
	w.Published, w.Request.AllowDataLoss = 250, new(true)
	steps, d := w.run(t)
	want(t, steps, d, decision.KindWait, v1alpha1.TaskReasonFinishNotConfirmed, "the data of main-2 is the newest that is left: revision 200; the cluster comes back with 3 voters; the loss is at least 50 writes; the cluster is known to have reached revision 250; some data is missing, damaged or unreadable (main-0: lost, it is lost; main-1: corrupt, it is corrupt)",
		"SurveyData", "RecordSurvey", "RemoveWorkers", "CheckRebuild main-2")
	w.Confirmed = true
	steps, d = w.run(t)
	want(t, steps, d, decision.KindDone, v1alpha1.TaskReasonSucceeded, "the cluster is restored; the loss is at least 50 writes", restored...)
}

func TestRestoreDruid(t *testing.T) {
	w := newWorld(bad("main-0", v1alpha1.RestoreDataLost), bad("main-1", v1alpha1.RestoreDataCorrupt), sound("main-2", 7, 100))
	w.Druid, w.Confirmed = true, true
	steps, d := w.run(t)
	want(t, steps, d, decision.KindDone, v1alpha1.TaskReasonSucceeded, "", slices.Concat([]string{"SurveyData", "RecordSurvey", "RemoveWorkers", "CheckRebuild main-2", "SuspendDruid"}, restored, []string{"ReleaseDruid"})...)
}

func TestRestoreRefused(t *testing.T) {
	lost := func() *world {
		return newWorld(bad("main-0", v1alpha1.RestoreDataLost), bad("main-1", v1alpha1.RestoreDataLost), sound("main-2", 7, 100))
	}
	for _, c := range []struct {
		name          string
		world         *world
		change        func(w *world)
		kind          decision.Kind
		reason, words string
		steps         []string
	}{
		{name: "a quorum holds", world: lost(), change: func(w *world) { w.Live["main-2"] = restore.Live{Answers: true, Serves: true} },
			kind: decision.KindRefuse, reason: v1alpha1.TaskReasonQuorumHolds, words: "main-2 serves"},
		{name: "the only member serves, and cannot be replaced", world: newWorld(sound("main-0", 7, 90)),
			change: func(w *world) { w.Live["main-0"] = restore.Live{Answers: true, Serves: true} },
			kind:   decision.KindRefuse, reason: v1alpha1.TaskReasonQuorumHolds, words: "is the only member. To return to earlier data"},
		{name: "a quorum holds, and the snapshot is not checked", world: lost(), change: func(w *world) {
			w.Live["main-2"], w.Request.Source = restore.Live{Answers: true, Serves: true}, v1alpha1.RestoreFromFile
		}, kind: decision.KindRefuse, reason: v1alpha1.TaskReasonQuorumHolds, words: "--from SNAPSHOT --allow-downtime --allow-data-loss'"},
		{name: "a quorum holds, and the archive cannot be restored", world: lost(), change: func(w *world) {
			w.Live["main-2"], w.Request.Source, w.Archive = restore.Live{Answers: true, Serves: true}, v1alpha1.RestoreFromArchive, "there is no volume pv-1"
		}, kind: decision.KindRefuse, reason: v1alpha1.TaskReasonQuorumHolds, words: "Do not stop the members, because there is no volume pv-1",
			steps: []string{"SurveyData", "RecordSurvey", "CleanUp"}},
		{name: "a member could not be asked", world: lost(), change: func(w *world) { w.Live["main-2"] = restore.Live{NotAsked: true, Why: "no right"} },
			kind: decision.KindWait, reason: v1alpha1.TaskReasonNotObserved, words: "no right"},
		{name: "a member may run on a lost node", world: lost(), change: func(w *world) { w.Members[1].Pod.Lost = true },
			kind: decision.KindRefuse, reason: v1alpha1.TaskReasonNotFenced, words: "--fenced main-1"},
		{name: "nothing is left", world: newWorld(bad("main-0", v1alpha1.RestoreDataLost)),
			kind: decision.KindRefuse, reason: v1alpha1.TaskReasonNoSource, words: "--from file=PATH", steps: []string{"SurveyData", "RecordSurvey", "RemoveWorkers", "CleanUp"}},
		{name: "a quorum is possible", world: newWorld(sound("main-0", 7, 90), bad("main-1", v1alpha1.RestoreDataLost), sound("main-2", 7, 100)),
			kind: decision.KindRefuse, reason: v1alpha1.TaskReasonQuorumPossible, words: "the data of main-0, main-2 is intact", steps: []string{"SurveyData", "RecordSurvey", "RemoveWorkers", "CleanUp"}},
		{name: "the source's PVC is being deleted", world: lost(), change: func(w *world) { w.Members[2].Claims[0].Terminating = true },
			kind: decision.KindRefuse, reason: v1alpha1.TaskReasonClaimTerminating, words: "kubectl patch pv old-main-2 ",
			steps: []string{"SurveyData", "RecordSurvey", "RemoveWorkers", "CleanUp"}},
		{name: "a manual stop would delete volumes", world: lost(), change: func(w *world) {
			w.Live["main-2"], w.Request.Source = restore.Live{Answers: true, Serves: true}, v1alpha1.RestoreFromFile
			w.Members[1].Claims[0].Terminating, w.Members[2].Claims[0].Terminating = true, true
		}, kind: decision.KindRefuse, reason: v1alpha1.TaskReasonQuorumHolds, words: "kubectl patch pv old-main-1 old-main-2 "},
		{name: "a serving member's PVC is being deleted", world: lost(), change: func(w *world) {
			w.Live["main-2"], w.Members[2].Claims[0].Terminating = restore.Live{Answers: true, Serves: true}, true
		}, kind: decision.KindRefuse, reason: v1alpha1.TaskReasonQuorumHolds, words: "Do not delete any pod. First retain"},
		{name: "the claims would go", world: lost(), change: func(w *world) { w.Set.DeletesClaims = true },
			kind: decision.KindRefuse, reason: v1alpha1.TaskReasonClaimsDeleted, words: "Retain"},
		{name: "there is no backup", world: lost(), change: func(w *world) { w.Request.Source = v1alpha1.RestoreFromBackup },
			kind: decision.KindRefuse, reason: v1alpha1.TaskReasonNoStore, words: "no container of the StatefulSet"},
		{name: "another member's data is requested", world: lost(), change: func(w *world) { w.Request.Member = "main-0" },
			kind: decision.KindRefuse, reason: v1alpha1.TaskReasonNoSource, words: "main-0: lost", steps: []string{"SurveyData", "RecordSurvey", "RemoveWorkers", "CleanUp"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			c.world.Confirmed = true
			if c.change != nil {
				c.change(c.world)
			}
			steps, d := c.world.run(t)
			want(t, steps, d, c.kind, c.reason, c.words, c.steps...)
			if c.world.StoppedReplicas != 0 {
				t.Error("the members were stopped")
			}
		})
	}
}

// TestRestoreStarted: enough members have sound data, and somebody has scaled the set to zero.
func TestRestoreStarted(t *testing.T) {
	w := oneHistory(sound("main-0", 7, 90), sound("main-1", 7, 100), sound("main-2", 7, 100))
	w.Set.Replicas = 0
	for i := range w.Members {
		w.Members[i].Pod = restore.Pod{}
	}
	steps, d := w.run(t)
	want(t, steps, d, decision.KindWait, v1alpha1.TaskReasonFinishNotConfirmed, "start the members as they are", "SurveyData", "RecordSurvey", "RemoveWorkers")
	w.Confirmed, w.Desired = true, v1alpha1.DesiredPaused
	steps, d = w.run(t)
	want(t, steps, d, decision.KindWait, v1alpha1.TaskReasonPaused, "paused")
	w.Desired = v1alpha1.DesiredRun
	steps, d = w.run(t)
	want(t, steps, d, decision.KindDone, v1alpha1.TaskReasonSucceeded, "nothing is lost", "StartMembers", "CompareMembers", "CleanUp")
}

// TestSnapshotOverSoundData: the members have lost their volumes and bootstrapped an empty cluster, whose data is sound.
func TestSnapshotOverSoundData(t *testing.T) {
	for _, accepted := range []bool{false, true} {
		w := newWorld(sound("main-0", 2, 1), sound("main-1", 2, 1), sound("main-2", 2, 1))
		w.Set.Replicas, w.Confirmed, w.Request.Source, w.Request.AllowDataLoss = 0, true, v1alpha1.RestoreFromFile, &accepted
		for i := range w.Members {
			w.Members[i].Pod = restore.Pod{}
		}
		steps, d := w.run(t)
		if slices.Contains(steps, "StopMembers") != accepted || (d.Reason == v1alpha1.TaskReasonNewerData) == accepted {
			t.Errorf("the loss is accepted: %t; the steps are %q, and the end is %+v", accepted, steps, d)
		}
	}
}

// TestRestoreAborted aborts after each step. Before the volumes are recorded the members get their old data back, after that the task goes on.
func TestRestoreAborted(t *testing.T) {
	for after := range restored {
		w := newWorld(bad("main-0", v1alpha1.RestoreDataLost), bad("main-1", v1alpha1.RestoreDataLost), sound("main-2", 7, 100))
		w.Confirmed = true
		for d := Next(&w.View); d.Kind == decision.KindAct && after >= 0; d = Next(&w.View) {
			w.take(d.Step)
			if w.StoppedReplicas != 0 {
				after--
			}
		}
		recorded := w.VolumesRecorded
		w.Desired = v1alpha1.DesiredAborted
		_, d := w.run(t)
		if wanted := map[bool]string{true: v1alpha1.TaskReasonSucceeded, false: v1alpha1.TaskReasonAborted}[recorded]; d.Kind != decision.KindDone || d.Reason != wanted {
			t.Errorf("recorded %t: %s, %s: %s", recorded, d.Kind, d.Reason, d.Message)
		}
		// Without the restored data, the two empty members must stay stopped.
		if w.Set.Gated || w.Set.Replicas != map[bool]int{true: 3}[recorded] || w.Left {
			t.Errorf("recorded %t: %+v, left %t", recorded, w.Set, w.Left)
		}
		for _, m := range w.Members {
			if recorded != (m.Claims[0].Volume == "new-"+m.Name) {
				t.Errorf("recorded %t: %s has volume %s", recorded, m.Name, m.Claims[0].Volume)
			}
		}
	}
}

// TestRestoreFails: a pod can't make the new data. The members are started again.
func TestRestoreFails(t *testing.T) {
	w := newWorld(bad("main-0", v1alpha1.RestoreDataLost), bad("main-1", v1alpha1.RestoreDataLost), sound("main-2", 7, 100))
	w.Confirmed = true
	for d := Next(&w.View); d.Kind == decision.KindAct; d = Next(&w.View) {
		w.take(d.Step)
		if d.Step.Name == restore.RebuildSource {
			w.Members[2].Maker.Failures, w.Members[2].Maker.Message = 5, "no room"
		}
	}
	if _, d := w.run(t); d.Kind != decision.KindRefuse || d.Reason != v1alpha1.TaskReasonStepFailed || !strings.Contains(d.Message, "no room") || w.Set.Gated || w.Left {
		t.Errorf("%s: %s, %+v", d.Kind, d.Message, w.Set)
	}
}

// TestRestoreScaled: somebody scales the StatefulSet up while the members are stopped. Those pods can't start, and are replaced in the end.
func TestRestoreScaled(t *testing.T) {
	w := newWorld(bad("main-0", v1alpha1.RestoreDataLost), bad("main-1", v1alpha1.RestoreDataLost), sound("main-2", 7, 100))
	w.Confirmed = true
	var forgotten []string
	for d := Next(&w.View); d.Kind == decision.KindAct; d = Next(&w.View) {
		w.take(d.Step)
		if d.Step.Name == restore.StopMembers {
			w.Members[1].Pod = restore.Pod{Exists: true, UID: "gated", Gated: true}
		}
		if d.Step.Name == restore.ForgetPod {
			forgotten = append(forgotten, d.Step.Member+" "+d.Step.UID)
		}
	}
	if _, d := w.run(t); d.Kind != decision.KindDone || !slices.Equal(forgotten, []string{"main-1 gated"}) {
		t.Errorf("%s: %s; forgotten %v", d.Kind, d.Message, forgotten)
	}
}

// TestRestoreReverted: the only data turns out to be corrupt when its member is stopped. The members are started again, once.
func TestRestoreReverted(t *testing.T) {
	w := newWorld(bad("main-0", v1alpha1.RestoreDataLost), bad("main-1", v1alpha1.RestoreDataLost), sound("main-2", 7, 100))
	w.Confirmed = true
	var steps []string
	for d := Next(&w.View); d.Kind == decision.KindAct; d = Next(&w.View) {
		steps = append(steps, d.Step.String())
		w.take(d.Step)
		if d.Step.Name == restore.StopMembers {
			w.on["main-2"] = bad("main-2", v1alpha1.RestoreDataCorrupt)
		}
	}
	_, d := w.run(t)
	want(t, steps, d, decision.KindRefuse, v1alpha1.TaskReasonNoSource, "main-2: corrupt",
		"SurveyData", "RecordSurvey", "RemoveWorkers", "CheckRebuild main-2", "StopMembers", "SurveyData", "RecordSurvey", "RemoveWorkers", "StartMembers", "CleanUp")
}

func TestPeers(t *testing.T) {
	d := sound("main-2", 7, 100)
	d.Voters = d.Voters[1:] // main-0 was removed
	w := newWorld(bad("main-0", v1alpha1.RestoreDataLost), bad("main-1", v1alpha1.RestoreDataLost), d)
	all, ok := newcluster.Peers(&w.View, &d)
	if !ok || len(all) != 3 || all[0].PeerURLs[0] != "https://main-0.peer:2380" || all[1].PeerURLs[0] != "https://main-1.peer:2380" {
		t.Errorf("%t, %+v", ok, all)
	}
	d.Voters = []v1alpha1.RestoreVoter{{Name: "rebuild", PeerURLs: []string{"https://main-1.peer:2380"}}}
	if all, ok := newcluster.Peers(&w.View, &d); !ok || all[2].PeerURLs[0] != "https://main-2.peer:2380" {
		t.Errorf("by a membership with another name: %t, %+v", ok, all)
	}
	d.Voters = []v1alpha1.RestoreVoter{{Name: "main-2", PeerURLs: []string{"https://10.0.0.1:2380"}}}
	if all, ok := newcluster.Peers(&w.View, &d); ok {
		t.Errorf("URLs that do not follow from a name: %+v", all)
	}
}

// TestUnasked: no step that reads or changes the cluster is taken without the members' answers.
func TestUnasked(t *testing.T) {
	w := oneSurvivor()
	var steps []string
	for d := Next(&w.View); d.Kind == decision.KindAct; d = Next(&w.View) {
		if own := NextWithoutQuery(&w.View); own != nil {
			steps = append(steps, own.Step.String())
		}
		w.take(d.Step)
	}
	if !slices.Equal(steps, []string{"RemoveWorkers", "CheckRebuild main-2"}) {
		t.Errorf("%q", steps)
	}
	w = oneSurvivor()
	w.until(t, restore.StopMembers)
	w.Members[2].Pod = restore.Pod{Exists: true, Node: "node", Deleting: true}
	if d := NextWithoutQuery(&w.View); d == nil || d.Kind != decision.KindWait {
		t.Errorf("while a member stops: %+v", d)
	}
	w.SuspensionLost = true
	if d := NextWithoutQuery(&w.View); d == nil || d.Step.Name != step.SuspendDruid {
		t.Errorf("while a member stops, and the Etcd has lost its annotations: %+v", d)
	}
}
