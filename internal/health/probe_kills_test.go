package health

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestProbeKillsNewPod(t *testing.T) {
	const refused = `Liveness probe failed: Get "http://10.0.0.2:2381/livez": dial tcp 10.0.0.2:2381: connect: connection refused`
	for name, tc := range map[string]struct {
		uptime, refusedAgo time.Duration
		severity, advice   string
	}{
		"the port is closed while etcd serves": {15 * time.Second, 2 * time.Second, "Warning", "correct the port of the liveness probe"},
		"the port was closed during the start": {15 * time.Second, 20 * time.Second, "Warning", "relax the liveness probe"},
		"a run has lasted longer":              {3 * time.Minute, 4 * time.Minute, "Notice", ""},
	} {
		c := foundedAgo(5 * time.Minute)
		m, ended := &c.Members[1], now.Add(-tc.uptime)
		p := &m.PodState.Value
		p.Created, p.ReadySince, p.Etcd.Restarts, p.Etcd.Since = now.Add(-5*time.Minute), ended.Add(3*time.Second), 3, ended
		p.Etcd.Last = model.Termination{Reason: "Completed", Time: ended, Started: ended.Add(-20 * time.Second)}
		m.Restarted = []model.Container{p.Etcd}
		m.Events = []model.Event{
			{Reason: "Unhealthy", Message: refused, Last: now.Add(-tc.refusedAgo), Container: "etcd"},
			{Reason: "Killing", Message: "Container etcd failed liveness probe, will be restarted", Last: ended, Container: "etcd"},
		}
		if got := findingsOf(c, finding.ContainerRestarts); !strings.HasPrefix(got, tc.severity) || !strings.Contains(got, tc.advice) {
			t.Errorf("%s: got %q, want a %s with %q", name, got, tc.severity, tc.advice)
		}
	}
}
