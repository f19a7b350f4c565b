package health

import (
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A roll can stop the next member before the status of the previous member shows that the previous member is back.
func TestLaggingStatus(t *testing.T) {
	readyPod := func(m *model.Member) {
		m.PodState = sidecar(0).PodState
		m.PodState.Value.ReadySince = now.Add(-time.Second)
	}
	noPod := func(m *model.Member) { m.PodState, m.NoPod = model.Fact[model.Pod]{}, true }
	for name, lags := range map[string]func(*model.Member){
		"a learner":               inState("Starting", "Learner"),
		"initializing":            inState("Initializing", ""),
		"not serving":             notServing("Unreachable"),
		"an observed learner":     observed(now.Add(-10*time.Second), inState("Starting", "Learner")),
		"observed as not serving": observed(now.Add(-10*time.Second), notServing("Unreachable")),
	} {
		t.Run(name, func(t *testing.T) {
			judge := func(change func(*model.Cluster)) Report {
				return Judge(cluster(3, all(readyPod), at(1, noPod), at(2, lags), change), Options{Now: now})
			}
			r := judge(func(*model.Cluster) {})
			check(t, "quorum", r.Quorum.State, tally.QuorumIsUnknown)
			wantAdvice(t, r, "restore", "--live")
			check(t, "quorum if the pod agrees with the status", judge(pod(2, unready(time.Hour))).Quorum.State, tally.QuorumIsLost)
			check(t, "quorum if no member serves", judge(at(0, notServing("NoLeader"))).Quorum.State, tally.QuorumIsLost)
		})
	}
}

func TestLaggingReadiness(t *testing.T) {
	c := cluster(3, at(1, notServing("NotAnswering")), at(2, notServing("NoLeader")), all(func(m *model.Member) {
		m.PodState = sidecar(0).PodState
		m.PodState.Value.ReadySince = now.Add(-time.Hour)
	}))
	check(t, "quorum", Judge(c, Options{Now: now}).Quorum.State, tally.QuorumIsLost)
}
