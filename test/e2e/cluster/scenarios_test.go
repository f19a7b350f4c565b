package cluster

import (
	"sync"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/explore"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestQuickScenarios runs two written scenarios and those of two seeds beside the other tests, each with a controller of its own.
func TestQuickScenarios(t *testing.T) {
	tier.In(t, tier.SoakRest)
	t.Parallel()
	product := checkedOutProduct(t)
	scenarios := map[string]explore.Scenario{"seed-2": explore.Quick(2), "seed-6": explore.Quick(6)}
	for _, name := range []string{"druid-full-database", "gitops"} {
		scenarios[name] = e2e.MustGet[explore.Scenario](t)(explore.Written(name))
	}
	for name, scenario := range scenarios {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			t.Log(scenario)
			for _, fault := range explore.Run(t, product, scenario, t.Output()).Faults {
				t.Error(fault)
			}
		})
	}
}

// TestReportsOfAnAlarm is one case of the judge for reports. The soak has the other faults and setups.
func TestReportsOfAnAlarm(t *testing.T) {
	t.Parallel()
	explore.RunReports(t, checkedOutProduct(t), explore.Adopted, explore.Conditions{}, []string{"alarm-of-removed-member"}, t.Output())
}

// TestReportsFromFarAway has an alarm that only a query through a slow route can show, because the controller is stopped.
func TestReportsFromFarAway(t *testing.T) {
	t.Parallel()
	conditions := explore.Conditions{StoppedController: true, SlowRoute: true}
	explore.RunReports(t, checkedOutProduct(t), explore.Adopted, conditions, []string{"alarm-of-removed-member"}, t.Output())
}

// TestOperatorFollowsDoctor is one pair of faults for the simulated operator. The soak has the other incidents.
func TestOperatorFollowsDoctor(t *testing.T) {
	t.Parallel()
	explore.RunOperator(t, checkedOutProduct(t), explore.Incidents["quota-and-hang"], t.Output())
}

// checkedOutProduct returns this checkout's product, with a controller for each cluster.
func checkedOutProduct(t *testing.T) explore.Product {
	l := lab.Get(t)
	e2e.Install(t, l)
	var controllers sync.Map
	return explore.Product{
		Plugin:   e2e.Invocation{Kubeconfig: l.Kubeconfig()}.RunTo,
		Patience: e2e.Settled,
		Watch: func(t *testing.T, namespace string) {
			own := l.Namespace(t)
			controllers.Store(namespace, own)
			e2e.StartController(t, l, e2e.ControllerOptions{Namespace: own, Watches: namespace, Secrets: explore.Secrets})
		},
		ControllerNamespace: func(watched string) string {
			own, _ := controllers.Load(watched)
			return own.(string)
		},
	}
}
