package decide

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// TestMakersStay checks that the pods of the trial outlive the stop and the second survey, and are replaced only if they cannot build the data.
func TestMakersStay(t *testing.T) {
	const sender = "10.0.0.1"
	for name, c := range map[string]struct {
		member int
		change func(*restore.Worker)
		want   string
	}{
		"all is built":                {0, func(*restore.Worker) {}, "RecordVolumes"},
		"a request is needed":         {0, func(w *restore.Worker) { w.Done, w.Work = false, restore.Try }, "RebuildTargets"},
		"the sender is another one":   {0, func(w *restore.Worker) { w.Done, w.Sender = false, "192.0.2.9" }, "RebuildTargets"},
		"a large database":            {0, func(w *restore.Worker) { w.Done = false }, v1alpha1.TaskReasonRebuilding},
		"too little memory":           {0, func(w *restore.Worker) { w.Done, w.IsSmall, w.Failures = false, true, 1 }, "RemoveMakers"},
		"the replacement fails once":  {0, func(w *restore.Worker) { w.Done, w.Failures = false, 1 }, v1alpha1.TaskReasonRebuilding},
		"a pod of an earlier release": {0, func(w *restore.Worker) { w.Work = "" }, "RemoveMakers"},
		"the former sender":           {0, func(w *restore.Worker) { w.IsSender = true }, "RemoveMakers"},
		"another database":            {0, func(w *restore.Worker) { w.Made.Digest = "other" }, v1alpha1.TaskReasonDataDiffers},
		"the source is not mounted":   {2, func(w *restore.Worker) { w.OldVolumesOf = "" }, "RemoveMakers"},
		"another source is mounted":   {2, func(w *restore.Worker) { w.OldVolumesOf = "main-1" }, "RemoveMakers"},
		"the log cannot be read":      {2, func(w *restore.Worker) { w.IsMute = true }, "RequestReport"},
	} {
		w := oneSurvivor()
		w.Tried, w.Confirmed = false, false
		w.tryTransfer(restore.Worker{Exists: true, Ready: true})
		w.Confirmed = true
		for d := Next(&w.View); d.Step.Name != restore.RecordVolumes; d = Next(&w.View) {
			removesAll := d.Step.Name == restore.RemoveWorkers && d.Step.Argument != restore.OnlyReaders
			if d.Kind != decision.KindAct || d.Step.Name == restore.RemoveMakers || removesAll {
				t.Fatalf("got %s: %s, want a step that keeps the pods of the trial", d.Reason, d.Message)
			}
			w.take(d.Step)
		}
		w.Members[0].Maker.Sender = sender
		c.change(&w.Members[c.member].Maker)
		if d := decidePhase(&w.View); d.Reason != c.want {
			t.Errorf("%s: got %s: %s, want %s", name, d.Reason, d.Message, c.want)
		}
	}
}

// TestOldVolumesAreReleased checks that the sender keeps no member from its volumes, and that the restore then succeeds with other pods.
func TestOldVolumesAreReleased(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*world, *restore.Member)
		want   bool
	}{
		"the user reads":           {func(w *world, _ *restore.Member) { w.Now = w.Now.Add(time.Minute) }, false},
		"the member has no pod":    {func(_ *world, m *restore.Member) { m.Pod = restore.Pod{} }, false},
		"the user is away":         {func(w *world, _ *restore.Member) { w.Now = w.Now.Add(3 * time.Minute) }, true},
		"the member has moved":     {func(_ *world, m *restore.Member) { m.Pod.Node = "other" }, true},
		"the member finds no node": {func(_ *world, m *restore.Member) { m.Pod.Node = "" }, true},
		"another member has moved": {func(w *world, _ *restore.Member) {
			w.Members[0].Standby = restore.Worker{Exists: true, Node: "other", Created: w.Now}
		}, true},
		"a second mount is refused": {func(_ *world, m *restore.Member) { m.Maker.IsMountRefused = true }, true},
	} {
		w := oneSurvivor()
		w.Confirmed = false
		w.run(t)
		source := &w.Members[2]
		source.Maker.Node = source.Pod.Node
		c.change(w, source)
		if steps, _ := w.run(t); slices.Equal(steps, []string{"ReleaseOldVolumes", "CheckRebuild main-2"}) != c.want {
			t.Errorf("%s: got the steps %q", name, steps)
		}
		w.Confirmed = true
		if steps, d := w.run(t); d.Kind != decision.KindDone || slices.Contains(steps, "RemoveMakers") != c.want {
			t.Errorf("%s: got the steps %q, and then %q", name, steps, d.Message)
		}
	}
}

func TestSenderYieldsToReader(t *testing.T) {
	w := oneSurvivor()
	w.until(t, restore.StopMembers)
	w.Members[2].Reader = restore.Worker{Exists: true, Created: w.Now, IsMountRefused: true}
	if d := Next(&w.View); d.Step.Name != restore.RemoveMakers || d.Step.Argument != "main-2" {
		t.Errorf("got %s: %s, want the deletion of the sender", d.Reason, d.Message)
	}
}

func TestDraftsDisturbNothing(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*world)
		want   bool
	}{
		"a survivor without a quorum": {func(*world) {}, true},
		"a plan":                      {func(w *world) { w.IsPlan = true }, false},
		"a side of a split serves":    {func(w *world) { w.Data[0].Served = new(true) }, false},
		"a lost node":                 {func(w *world) { w.Members[2].Pod.Lost = true }, false},
		"no second mount":             {func(w *world) { w.Members[2].Claims[0].IsExclusive = true }, false},
		"a terminating PVC":           {func(w *world) { w.Members[2].Unreadable = "a PVC is being deleted" }, false},
		"after a release":             {func(w *world) { w.HasReleasedOldVolumes = true }, false},
	} {
		w := oneSurvivor()
		w.until(t, restore.RecordSurvey)
		w.Data[2].Node = w.Members[2].Pod.Node
		if c.change(w); MayMountOldVolumes(&w.View) != c.want {
			t.Errorf("%s: the sender copies a draft: %t", name, !c.want)
		}
	}
}

// TestQuestionDuringTrials has a new volume that is not attached yet.
func TestQuestionDuringTrials(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*world)
		want   string
	}{
		"a member's data":    {func(*world) {}, v1alpha1.TaskReasonFinishNotConfirmed},
		"after the question": {func(w *world) { w.Confirmed = true }, v1alpha1.TaskReasonProvingStorage},
		"a plan":             {func(w *world) { w.IsPlan = true }, v1alpha1.TaskReasonProvingStorage},
		"an unread snapshot": {func(w *world) { w.Request.Source = v1alpha1.RestoreFromClaim }, v1alpha1.TaskReasonRebuilding},
	} {
		w := oneSurvivor()
		w.Confirmed, w.Request.AllowDataLoss = false, new(true)
		w.failing = map[step.Name]restore.Worker{restore.CheckRebuild: {Exists: true}, restore.RebuildSource: {Exists: true}}
		c.change(w)
		if _, d := w.run(t); d.Reason != c.want || w.HasStoppedMembers() {
			t.Errorf("%s: got %s: %s, want %s", name, d.Reason, d.Message, c.want)
		}
	}
}

// TestMakersStartDuringSurvey has two Readers that still work, while main-2 responds without a quorum.
func TestMakersStartDuringSurvey(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*world)
		want   bool
	}{
		"one survivor":              {func(*world) {}, true},
		"a plan":                    {func(w *world) { w.IsPlan = true }, false},
		"a quorum responds":         {func(w *world) { w.Live["main-1"] = restore.Live{Answers: true} }, false},
		"a backup may be newer":     {func(w *world) { w.Store, w.Members[2].Reader = true, w.Members[0].Reader }, false},
		"a quota is too small":      {func(w *world) { w.ExceededLimits = "too small" }, false},
		"a StorageClass is missing": {func(w *world) { w.Members[0].Claims[0].New.ClassMissing = true }, false},
		"volumes are made by hand":  {func(w *world) { w.Members[0].Claims[0].New.Class.Provisioner = "kubernetes.io/no-provisioner" }, false},
		"a volume has no node yet":  {func(w *world) { w.Members[0].Pod = restore.Pod{} }, false},
	} {
		w := oneSurvivor()
		w.Begun, w.Tried, w.Live["main-2"] = true, false, restore.Live{Answers: true}
		w.Members[0].Reader, w.Members[1].Reader = restore.Worker{Exists: true, Created: w.Now}, restore.Worker{Exists: true, Created: w.Now}
		for _, m := range w.Members {
			m.Claims[0].New.Class.Provisioner = "csi.example.org"
		}
		c.change(w)
		var want []string
		if c.want {
			want = []string{"CheckRebuild main-2", "TryTransfer"}
		}
		if steps, d := w.tryTransfer(restore.Worker{Exists: true, Ready: true}); !slices.Equal(steps, want) || d.Reason != v1alpha1.TaskReasonSurveying {
			t.Errorf("%s: got the steps %q, and then %q", name, steps, d.Message)
		}
		if !c.want {
			continue
		}
		// The survey finds newer data on another member.
		w.on["main-1"] = ofOrigin(sound("main-1", 7, 101), "first")
		w.on["main-2"] = bad("main-2", v1alpha1.RestoreDataCorrupt)
		w.Members[0].Reader.Done, w.Members[1].Reader.Done = true, true
		if steps, d := w.tryTransfer(restore.Worker{Exists: true, Ready: true}); d.Kind != decision.KindDone || !slices.Contains(steps, "RebuildSource main-1") {
			t.Errorf("after a wrong guess: got the steps %q, and then %q", steps, d.Message)
		}
	}
}

// While the members serve, only a minority of the new volumes is written at a time.
func TestReturnPacesItsBuild(t *testing.T) {
	const address = "10.0.0.1"
	idle := restore.Worker{Exists: true, Work: restore.Try, Sender: address}
	copying := restore.Worker{Exists: true, Work: restore.Build, Sender: address}
	done := restore.Worker{Exists: true, Work: restore.Build, Done: true}
	for name, c := range map[string]struct {
		serves, isBuilt bool
		targets         []restore.Worker
		want            string
	}{
		"the sender builds alone":      {true, false, []restore.Worker{idle, idle}, "Rebuilding"},
		"one of three copies":          {true, true, []restore.Worker{idle, idle}, "RebuildTargets main-1"},
		"the second waits":             {true, true, []restore.Worker{copying, idle}, "Rebuilding"},
		"the second follows":           {true, true, []restore.Worker{done, idle}, "RebuildTargets main-2"},
		"a lost pod waits too":         {true, true, []restore.Worker{copying, {}}, "Rebuilding"},
		"two of five copy":             {true, true, []restore.Worker{copying, idle, idle, idle}, "RebuildTargets main-2"},
		"the third of five waits":      {true, true, []restore.Worker{copying, copying, idle, idle}, "Rebuilding"},
		"the only other member":        {true, true, []restore.Worker{idle}, "RebuildTargets main-1"},
		"without clients, all copy":    {false, false, []restore.Worker{idle, idle}, "RebuildTargets"},
		"all data is complete at last": {true, true, []restore.Worker{done, done}, ""},
	} {
		data := []v1alpha1.RestoreData{sound("main-0", 7, 100)}
		for i := range c.targets {
			data = append(data, sound(fmt.Sprint("main-", i+1), 7, 100))
		}
		w := oneHistory(data...)
		w.Request.Source, w.AllowDowntime, w.Data = v1alpha1.RestoreFromFile, true, data
		w.Live["main-0"] = restore.Live{Serves: c.serves}
		w.Members[0].Maker = restore.Worker{Exists: true, Running: true, IsSender: true, Work: restore.Build, Address: address}
		w.Members[0].Maker.Made.Source = c.isBuilt
		for i, target := range c.targets {
			w.Members[i+1].Maker = target
		}
		got := ""
		if d := buildData(&w.View); d != nil {
			got = strings.TrimSpace(d.Reason + " " + d.Step.Member)
		}
		if got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
