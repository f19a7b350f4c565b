package health_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestOrderOnStoredCases gives the order to every stored case of doctor. The judge is the printed next step of the same cluster
// without an order.
func TestOrderOnStoredCases(t *testing.T) {
	var replaced []string
	all := inputs(t)
	for _, in := range all {
		c := in.Cluster
		c.Members = slices.Clone(c.Members)
		for i := range c.Members {
			answerIfReady(&c.Members[i])
		}
		without := health.Judge(c, health.Options{Now: present})
		c.Order = &model.StandingOrder{After: 5 * time.Minute}
		with := health.Judge(c, health.Options{Now: present})
		next, _ := without.Next()
		if nextWith, _ := with.Next(); nextWith.Advice != next.Advice || with.Verdict != without.Verdict {
			t.Errorf("%s: the order has changed the verdict or the next step", in.name)
		}
		member := with.Replacement.Member
		if member == "" {
			if strings.Contains(next.Advice, "etcdmember replace ") {
				t.Logf("%s is left to a person: %s", in.name, with.Replacement.Obstacle)
			}
			continue
		}
		replaced = append(replaced, in.name+": "+string(with.Replacement.Proof.Cause))
		command := "kubectl etcdmember replace " + c.Key.Argument() + " " + member + " -n " + c.Key.Namespace
		if !strings.Contains(next.Advice, command) || strings.Contains(next.Advice, "--fenced") || strings.Contains(next.Advice, "--allow") {
			t.Errorf("%s: %s is replaced, but the next step is: %s", in.name, member, next.Advice)
		}
	}
	t.Logf("a member is replaced in %d of %d clusters: %q", len(replaced), len(all), replaced)
	if len(replaced) == 0 {
		t.Error("no member is replaced in any case, so the test has checked nothing")
	}
}

// answerIfReady adds what the controller has and files lack: an EtcdMember, and the response of a member whose pod is ready.
func answerIfReady(m *model.Member) {
	m.HasEtcdMember = true
	if p := m.PodState.Value; p.Ready == "True" && !m.Live.Known() {
		m.Live = model.Known(model.Live{Reached: true, Serves: true, Leader: "1"}, model.SourceLive, present)
	}
}
