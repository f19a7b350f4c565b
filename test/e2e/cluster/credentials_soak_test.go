//go:build soak

package cluster

import (
	"path/filepath"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestFoundCredentials: with each layout, doctor needs no flag or annotation, and a roll is one command. If no pod mounts root's certificate, the
// command that the roll prints is enough.
func TestFoundCredentials(t *testing.T) {
	tier.In(t, tier.SoakMatrix)
	t.Parallel()
	for _, kind := range []shapes.Kind{shapes.Hosted, shapes.Virtual, shapes.Shared, shapes.TLS, shapes.Chart} {
		t.Run(string(kind), func(t *testing.T) {
			t.Parallel()
			c := credentialsRun{shapes.Start(t, shapes.Options{Kind: kind})}
			c.Plugin(t, "doctor", c.Ref, "--live", e2e.Patiently).Contains(t, 0, "Healthy")
			c.StartController(t)
			if kind == shapes.TLS {
				c.followAdvice(t)
			}
			c.wantStatus(t, "Healthy", "leader "+c.Name, "--live", e2e.Patiently)
			c.Plugin(t, "snapshot", c.Ref, "--to", filepath.Join(t.TempDir(), "a.db"), e2e.Patiently).Contains(t, 0, "saved ")
			writes := c.Record(t)
			c.Plugin(t, "roll-volumes", c.Ref, "--storage-class", lab.ClassExpandable, "--soak=1s", "--yes", "--timeout=15m", e2e.Patiently).Contains(t, 0)
			writes.Check(t)
			if kind == shapes.Hosted {
				c.snapshotOnClaim(t)
			}
		})
	}
}
