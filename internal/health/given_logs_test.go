package health

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestGivenLogIsNotRequested(t *testing.T) {
	ended := model.Termination{Reason: "Error", ExitCode: 1, Started: now.Add(-20 * time.Minute), Time: now.Add(-10 * time.Minute)}
	restarted := at(0, func(m *model.Member) {
		c := &m.PodState.Value.Etcd
		c.Restarts, c.Last, c.Since = 1, ended, ended.Time
		m.Restarted = []model.Container{*c}
	})
	stuck := pod(0, func(p *model.Pod) {
		p.Ready, p.ReadySince, p.Etcd.Ready, p.Etcd.Last = "False", now.Add(-time.Hour), false, ended
	})
	expiredLease := at(0, func(m *model.Member) { m.Lease.Value = now.Add(-time.Hour) })
	lateBackup := func(c *model.Cluster) { c.Backups.Value.Full.Time = now.Add(-100 * time.Hour) }
	for name, tc := range map[string]struct {
		cluster model.Cluster
		// log is the log that the advice asks for, and keeps is a part of the advice that must remain.
		log   model.Log
		keeps string
	}{
		"a restart":            {byPods(3, restarted), model.Log{Container: "etcd", Previous: true}, ""},
		"a stuck start script": {byPods(3, servingAll, stuck), model.Log{Container: "etcd", Previous: true}, "do not restart the other members"},
		"an expired Lease":     {druid(3, expiredLease), model.Log{Container: "backup-restore"}, ""},
		"a late backup":        {druid(3, lateBackup), model.Log{Container: "backup-restore"}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			var code finding.Code
			for _, f := range Judge(tc.cluster, Options{Now: now}).Findings {
				if strings.Contains(f.Advice, "kubectl logs") {
					code = f.Code
				}
			}
			if code == "" {
				t.Fatal("no finding asks for the missing log")
			}
			with := func(log model.Log, text string, written time.Time) Finding {
				log.Entries = []model.LogEntry{{Level: model.LogWarning, Text: text, Time: written}}
				all(func(m *model.Member) { m.Logs = []model.Log{log} })(&tc.cluster)
				return findingOf(tc.cluster, code)
			}
			for _, log := range []model.Log{tc.log, {Container: tc.log.Container}} { // A file need not say which run it shows.
				for text, quotations := range map[string]int{"gremlins": 1, "the flag is deprecated": 0} {
					f := with(log, text, ended.Time)
					isUseful := f.Advice != "" && strings.Contains(f.Advice, tc.keeps) && strings.Count(f.Message, text) == quotations
					if !isUseful || strings.Contains(f.Advice, "kubectl logs") {
						t.Errorf("with %q: %s => %s", text, f.Message, f.Advice)
					}
				}
			}
			for _, other := range []model.Log{{Container: "other"}, {Container: tc.log.Container, Previous: !tc.log.Previous}} {
				if f := with(other, "the flag is deprecated", now); !strings.Contains(f.Advice, "kubectl logs") {
					t.Errorf("with only the log %+v: %s", other, f.Advice)
				}
			}
		})
	}
}
