package health

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestNoAdviceToAskAgain: after --live no finding suggests it.
func TestNoAdviceToAskAgain(t *testing.T) {
	for _, asked := range []bool{false, true} {
		var c model.Cluster
		if c.Members = make([]model.Member, 1); asked {
			c.Members[0].Live = by(model.SourceLive, model.Live{NotAsked: true})
		}
		adv := advisorFor(c, Options{})
		if got := adv.Filter.KeepPossible(adv.Controller.CheckController()).String(); strings.Contains(got, "--live") == asked || got == "" {
			t.Errorf("asked %t: %q, want the step with --live only if members were not asked", asked, got)
		}
	}
}

func TestNoAdviceToRetainAgain(t *testing.T) {
	deleted := func(i int, policy string) func(*model.Cluster) {
		return claim(i, func(c *model.Claim) { c.Deleting, c.ReclaimPolicy = now, policy })
	}
	wantAdvice(t, Judge(druid(3, deleted(0, "Retain")), Options{Now: now}), "patch pv", "etcdmember replace")
	wantAdvice(t, Judge(druid(3, deleted(0, "Retain"), deleted(1, "Delete"), deleted(2, "")), Options{Now: now}),
		"pv-etcd-main-0", "patch pv", "pv-etcd-main-1", "pv-etcd-main-2")
}
