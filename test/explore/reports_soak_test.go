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
	run := func(name string, setup Setup, c Conditions, faults []string) {
		if selected := strings.Fields(os.Getenv("FAULTS")); len(selected) > 0 {
			faults = selected
		}
		t.Run(name, func(t *testing.T) { RunReports(t, product, setup, c, faults, t.Output()) })
	}
	for _, setup := range []Setup{Bare, Adopted, Agents, Druid} {
		run(string(setup), setup, Conditions{}, ReportFaults(setup))
	}
	run("stopped-controller", Adopted, Conditions{StoppedController: true}, QueryFaults)
	run("slow-route", Bare, Conditions{SlowRoute: true}, QueryFaults)
	run("slow-route-published", Adopted, Conditions{SlowRoute: true}, QueryFaults)
}
