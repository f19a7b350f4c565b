package decide

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/choice"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func TestDamaged(t *testing.T) {
	corrupt := func(member string, index int64, recovery v1alpha1.RestoreRecovery) v1alpha1.RestoreData {
		d := sound(member, 7, index)
		d.State, d.Recovery, d.WrittenAt = v1alpha1.RestoreDataCorrupt, recovery, &metav1.Time{Time: time.Unix(1000, 0)}
		return d
	}
	lost := bad("main-0", v1alpha1.RestoreDataLost)
	whole, partial, onlyLog := v1alpha1.RecoveryWhole, v1alpha1.RecoveryPartial, v1alpha1.RecoveryWithSnapshot
	holes := corrupt("main-2", 100, partial)
	holes.Inconsistent = new(true)
	allow := func(w *world) { w.Request.AllowDataLoss = new(true) }
	lagging := func(w *world) { w.on["main-0"] = ofOrigin(sound("main-0", 7, 100), "first") }
	file := func(w *world) { w.Request.Source = v1alpha1.RestoreFromFile }
	withWAL := func(w *world) {
		made := restore.Made{Source: true, LogEnd: 100, From: restore.Original{Revision: 200}}
		file(w)
		w.failing = map[step.Name]restore.Worker{restore.RebuildSource: {Exists: true, Ready: true, Address: "10.0.0.1", Made: made}}
	}
	backup := func(revision, taken int64) func(*world) {
		return func(w *world) {
			w.Store, w.Request.CompareBackup = true, new(true)
			w.inStore = v1alpha1.RestoreBackup{State: v1alpha1.RestoreDataSound, Revision: revision, TakenAt: &metav1.Time{Time: time.Unix(taken, 0)}, Checkpoints: "2:a"}
			w.FullSnapshotAt = time.Unix(taken, 0)
		}
	}
	for name, c := range map[string]struct {
		one, two v1alpha1.RestoreData
		change   func(*world)
		// source is the member whose pod makes the data. Empty: it is refused with these words.
		source, words string
	}{
		"the newest":                   {one: corrupt("main-1", 99, whole), two: corrupt("main-2", 100, whole), source: "main-2"},
		"of equal ones the whole":      {one: corrupt("main-1", 100, partial), two: corrupt("main-2", 100, whole), source: "main-2"},
		"a part":                       {one: corrupt("main-1", 99, whole), two: corrupt("main-2", 100, partial), words: "--allow-data-loss"},
		"a part, accepted":             {one: corrupt("main-1", 99, whole), two: corrupt("main-2", 100, partial), change: allow, source: "main-2"},
		"holes last":                   {one: corrupt("main-1", 99, whole), two: holes, change: allow, source: "main-1"},
		"only holes":                   {one: corrupt("main-1", 99, onlyLog), two: holes, words: "may be missing or old"},
		"a backup before holes":        {one: corrupt("main-1", 99, onlyLog), two: holes, change: func(w *world) { backup(150, 900)(w); allow(w) }, source: "main-0"},
		"sound data first":             {one: corrupt("main-1", 100, whole), two: sound("main-2", 7, 100), source: "main-2"},
		"newer than sound data":        {one: corrupt("main-1", 101, whole), two: sound("main-2", 7, 100), words: "--from member=main-1"},
		"of newer ones the whole":      {one: corrupt("main-1", 101, partial), two: corrupt("main-2", 101, whole), change: lagging, words: "--from member=main-2'"},
		"named":                        {one: corrupt("main-1", 101, whole), two: sound("main-2", 7, 100), change: func(w *world) { w.Request.Member = "main-1" }, source: "main-1"},
		"named, and older":             {one: corrupt("main-1", 99, whole), two: sound("main-2", 7, 100), change: func(w *world) { w.Request.Member = "main-1" }, words: "member=main-2"},
		"only logs":                    {one: corrupt("main-1", 99, onlyLog), two: corrupt("main-2", 100, onlyLog), words: "restore a snapshot"},
		"a snapshot and a log":         {one: corrupt("main-1", 99, onlyLog), two: corrupt("main-2", 100, onlyLog), change: withWAL, source: "main-2"},
		"a snapshot as it is":          {one: corrupt("main-1", 99, onlyLog), two: corrupt("main-2", 100, onlyLog), change: func(w *world) { file(w); allow(w) }, source: "main-0"},
		"an older backup":              {one: corrupt("main-1", 99, whole), two: corrupt("main-2", 100, whole), change: backup(150, 900), source: "main-2"},
		"an equal backup":              {one: corrupt("main-1", 99, whole), two: corrupt("main-2", 100, whole), change: backup(200, 1100), source: "main-2"},
		"a backup as good as a part":   {one: corrupt("main-1", 99, whole), two: corrupt("main-2", 100, partial), change: backup(200, 900), source: "main-0"},
		"a part that the backup lacks": {one: corrupt("main-1", 99, whole), two: corrupt("main-2", 100, partial), change: backup(150, 900), words: "--allow-data-loss"},
	} {
		w := oneHistory(lost, c.one, c.two)
		if w.Confirmed = true; c.change != nil {
			c.change(w)
		}
		steps, d := w.run(t)
		if c.source == "" && (d.Kind != decision.KindRefuse || !strings.Contains(d.Message, c.words) || slices.Contains(steps, "StopMembers")) {
			t.Errorf("%s: want a refusal with %q: %v, %q", name, c.words, d, steps)
		}
		if c.source != "" && (!slices.Contains(steps, "RebuildSource "+c.source) || !slices.Contains(steps, "StartMembers") || d.Kind == decision.KindRefuse) {
			t.Errorf("%s: want the data to be made for %s: %v, %q", name, c.source, d, steps)
		}
	}
}

// TestDamagedAheadOfRunningMember has a running member that lags, and two damaged members with equal logs. Only the second shows its revision.
func TestDamagedAheadOfRunningMember(t *testing.T) {
	const flag = " --allow-data-loss"
	for name, c := range map[string]struct {
		term, index, secondRevision int64
		entries                     string
		isRefused                   bool
		rows                        string
	}{
		"a later revision":       {2, 23, 11, "", true, "main --from member=main-1; main" + flag},
		"a later term":           {3, 23, 1, "", true, "main --from member=main-1; main" + flag},
		"only uncertain entries": {2, 23, 1, "", true, "main --from member=main-1; main" + flag},
		"a WAL that was read":    {2, 23, 1, "5:2:a", true, "main --from member=main-1; main" + flag},
		"no later entries":       {2, 17, 1, "", false, ""},
	} {
		damaged := func(member string, revision int64) v1alpha1.RestoreData {
			d := sound(member, c.term, c.index)
			d.State, d.Recovery, d.WrittenAt = v1alpha1.RestoreDataCorrupt, v1alpha1.RecoveryWhole, &metav1.Time{Time: time.Unix(1000, 0)}
			d.Revision, d.Unapplied = revision, 11-revision
			return d
		}
		running := sound("main-0", 2, 17)
		running.State, running.Revision, running.DataPath, running.WrittenAt = v1alpha1.RestoreDataInUse, 6, "", nil
		running.Entries = c.entries
		w := newWorld(running, damaged("main-1", 1), damaged("main-2", c.secondRevision))
		w.Data = []v1alpha1.RestoreData{running, damaged("main-1", 1), damaged("main-2", c.secondRevision)}
		chosen := choice.Choose(&w.View)
		if isRefused, rows := len(chosen.Unaccepted()) > 0, describeRows(chosen.ListIfAnyIsLeftOut()); isRefused != c.isRefused || rows != c.rows {
			t.Errorf("%s: got refused=%t with %q, want %t with %q", name, isRefused, rows, c.isRefused, c.rows)
		}
	}
}

// TestWALOfLaggingMemberIsReadBeforeTheStop checks that the survey reads a running member's volume only if damaged data may be newer.
func TestWALOfLaggingMemberIsReadBeforeTheStop(t *testing.T) {
	for name, c := range map[string]struct {
		damaged restore.Found
		want    string
	}{
		"later writes":            {restore.Found{Recovery: v1alpha1.RecoveryWhole, Index: 23, Revision: 1, Unapplied: 10}, "main-0"},
		"a later WAL":             {restore.Found{Recovery: v1alpha1.RecoveryWithSnapshot, Index: 23}, "main-0"},
		"only a later election":   {restore.Found{Recovery: v1alpha1.RecoveryWhole, Index: 18, Revision: 6}, "stopped=false"},
		"a WAL with the same end": {restore.Found{Recovery: v1alpha1.RecoveryWithSnapshot, Index: 17}, "stopped=false"},
	} {
		w := newWorld(sound("main-0", 2, 17), bad("main-1", v1alpha1.RestoreDataCorrupt))
		result, err := json.Marshal(c.damaged)
		if err != nil {
			t.Fatal(err)
		}
		w.Data, w.Live = nil, map[string]restore.Live{"main-0": {Answers: true, Revision: 6, AppliedIndex: 17}}
		w.Members[0].Declared.Certain, w.Members[1].Reader = true, restore.Worker{Exists: true, Done: true, Result: string(result)}
		if d := surveyData(&w.View, beforeStop); d == nil || d.Step.Argument != c.want {
			t.Errorf("%s: got %+v, want a step with the argument %q", name, d, c.want)
		}
	}
}

func TestRowsNameTheWritesOfTheSnapshot(t *testing.T) {
	for revision, want := range map[int64]string{3: "the snapshot file", 9: ""} {
		member := sound("main-0", 2, 12)
		member.Revision = revision
		w := newWorld(member)
		w.Data, w.Request.Source, w.Members[0].Maker.Made.From.Revision = []v1alpha1.RestoreData{member}, v1alpha1.RestoreFromFile, 6
		if rows := choice.Others(choice.Choose(&w.View).List()); len(rows) != 1 || rows[0].LeavesOut != want {
			t.Errorf("revision %d: got %+v, want one row that leaves out %q", revision, rows, want)
		}
	}
}

// TestListKeepsUnreadWAL checks that stopped data does not count as containing a running member, whose WAL may have entries beyond its commit index.
func TestListKeepsUnreadWAL(t *testing.T) {
	stopped, running := sound("main-0", 2, 20), sound("main-1", 2, 17)
	running.State, running.DataPath, running.WrittenAt = v1alpha1.RestoreDataInUse, "", nil
	w := newWorld(stopped, running)
	w.Data = []v1alpha1.RestoreData{stopped, running}
	if rows := describeRows(choice.Choose(&w.View).List()); !strings.Contains(rows, "member=main-1") {
		t.Errorf("got %q, want a row for main-1", rows)
	}
}
