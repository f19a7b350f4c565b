package decide

import (
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestConsent changes the facts after the members have stopped.
func TestConsent(t *testing.T) {
	const refused, restored = v1alpha1.TaskReasonNewerData, v1alpha1.TaskReasonSucceeded
	flag := func(w *world) { w.Request.AllowDataLoss = new(true) }
	snapshot := func(w *world) {
		w.on["main-2"], w.Request.Source = ofOrigin(at("main-2", 7, 100, 200, running), "first"), v1alpha1.RestoreFromFile
		from := restore.Original{Revision: 200, IDs: "2", Checkpoints: "200:66697273", Auth: "users"}
		w.failing = map[step.Name]restore.Worker{restore.RebuildSource: {Exists: true, Ready: true, Address: "10.0.0.1", Made: restore.Made{Source: true, From: from}}}
	}
	stopsWith := func(auth string) func(*world) {
		return func(w *world) {
			w.on["main-2"] = ofOrigin(at("main-2", 7, 100, 200, func(d *v1alpha1.RestoreData) { d.Auth, d.KnownIDs = auth, []v1alpha1.EtcdID{"2"} }), "first")
		}
	}
	archive := func(w *world) {
		w.Archives = []v1alpha1.RestoreArchive{{Name: "pv", Data: ofOrigin(sound("main-1", 7, 50), "first")}}
	}
	schedule := func(revision int64) func(*world) {
		return func(w *world) {
			w.Scheduled = &model.ScheduledSnapshot{CronJob: "job", Location: "pvc/b", Revision: revision, Started: w.Now}
		}
	}
	uncompared := func(w *world) { w.on["main-1"] = sound("main-1", 7, 50) }
	lostEntries := func(w *world) { w.on["main-2"] = sound("main-2", 7, 100) }
	withoutList := func(w *world) { w.Consent = nil }
	type changes = []func(*world)
	for name, c := range map[string]struct {
		before, after changes
		want          string
	}{
		"a volume without a proof": {nil, changes{uncompared}, refused},
		"the same, with the flag":  {changes{flag}, changes{uncompared}, restored},
		"a volume that the confirmation did not see": {changes{flag}, changes{func(w *world) {
			w.on["main-1"] = at("main-1", 7, 50, 40, func(d *v1alpha1.RestoreData) { d.Volume = "other" })
		}}, refused},
		"an archive that was proven":                {changes{archive}, changes{lostEntries}, restored},
		"a snapshot that equals the stopped member": {changes{snapshot}, changes{stopsWith("users")}, restored},
		"a snapshot with other users":               {changes{snapshot}, changes{stopsWith("other")}, refused},
		"a first scheduled snapshot":                {changes{flag}, changes{schedule(300)}, refused},
		"a schedule that was given up":              {changes{flag, schedule(250)}, changes{schedule(300)}, restored},
		"a backup, without a stored list":           {nil, changes{withoutList, schedule(300)}, refused},
		"a volume, without a stored list":           {nil, changes{withoutList, uncompared}, refused},
		"the flag, without a stored list":           {changes{flag}, changes{withoutList, uncompared}, restored},
	} {
		t.Run(name, func(t *testing.T) {
			w := oneSurvivor()
			for _, change := range c.before {
				change(w)
			}
			w.until(t, restore.StopMembers)
			for _, change := range c.after {
				change(w)
			}
			w.ends(t, c.want, "", c.want == restored)
		})
	}
}

// Without the pod of the last Job, nothing shows how far the snapshot is ahead.
func TestUnknownScheduledSnapshot(t *testing.T) {
	w := oneSurvivor()
	w.Scheduled = &model.ScheduledSnapshot{CronJob: "main-snapshots", Location: "pvc/backups", Unknown: "the pod of its last Job is gone"}
	_, d := w.run(t)
	wantEnd(t, d, v1alpha1.TaskReasonNewerData, "CronJob main-snapshots was not read (the pod of its last Job is gone)", "--from pvc/backups'")
	if s := w.Statement; s.Loss != v1alpha1.LossUnknown {
		t.Errorf("got the statement %+v, want an unknown loss", s)
	}
}

func TestConfirmationNamesEveryCopy(t *testing.T) {
	w := withArchive(ofOrigin(sound("main-1", 7, 50), "other"))
	w.Request.AllowDataLoss, w.EarlierClaims, w.ArchivesUnlisted = new(true), []string{"old-main-0", "old-main-1"}, "timeout"
	_, d := w.run(t)
	wantEnd(t, d, v1alpha1.TaskReasonFinishNotConfirmed, "archive pv", "PVC old-main-0", "PVC old-main-1", "archives that were not read")
}
