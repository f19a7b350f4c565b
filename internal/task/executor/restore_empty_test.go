package executor

import (
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// TestEmptyVolumesOfRestore restores a cluster whose main-0 and main-1 are empty before the members are stopped. After the stop, the cases differ in
// what is read from main-1. Only a volume that is proven to be empty at that time may be recorded as Empty.
func TestEmptyVolumesOfRestore(t *testing.T) {
	for name, c := range map[string]struct {
		reader    restore.Worker
		wantEmpty bool
	}{
		"still empty":            {restore.Worker{Exists: true, Done: true, Result: `{"empty":true,"blank":true}`}, true},
		"has other files":        {restore.Worker{Exists: true, Done: true, Result: `{"empty":true}`}, false},
		"could not be read":      {restore.Worker{Exists: true, Done: true, Result: `{"error":"permission denied"}`}, false},
		"its pod does not start": {restore.Worker{Exists: true}, false},
	} {
		for _, source := range []v1alpha1.RestoreSource{v1alpha1.RestoreFromSurvivor, v1alpha1.RestoreFromBackup} {
			s := newRestoreSim(t)
			s.task.Spec.Config.Restore.Source, s.task.Spec.Config.Restore.AllowDataLoss = source, new(true)
			s.restore.onStoppedRead = func(m *restore.Member) {
				if m.Name == "main-1" {
					m.Reader = c.reader
				}
			}
			s.run(200)
			s.wantRestored()
			l := &ledger{sim: s}
			if err := l.account(v1alpha1.TaskSucceeded, ""); err != nil || len(l.records) != 3 {
				t.Fatalf("%s, from %s: got records %+v: %v", name, source, l.records, err)
			}
			want := map[string]bool{"main-0": true, "main-1": c.wantEmpty}
			for _, r := range l.records {
				if got := r.NoSuccessor == v1alpha1.ArchiveEmpty; got != want[r.Member] {
					t.Errorf("%s, from %s: the old volume of %s has the record %+v", name, source, r.Member, r)
				}
			}
		}
	}
}

// TestEmptyVolumesAfterLostGate lets the members run on their old volumes again after the volumes were read.
func TestEmptyVolumesAfterLostGate(t *testing.T) {
	s := newRestoreSim(t)
	s.task.Spec.Config.Restore.Source, s.task.Spec.Config.Restore.AllowDataLoss = v1alpha1.RestoreFromBackup, new(true)
	s.until("the volumes are read", func() bool { return s.recorded(restore.CheckEmptyVolumes) })
	s.restore.Set.Gated, s.restore.Set.Replicas = false, 3
	s.tick()
	s.run(200)
	s.wantRestored()
	for _, d := range s.task.Status.Restore.Data {
		if d.Empty != nil {
			t.Errorf("the volume of %s is recorded as empty", d.Member)
		}
	}
}
