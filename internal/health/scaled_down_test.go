package health

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// restartedAfterScaleDown is a cluster that was scaled down, and whose remaining pods were replaced 20 seconds ago.
func restartedAfterScaleDown(from, to int, log string, spoil ...func(*model.Cluster)) model.Cluster {
	c, started := byPods(from), now.Add(-20*time.Second)
	for _, m := range c.Members[to:] {
		c.LooseClaims = append(c.LooseClaims, m.Claim.Value)
	}
	c.Members, c.Wanted.Value, c.Set.Value.Replicas = c.Members[:to], to, to
	for i := range c.Members {
		hangs(i, log)(&c)
		p := &c.Members[i].PodState.Value
		p.Created, p.ReadySince, p.Etcd.Since = started, started, started
	}
	for _, f := range spoil {
		f(&c)
	}
	return c
}

func TestRestartAfterScaleDown(t *testing.T) {
	misses := func(ordinals ...int) (log string) {
		for _, i := range ordinals {
			log += fmt.Sprintf(`{"level":"warn","msg":"prober detected unhealthy status","remote-peer-id":"a%d",`+
				`"error":"dial tcp: lookup main-%[1]d.main on 10.96.0.10:53: no such host"}`+"\n", i)
		}
		return log
	}
	const removed = `{"level":"info","msg":"removed remote peer","removed-remote-peer-id":"a1"}` + "\n"
	oldPod := pod(0, func(p *model.Pod) { p.Created = now.Add(-time.Hour) })
	oldLog := at(0, func(m *model.Member) { m.Logs[0].Previous = true })
	noClaims := func(c *model.Cluster) { c.LooseClaims = nil }
	listed := at(0, func(m *model.Member) {
		list := []model.Listed{{ID: "a0", Name: "main-0"}, {ID: "a1", Name: "main-1"}, {ID: "a2", Name: "main-2"}}
		m.ID, m.Live = by(model.SourceLive, "a0"), by(model.SourceLive, model.Live{Reached: true, ServeErr: "no leader", List: list})
	})
	published := at(0, func(m *model.Member) {
		m.Voters = by(model.SourceObserver, []model.Listed{{Name: "main-0"}, {Name: "main-1"}, {Name: "main-2"}})
	})
	for name, tc := range map[string]struct {
		cluster model.Cluster
		// replicas is the size that Next scales to, or 0 if no advice may scale.
		replicas int
	}{
		"the stopped pods are sought":      {restartedAfterScaleDown(3, 1, misses(1, 2)), 3},
		"two of five seek the others":      {restartedAfterScaleDown(5, 2, misses(2, 3, 4)), 5},
		"the member list has them":         {restartedAfterScaleDown(3, 1, "", listed), 3},
		"a restarted container seeks them": {restartedAfterScaleDown(3, 1, misses(1, 2), oldPod), 3},

		"a correct scale-down":            {restartedAfterScaleDown(3, 1, loggedElection), 0},
		"only the container restarts":     {restartedAfterScaleDown(3, 1, loggedElection, oldPod), 0},
		"the removal is replayed":         {restartedAfterScaleDown(3, 1, misses(1)+removed), 0},
		"a leader was found":              {restartedAfterScaleDown(3, 1, misses(1)+loggedLeader), 0},
		"only an earlier run sought them": {restartedAfterScaleDown(3, 1, misses(1, 2), oldLog), 0},
		"the remaining pods are sought":   {restartedAfterScaleDown(5, 2, misses(0, 1)), 0},
		"the remaining pods are a quorum": {restartedAfterScaleDown(5, 2, misses(2)), 0},
		"an old list was published":       {restartedAfterScaleDown(3, 1, "", published), 0},
		"the PVCs are gone":               {restartedAfterScaleDown(3, 1, misses(1, 2), noClaims), 0},
	} {
		t.Run(name, func(t *testing.T) {
			all := Judge(tc.cluster, Options{Now: now}).Findings
			scales := slices.ContainsFunc(all, func(f Finding) bool { return strings.Contains(f.Advice, "kubectl scale") })
			next := all[slices.IndexFunc(all, Finding.IsNext)]
			if isRight := strings.Contains(next.Advice, fmt.Sprint("--replicas=", tc.replicas)); scales != (tc.replicas > 0) || isRight != scales {
				t.Errorf("want %d replicas, got %s: %s", tc.replicas, next.Code, next.Advice)
			}
		})
	}
}
