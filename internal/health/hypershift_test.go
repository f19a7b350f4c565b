package health

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
)

func TestHyperShiftDeletesClaims(t *testing.T) {
	for owner, want := range map[string]bool{"HostedControlPlane/a": true, "EtcdCluster/a": false, "": false} {
		c := byPods(3, endsWith(2, 2, "panic: unknown"))
		c.Set.Value.Owner = owner
		if got := findingOf(c, finding.PodNotRunning).Advice; got == "" || strings.Contains(got, "HyperShift deletes the PVC") != want {
			t.Errorf("owner %q: %s", owner, got)
		}
	}
}
