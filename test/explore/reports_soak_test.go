//go:build soak

package explore

import (
	"cmp"
	"os"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestReports checks all reports of all lasting faults. FAULTS selects faults, and RULES names other alert rules.
func TestReports(t *testing.T) {
	tier.In(t, tier.SoakScenarios)
	product := install(t, programs())
	product.Rules = fromRoot(cmp.Or(os.Getenv("RULES"), "config/monitoring/rules.yaml"))
	for _, setup := range []Setup{Bare, Adopted, Agents, Druid} {
		t.Run(string(setup), func(t *testing.T) {
			faults := strings.Fields(os.Getenv("FAULTS"))
			if len(faults) == 0 {
				faults = ReportFaults(setup)
			}
			RunReports(t, product, setup, faults, t.Output())
		})
	}
}
