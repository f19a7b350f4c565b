//go:build soak

package cluster

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestAgentAPIOutage: the API server is away while the leader of a cluster changes whose agents are sidecars. It is not run beside
// others, who need the API server.
func TestAgentAPIOutage(t *testing.T) {
	tier.In(t, tier.SoakAlone)
	a := newAgentPods(t)
	a.lab.StartEtcd(t, a.namespace, lab.EtcdOptions{TLS: true, Agent: true})
	a.adopt(t)
	leader := a.leader(t, e2e.Settled)
	transitions, writes := map[string]int{}, map[string]int{}
	for _, pod := range a.pods {
		m, err := a.get(t.Context(), pod)
		if err != nil {
			t.Fatal(err)
		}
		transitions[pod] = len(m.Status.Transitions)
		writes[pod] = e2e.Metric(t, a.metrics(t, pod), "writes_total", `kind="status"`)
	}
	// A frozen leader is replaced after an election timeout, when the API server is gone already. That is killed, because
	// one that is asked to end waits for its watches, for a minute.
	frozen := a.lab.Freeze(t, a.namespace, leader, lab.EtcdContainer)
	killed := e2e.KillAPIServer(t, a.lab)
	begun := time.Now()
	time.Sleep(10 * time.Second)
	frozen.Heal(t)
	time.Sleep(25*time.Second - time.Since(begun))
	killed.Heal(t)
	e2e.WaitFor(t, e2e.Settled, "what happened meanwhile is published", func(ctx context.Context) error {
		more := 0
		for _, pod := range a.pods {
			m, err := a.get(ctx, pod)
			if err != nil {
				return err
			}
			got := len(m.Status.Transitions) - transitions[pod]
			if pod == leader && got != 1 {
				return fmt.Errorf("%s, which led, has %d more transitions", pod, got)
			}
			more += got
		}
		if more != 2 {
			return fmt.Errorf("there are %d more transitions: want two, of the old leader and of the new one", more)
		}
		return nil
	})
	if got := a.leader(t, e2e.Settled); got == leader {
		t.Errorf("%s is published as leader still", got)
	}
	for _, pod := range a.pods {
		e2e.WaitFor(t, e2e.Settled, pod+" answers /metrics", func(ctx context.Context) error { _, err := a.ask(ctx, pod, "/metrics"); return err })
		if n := e2e.Metric(t, a.metrics(t, pod), "writes_total", `kind="status"`) - writes[pod]; n > 25 {
			t.Errorf("%s has tried to write %d times", pod, n)
		}
	}
}
