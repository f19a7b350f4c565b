//go:build soak

package explore

import (
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestOperator lets the simulated operator repair each incident.
func TestOperator(t *testing.T) {
	tier.In(t, tier.SoakScenarios)
	product := install(t, programs())
	for _, name := range Incidents() {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			t.Logf("%s needed %d rounds", name, RunOperator(t, product, name, t.Output()))
		})
	}
}
