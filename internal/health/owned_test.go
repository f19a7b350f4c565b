package health_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestOOMKillUnderHyperShiftFits checks the advice for every OOM kill in the samples, because the seeded combinations rarely
// have this owner too.
func TestOOMKillUnderHyperShiftFits(t *testing.T) {
	isKilled := func(m model.Member) bool { return m.PodState.Value.Etcd.Last.Reason == facts.OOMKilled }
	warned := 0
	for _, in := range inputs(t) {
		if in.Key.Kind != model.KindStatefulSet || !slices.ContainsFunc(in.Members, isKilled) {
			continue
		}
		for _, name := range []string{"a", strings.Repeat("a", 25), strings.Repeat("a", 63)} {
			for _, strategy := range []string{"RollingUpdate", "OnDelete"} {
				in.Set.Value.Owner, in.Set.Value.UpdateStrategy = "HostedControlPlane/"+name, strategy
				in.report = in.judge()
				in.report.Findings = slices.DeleteFunc(in.report.Findings, func(f health.Finding) bool {
					return !strings.Contains(f.Message, facts.OOMKilled)
				})
				if _, how := unfit(in); how != "" {
					t.Errorf("%s: %s", in.name, how)
				}
				if got := printed(t, in.report); strings.Contains(got, "revert the update strategy") && strings.Contains(got, "Retain now") {
					warned++
				}
			}
		}
	}
	if warned == 0 {
		t.Error("no advice has both the warning about the update strategy and the warning about the PVC")
	}
}
