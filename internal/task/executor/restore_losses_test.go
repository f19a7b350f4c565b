package executor

import (
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestRestoreSurvivesLostWorkers deletes the workers of any members before any pass, and again a few passes later. The Makers that are left then
// have requests and answers that concern a pod which is gone.
func TestRestoreSurvivesLostWorkers(t *testing.T) {
	for name, change := range map[string]func(*sim){
		"a survivor":   func(*sim) {},
		"without logs": func(s *sim) { s.restore.hasNoLogs = true },
		"a backup": func(s *sim) {
			s.task.Spec.Config.Restore.Source, s.task.Spec.Config.Restore.AllowDataLoss = v1alpha1.RestoreFromBackup, new(true)
		},
	} {
		for first := range 24 {
			for later := range tier.Bound(2, 8) {
				for victims := 1; victims < 1<<3; victims++ {
					s := newRestoreSim(t)
					change(s)
					lose := func() {
						for i := range s.restore.Members {
							if m := &s.restore.Members[i]; victims&(1<<i) != 0 {
								m.Reader, m.Standby, m.Maker = restore.Worker{}, restore.Worker{}, restore.Worker{}
							}
						}
					}
					e := s.executor()
					for _, passes := range []int{first, later} {
						s.passes(e, passes)
						lose()
					}
					if !s.passes(e, 80) || s.task.Status.Phase != v1alpha1.TaskSucceeded || len(s.violations) > 0 {
						t.Fatalf("%s, with losses of the members %03b after %d and %d passes: %s: %s; violations: %q",
							name, victims, first, later, s.task.Status.Reason, s.task.Status.Message, s.violations)
					}
				}
			}
		}
	}
}
