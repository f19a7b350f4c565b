package source

import (
	"net/http"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/listserver"
)

// drained is a cluster of one member, whose pod has label app: main.
const drained = `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: main, namespace: ns}
spec: {replicas: 1, selector: {matchLabels: {app: main}}, template: {spec: {containers: [{name: etcd, command: [etcd]}]}}}
---
apiVersion: v1
kind: Pod
metadata: {name: main-0, namespace: ns, labels: {app: main}}
spec: {nodeName: n0, containers: [{name: etcd, command: [etcd]}]}
---
`

// TestBudgets decides about a pod as the API server does when it is evicted.
func TestBudgets(t *testing.T) {
	const budget = "apiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: b, namespace: ns, generation: 2}\n"
	const main = "spec: {selector: {matchLabels: {app: main}}}\n"
	for name, tc := range map[string]struct {
		objects string
		want    model.Fact[[]model.PodBudget]
	}{
		"files without any":       {"", model.Fact[[]model.PodBudget]{}},
		"one allows an eviction":  {budget + main + "status: {observedGeneration: 2, disruptionsAllowed: 1, currentHealthy: 3, desiredHealthy: 2}", known(model.PodBudget{Name: "b", Allowed: 1, Unready: true})},
		"met, and exhausted":      {budget + main + "status: {observedGeneration: 2, disruptionsAllowed: 0, currentHealthy: 2, desiredHealthy: 2}", known(model.PodBudget{Name: "b", Unready: true})},
		"missed":                  {budget + main + "status: {observedGeneration: 2, disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 2}", known(model.PodBudget{Name: "b"})},
		"for ready pods only":     {budget + "spec: {selector: {matchLabels: {app: main}}, unhealthyPodEvictionPolicy: AlwaysAllow}\nstatus: {observedGeneration: 2}", known(model.PodBudget{Name: "b", Unready: true})},
		"changed since":           {budget + main + "status: {observedGeneration: 1, disruptionsAllowed: 1, currentHealthy: 3, desiredHealthy: 2}", known(model.PodBudget{Name: "b"})},
		"of all pods":             {budget + "spec: {selector: {}}\nstatus: {observedGeneration: 2, disruptionsAllowed: 1}", known(model.PodBudget{Name: "b", Allowed: 1})},
		"of other pods":           {budget + "spec: {selector: {matchExpressions: [{key: app, operator: NotIn, values: [main]}]}}", known()},
		"without a selector":      {budget + "spec: {maxUnavailable: 1}", known()},
		"with a selector of junk": {budget + "spec: {selector: 7}", known()},
		"of another namespace":    {strings.Replace(budget, "namespace: ns", "namespace: other", 1) + main, known()},
	} {
		clusters := read(t, drained+tc.objects).Clusters()
		if len(clusters) != 1 || len(clusters[0].Members) != 1 {
			t.Fatalf("%s: %+v", name, clusters)
		}
		if got := clusters[0].Members[0].Budgets; got.Known() != tc.want.Known() || !reflect.DeepEqual(got.Value, tc.want.Value) {
			t.Errorf("%s: got %+v, want %+v", name, got, tc.want)
		}
	}
}

func known(b ...model.PodBudget) model.Fact[[]model.PodBudget] {
	return model.Known(b, model.SourceWorkload, time.Time{})
}

// TestReadDrain: a server without any budget has none, and one that refuses the list may have some.
func TestReadDrain(t *testing.T) {
	for _, refused := range []bool{false, true} {
		api := listserver.Start(t, drained)
		if refused {
			api.Refuse("poddisruptionbudgets", http.StatusForbidden)
		}
		c := serverOf(t, api)
		s, err := c.Read(t.Context(), ReadOptions{Now: time.Now, Discover: true, Pods: true})
		if err == nil {
			err = c.ReadDrain(t.Context(), s, "", "n0")
		}
		if err != nil {
			t.Fatal(err)
		}
		m := s.Clusters()[0].Members[0]
		if m.Budgets.Known() == refused || len(s.Problems) > 0 != refused {
			t.Errorf("refused %v: %+v, %v", refused, m.Budgets, s.Problems)
		}
	}
	api := listserver.Start(t, drained)
	c := serverOf(t, api)
	api.Stop()
	if err := c.ReadDrain(t.Context(), &Set{}, "ns", "n0"); err == nil || !strings.Contains(err.Error(), "can't list PodDisruptionBudgets in namespace ns") {
		t.Errorf("without an answer: %v", err)
	}
}

func TestHasNode(t *testing.T) {
	const node = "apiVersion: v1\nkind: Node\nmetadata: {name: a}\n---\n"
	two := node + strings.Replace(node, "name: a", "name: b", 1)
	for _, tc := range []struct {
		files, node   string
		exists, known bool
	}{
		{two, "a", true, true}, {two, "c", false, true}, {node, "a", true, true}, {node, "c", false, false}, {drained, "a", false, false},
	} {
		if exists, known := read(t, tc.files).HasNode(tc.node); exists != tc.exists || known != tc.known {
			t.Errorf("%s: exists %v, known %v", tc.node, exists, known)
		}
	}
}

// Kubernetes expects only the existing pods if minAvailable is a number.
func TestBudgetWhilePodsAreMissing(t *testing.T) {
	for needed, isNever := range map[string]bool{"2": false, "3": true} {
		budget := "apiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: b, namespace: ns}\nspec: {selector: {}}\n" +
			"status: {expectedPods: 1, currentHealthy: 1, desiredHealthy: " + needed + "}"
		clusters := read(t, strings.Replace(drained, "replicas: 1", "replicas: 3", 1)+budget).Clusters()
		if got := clusters[0].Members[0].Budgets.Value; got[0].Never != isNever {
			t.Errorf("with minAvailable %s: %+v", needed, got)
		}
	}
}
