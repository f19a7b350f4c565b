package decide

import (
	"cmp"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func withStore(w *world, revision int64) *world {
	w.Store, w.Request.CompareBackup = true, new(true)
	w.inStore = v1alpha1.RestoreBackup{State: v1alpha1.RestoreDataSound, Revision: revision, Keys: 7, TakenAt: &metav1.Time{Time: time.Unix(1e9, 0)}, Checkpoints: "2:a"}
	for name, d := range w.on {
		if d.State == v1alpha1.RestoreDataSound {
			d.WrittenAt = restore.OptionalTime(w.Now)
			w.on[name] = d
		}
	}
	w.AnnouncedAt, w.FullSnapshotAt = time.Unix(1e9, 0), time.Unix(1e9, 0)
	return w
}

var (
	surveyed = []string{"SurveyData", "RecordSurvey", "RemoveWorkers"}
	checked  = []string{"CheckRebuild main-2"}
	readBack = []string{"ReadBackup", "RecordBackup", "RemoveWorkers"}
	// elsewhere are the steps when no member's data is restored.
	elsewhere = []string{
		"StopMembers", "RebuildTargets", "SurveyData", "RecordSurvey", "RemoveWorkers",
		"RecordVolumes", "RemoveWorkers", "PlaceVolumes", "StartMembers", "CompareHashes", "ProbeWrites", "CleanUp",
	}
)

// TestChoice: the newer one of the members' data and the backup is restored, and what that lacks is said. The survivor has revision 200.
func TestChoice(t *testing.T) {
	survivor := func() *world {
		return oneHistory(bad("main-0", v1alpha1.RestoreDataLost), bad("main-1", v1alpha1.RestoreDataLost), sound("main-2", 7, 100))
	}
	none := func() *world { return oneHistory(bad("main-0", v1alpha1.RestoreDataLost)) }
	for _, c := range []struct {
		name   string
		world  *world
		change func(w *world)
		words  string
		steps  [][]string
		backup bool
	}{
		{"the backup is older by its Lease, so that nobody waits for it", withStore(survivor(), 150), func(w *world) { w.Announced = 150 },
			"the data of main-2 is the newest that is left: revision 200, last written 2001-09-09 01:46:40 UTC; the backup has revision 150", [][]string{surveyed, checked}, false},
		{"the backup is older, and its Lease is unreadable", withStore(survivor(), 150), nil,
			"the data of main-2 is the newest that is left: revision 200, last written 2001-09-09 01:46:40 UTC; the backup has revision 150", [][]string{surveyed, readBack, checked}, false},
		{"the backup is newer", withStore(survivor(), 260), func(w *world) { w.Announced, w.Published, w.Request.AllowDataLoss = 260, 270, new(true) },
			"the backup can be restored: revision 260, 7 keys, with all writes until 2001-09-09 01:46:40 UTC; the cluster comes back with 3 voters; the loss is at least 10 writes; the cluster is known to have reached revision 270", [][]string{surveyed, readBack, {"RebuildSource main-0"}}, true},
		{"the log may have more than the backup", withStore(survivor(), 205), func(w *world) {
			w.Announced = 205
			d := w.on["main-2"]
			d.Unapplied = 10
			w.on["main-2"] = d
		}, "the data of main-2 is the newest", [][]string{surveyed, checked}, false},
		{"the newer backup can't be read", withStore(survivor(), 0), func(w *world) {
			w.Announced, w.Published, w.Request.AllowDataLoss = 260, 260, new(true)
			w.inStore = v1alpha1.RestoreBackup{State: v1alpha1.RestoreDataUnknown, Message: "no credentials"}
		}, "at least 60 writes; the backup was not read (no credentials)", [][]string{surveyed, readBack, checked}, false},
		{"the backup is requested", withStore(survivor(), 150), func(w *world) {
			w.Announced, w.Request.Source, w.Request.CompareBackup, w.Request.AllowDataLoss = 150, v1alpha1.RestoreFromBackup, nil, new(true)
		}, "at least 50 writes; main-2 has data of revision 200", [][]string{surveyed, readBack, {"RebuildSource main-0"}}, true},
		{"nothing else is left", withStore(none(), 150), nil, "; whether later writes are lost is unknown", [][]string{surveyed, readBack, {"RebuildSource main-0"}}, true},
	} {
		t.Run(c.name, func(t *testing.T) {
			if c.change != nil {
				c.change(c.world)
			}
			steps, d := c.world.run(t)
			want(t, steps, d, decision.KindWait, v1alpha1.TaskReasonFinishNotConfirmed, c.words, slices.Concat(c.steps...)...)
			if datasource.IsBackup(&c.world.View) != c.backup {
				t.Errorf("the backup is restored: %t", !c.backup)
			}
		})
	}
}

// TestRestoreBackup carries it out. What was chosen stays when the members are stopped.
func TestRestoreBackup(t *testing.T) {
	w := withStore(oneHistory(bad("main-0", v1alpha1.RestoreDataLost), bad("main-1", v1alpha1.RestoreDataLost), sound("main-2", 7, 100)), 260)
	w.Confirmed = true
	steps, d := w.run(t)
	want(t, steps, d, decision.KindDone, v1alpha1.TaskReasonSucceeded, "the cluster is restored", slices.Concat(surveyed, readBack, []string{"RebuildSource main-0"}, elsewhere)...)
}

// TestBadBackup: nothing is stopped for a backup that can't be restored.
func TestBadBackup(t *testing.T) {
	w := withStore(oneHistory(bad("main-0", v1alpha1.RestoreDataLost), bad("main-1", v1alpha1.RestoreDataLost), sound("main-2", 7, 100)), 0)
	w.Request.Source, w.Request.CompareBackup, w.Confirmed = v1alpha1.RestoreFromBackup, nil, true
	w.inStore = v1alpha1.RestoreBackup{State: v1alpha1.RestoreDataUnknown, Message: "expected 12 but applied 9"}
	steps, d := w.run(t)
	want(t, steps, d, decision.KindRefuse, v1alpha1.TaskReasonBackupUnusable, "the backup can't be restored: expected 12 but applied 9", slices.Concat(surveyed, readBack, []string{"CleanUp"})...)
	if w.StoppedReplicas != 0 {
		t.Error("the members were stopped")
	}
}

// TestVerifyBackup reads the backup of a cluster that serves.
func TestVerifyBackup(t *testing.T) {
	healthy := func() *world {
		w := withStore(oneHistory(sound("main-0", 7, 100)), 150)
		w.Request = v1alpha1.Restore{Source: v1alpha1.RestoreFromBackup, VerifyOnly: new(true)}
		w.Live["main-0"] = restore.Live{Answers: true, Serves: true}
		w.Set.DeletesClaims = true
		return w
	}
	for _, c := range []struct {
		name          string
		change        func(w *world)
		kind          decision.Kind
		reason, words string
	}{
		{"it is complete", func(*world) {}, decision.KindDone, v1alpha1.TaskReasonSucceeded, "the backup can be restored: revision 150, 7 keys"},
		{"snapshots are missing", func(w *world) { w.inStore.Message = "later ones are missing" }, decision.KindRefuse, v1alpha1.TaskReasonBackupUnusable, "up to revision 150, but later ones are missing"},
		{"it is truncated", func(w *world) {
			w.inStore = v1alpha1.RestoreBackup{State: v1alpha1.RestoreDataUnknown, Message: "expected sha256 1, got 2"}
		}, decision.KindRefuse, v1alpha1.TaskReasonBackupUnusable, "the backup can't be restored: expected sha256 1, got 2"},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := healthy()
			c.change(w)
			steps, d := w.run(t)
			want(t, steps, d, c.kind, c.reason, c.words, slices.Concat(readBack, []string{"CleanUp"})...)
		})
	}
	t.Run("there is no store", func(t *testing.T) {
		w := healthy()
		w.Store = false
		steps, d := w.run(t)
		want(t, steps, d, decision.KindRefuse, v1alpha1.TaskReasonNoStore, "no container")
	})
	t.Run("it takes too long", func(t *testing.T) {
		w := healthy()
		w.BackupReader = restore.Worker{Exists: true, Created: w.Now.Add(-time.Minute), Message: "pod can't be scheduled"}
		if d := Next(&w.View); d.Kind != decision.KindWait || d.Message != "restoring the latest backup to a temporary volume: pod can't be scheduled" {
			t.Errorf("%s: %s", d.Kind, d.Message)
		}
		w.Now = w.Now.Add(backupReadTimeout)
		if d := Next(&w.View); d.Step.Name != restore.RecordBackup {
			t.Errorf("%s: %s", d.Kind, d.Message)
		}
	})
}

// TestFirstBackup: the task waits for a backup of the restored cluster, with druid released, and says so if there is none.
func TestFirstBackup(t *testing.T) {
	w := withStore(oneSurvivor(), 150)
	w.Druid, w.LastStep = true, w.Now
	if _, d := w.run(t); d.Kind != decision.KindWait || !strings.Contains(d.Message, "first full snapshot") || w.Suspended {
		t.Fatalf("%+v, suspended %t", d, w.Suspended)
	}
	for words, change := range map[string]func(v *restore.View){
		"and has a new full backup":         func(v *restore.View) { v.BackedUp = true },
		"but has no backup yet":             func(v *restore.View) { v.Now = v.Now.Add(firstBackupTimeout) },
		"snapshot main --to backup":         func(v *restore.View) { v.Desired = v1alpha1.DesiredAborted },
		"does not show the new members yet": func(v *restore.View) { v.StatusLags, v.Now = true, v.Now.Add(firstBackupTimeout) },
		"is restored; whether":              func(v *restore.View) { v.Store = false },
	} {
		v := w.View
		change(&v)
		if d := Next(&v); d.Reason != v1alpha1.TaskReasonSucceeded || !strings.Contains(d.Message, words) {
			t.Errorf("want %q: %+v", words, d)
		}
	}
	large := w.View
	large.Now, large.LargestDB = large.Now.Add(firstBackupTimeout), 8<<30
	if d := Next(&large); d.Kind != decision.KindWait {
		t.Errorf("the task does not wait for the first snapshot of a large database: %+v", d)
	}
	w.BackedUp, w.StatusLags = true, true
	if d := Next(&w.View); d.Kind != decision.KindWait || !strings.Contains(d.Message, "Leases and conditions") {
		t.Errorf("while druid shows the old members: %+v", d)
	}
}

// TestSuperseded: a user who restores another source is told that there is a backup.
func TestSuperseded(t *testing.T) {
	w := withStore(oneHistory(bad("main-0", v1alpha1.RestoreDataLost)), 150)
	w.Request.Source, w.Request.CompareBackup, w.Announced, w.Druid = v1alpha1.RestoreFromArchive, nil, 150, true
	w.Request.AllowDataLoss = new(true)
	if _, d := w.run(t); !strings.Contains(d.Message, "supersedes the backup, which has revision 150") {
		t.Error(d.Message)
	}
}

func TestRehearsal(t *testing.T) {
	const restored = "b was restored in 60s, and etcd has started with revision 150 and 7 keys"
	build := []string{"RebuildSource main-0", "RecordRehearsal", "CleanUp"}
	onClaim := v1alpha1.Restore{Source: v1alpha1.RestoreFromClaim, ClaimName: "backups", ScheduledClaim: new(true)}
	for name, c := range map[string]struct {
		request       v1alpha1.Restore
		scheduled     string
		sender        restore.Worker
		reason, words string
		steps         []string
		fault         string
		isGone        bool
	}{
		"a late snapshot": {
			request: onClaim, scheduled: "backups", fault: "it is late", reason: v1alpha1.TaskReasonBackupInDoubt, words: "However, it is late", steps: build,
		},
		"a killed command": {
			request: v1alpha1.Restore{Source: v1alpha1.RestoreFromFile}, isGone: true, reason: v1alpha1.TaskReasonExpired, words: "has stopped",
		},
		"a file":              {request: v1alpha1.Restore{Source: v1alpha1.RestoreFromFile}, words: restored, steps: build},
		"etcd-druid's backup": {request: v1alpha1.Restore{Source: v1alpha1.RestoreFromBackup, Rehearse: new(true)}, words: restored, steps: slices.Concat(readBack, build)},
		"the schedule's PVC":  {request: onClaim, scheduled: "backups", words: restored, steps: build},
		"another PVC":         {request: onClaim, scheduled: "other", reason: v1alpha1.TaskReasonDenied, words: "does not save to PVC backups"},
		"an old agent": {
			request: onClaim, scheduled: "backups", sender: restore.Worker{Exists: true, Ready: true, Made: restore.Made{Source: true}},
			reason: v1alpha1.TaskReasonNotSupported, words: "too old", steps: []string{"RebuildSource main-0", "CleanUp"},
		},
		"a damaged snapshot": {
			request: onClaim, scheduled: "backups", sender: restore.Worker{Exists: true, Failures: restore.MaxFailures, Message: "wrong checksum"},
			reason: v1alpha1.TaskReasonBackupUnusable, words: "on PVC backups has failed: wrong checksum", steps: []string{"RebuildSource main-0", "CleanUp"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := withStore(oneHistory(sound("main-0", 7, 100)), 150)
			w.Request, w.ScheduledClaim, w.Live["main-0"] = c.request, c.scheduled, restore.Live{Answers: true, Serves: true}
			w.Request.VerifyOnly, w.failing = new(true), map[step.Name]restore.Worker{restore.RebuildSource: c.sender}
			w.IsCommandGone, w.Snapshot = c.isGone, &v1alpha1.RestoreSnapshot{Fault: c.fault}
			kind := decision.KindRefuse
			if c.reason == "" {
				kind = decision.KindDone
			}
			steps, d := w.run(t)
			want(t, steps, d, kind, cmp.Or(c.reason, v1alpha1.TaskReasonSucceeded), c.words, c.steps...)
		})
	}
}

func TestLateStoreFailsOnlyVerification(t *testing.T) {
	v := &restore.View{Backup: &v1alpha1.RestoreBackup{State: v1alpha1.RestoreDataSound, Late: "no deltas"}, Store: true}
	v.Request, v.Set.Exists = v1alpha1.Restore{Source: v1alpha1.RestoreFromBackup, VerifyOnly: new(true)}, true
	if d := decideCheckingBackup(v); d.Reason != v1alpha1.TaskReasonBackupInDoubt {
		t.Errorf("the verification ends with %+v", d)
	}
	if v.Request.VerifyOnly = nil; readBackup(v) != nil {
		t.Errorf("a restore stops with %+v", readBackup(v))
	}
}
