package budgets

import (
	"net/http"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
)

// TestOfSet: a pod with the cluster's labels is the StatefulSet's only if no Job owns it.
func TestOfSet(t *testing.T) {
	set := &appsv1.StatefulSet{Name: "main"}
	selector := labels.SelectorFromSet(labels.Set{"app": "etcd"})
	yes := true
	for name, c := range map[string]struct {
		owner *metav1.OwnerReference
		label string
		want  bool
	}{
		"its own":               {&metav1.OwnerReference{Kind: "StatefulSet", Name: "main", Controller: &yes}, "etcd", true},
		"orphaned":              {nil, "etcd", true},
		"orphaned, another's":   {nil, "web", false},
		"a compaction Job's":    {&metav1.OwnerReference{Kind: "Job", Name: "main-compactor", Controller: &yes}, "etcd", false},
		"another StatefulSet's": {&metav1.OwnerReference{Kind: "StatefulSet", Name: "main-events", Controller: &yes}, "etcd", false},
	} {
		p := &corev1.Pod{Labels: map[string]string{"app": c.label}}
		if c.owner != nil {
			p.OwnerReferences = []metav1.OwnerReference{*c.owner}
		}
		if got := isPodOfSet(p, set, selector); got != c.want {
			t.Errorf("%s: %v", name, got)
		}
	}
}

// TestBudgetWithJob: the pod of a compaction Job loosens the cluster's budget only until it has finished.
func TestBudgetWithJob(t *testing.T) {
	set := kubetest.ParseSet(t, kubetest.EtcdSet)
	for name, c := range map[string]struct {
		label    string
		phase    corev1.PodPhase
		expected int32
		want     model.Budget
	}{
		"pending":      {"etcd", corev1.PodPending, 4, model.Budget{Spare: 2, Other: "compact"}},
		"running":      {"etcd", corev1.PodRunning, 4, model.Budget{Spare: 2, Other: "compact"}},
		"succeeded":    {"etcd", corev1.PodSucceeded, 4, model.Budget{Spare: 1}},
		"failed":       {"etcd", corev1.PodFailed, 4, model.Budget{Spare: 1}},
		"never ends":   {"etcd", corev1.PodRunning, 4, model.Budget{Spare: 2}},
		"not selected": {"web", corev1.PodRunning, 3, model.Budget{Spare: 1}},
	} {
		t.Run(name, func(t *testing.T) {
			clients := kubetest.Answering(t, func(*http.Request) any {
				return policyv1.PodDisruptionBudgetList{Items: []policyv1.PodDisruptionBudget{{
					Spec:   policyv1.PodDisruptionBudgetSpec{Selector: set.Spec.Selector, MinAvailable: new(intstr.FromInt32(2))},
					Status: policyv1.PodDisruptionBudgetStatus{ExpectedPods: c.expected},
				}}}
			})
			job := []metav1.OwnerReference{{Kind: "Job", Name: "main-compactor", Controller: new(true)}}
			pods := model.Known([]corev1.Pod{
				{Name: "compact", Labels: map[string]string{"app": c.label}, OwnerReferences: job, Status: corev1.PodStatus{Phase: c.phase}},
				{Name: "main-1", Labels: set.Spec.Template.Labels, Status: corev1.PodStatus{Phase: corev1.PodRunning}},
			}, model.SourceWorkload, metav1.Now().Time)
			if name == "never ends" {
				pods.Value[0].Spec.RestartPolicy = corev1.RestartPolicyAlways
			}
			got, err := New(clients).Read(t.Context(), &model.Cluster{Key: model.Key{Namespace: "ns"}}, set, pods)
			if err != nil || len(got.Value) != 1 || got.Value[0] != c.want {
				t.Errorf("%+v, %v; want %+v", got.Value, err, c.want)
			}
		})
	}
}

func TestBudget(t *testing.T) {
	value := func(s string) *intstr.IntOrString {
		v := intstr.Parse(s)
		return &v
	}
	for _, c := range []struct {
		name         string
		spec         policyv1.PodDisruptionBudgetSpec
		expected     int32
		wanted, want int
	}{
		{"maxUnavailable", policyv1.PodDisruptionBudgetSpec{MaxUnavailable: value("1")}, 3, 3, 1},
		{"maxUnavailable of more than there are", policyv1.PodDisruptionBudgetSpec{MaxUnavailable: value("9")}, 3, 3, 3},
		{"maxUnavailable in per cent is rounded up", policyv1.PodDisruptionBudgetSpec{MaxUnavailable: value("34%")}, 3, 3, 2},
		{"minAvailable", policyv1.PodDisruptionBudgetSpec{MinAvailable: value("2")}, 3, 3, 1},
		{"minAvailable in per cent is rounded up", policyv1.PodDisruptionBudgetSpec{MinAvailable: value("50%")}, 5, 5, 2},
		{"minAvailable of more than there are", policyv1.PodDisruptionBudgetSpec{MinAvailable: value("4")}, 3, 3, 0},
		{"minAvailable that others fulfil", policyv1.PodDisruptionBudgetSpec{MinAvailable: value("2")}, 8, 3, 6},
		{"minAvailable before anybody has counted", policyv1.PodDisruptionBudgetSpec{MinAvailable: value("2")}, 0, 3, 1},
		{"neither", policyv1.PodDisruptionBudgetSpec{}, 3, 3, 3},
	} {
		b := &policyv1.PodDisruptionBudget{Spec: c.spec, Status: policyv1.PodDisruptionBudgetStatus{ExpectedPods: c.expected, DisruptionsAllowed: 1}}
		got, err := evaluateBudget(b, c.wanted, 0)
		if err != nil || got.Spare != c.want || got.Allowed != 1 {
			t.Errorf("%s: %+v %v; want spare %d", c.name, got, err, c.want)
		}
		b.Generation = 2 // its controller has not seen this spec
		if got, _ := evaluateBudget(b, c.wanted, 0); got.Allowed != 0 {
			t.Errorf("%s: allows %d by a status of another spec", c.name, got.Allowed)
		}
	}
	b := &policyv1.PodDisruptionBudget{Spec: policyv1.PodDisruptionBudgetSpec{MinAvailable: value("2")}, Status: policyv1.PodDisruptionBudgetStatus{ExpectedPods: 5}}
	if got, err := evaluateBudget(b, 3, 2); err != nil || got.Spare != 1 {
		t.Errorf("with 2 finished pods it lets %d go: %v", got.Spare, err)
	}
	if _, err := evaluateBudget(&policyv1.PodDisruptionBudget{Spec: policyv1.PodDisruptionBudgetSpec{MinAvailable: value("many")}}, 3, 0); err == nil {
		t.Error("a budget that can't be understood is no error")
	}
}
