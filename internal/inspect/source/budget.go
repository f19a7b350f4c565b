package source

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	groupPolicy = "policy"
	apiPolicy   = "apis/policy/v1"
)

// budgetObject is a PodDisruptionBudget.
type budgetObject struct {
	Metadata objectMeta `json:"metadata"`
	Spec     lax[struct {
		Selector  lax[metav1.LabelSelector] `json:"selector"`
		Unhealthy lax[string]               `json:"unhealthyPodEvictionPolicy"`
	}] `json:"spec"`
	Status lax[struct {
		ObservedGeneration lax[number] `json:"observedGeneration"`
		Allowed            lax[number] `json:"disruptionsAllowed"`
		CurrentHealthy     lax[number] `json:"currentHealthy"`
		Expected           lax[number] `json:"expectedPods"`
		DesiredHealthy     lax[number] `json:"desiredHealthy"`
	}] `json:"status"`
}

// budget evaluates the PDB in the same way as the API server (kubernetes/pkg/registry/core/pod/storage/eviction.go). replicas is the number
// of desired members, or 0 if unknown.
func (o *budgetObject) budget(replicas int) model.PodBudget {
	st := o.Status.Value
	b := model.PodBudget{Name: o.Metadata.Name.Value, Unready: o.Spec.Value.Unhealthy.Value == "AlwaysAllow"}
	if st.ObservedGeneration.Value < o.Metadata.Generation.Value {
		return b // A PDB allows no disruption until the disruption controller has processed the last change.
	}
	b.Allowed = int(st.Allowed.Value)
	// If minAvailable is a number, Kubernetes expects only the pods that exist.
	all := max(int(st.Expected.Value), replicas)
	b.Never = b.Allowed == 0 && st.Expected.Value > 0 && int(st.DesiredHealthy.Value) >= all
	b.Unready = b.Unready || (st.DesiredHealthy.Value > 0 && st.CurrentHealthy.Value >= st.DesiredHealthy.Value)
	return b
}

// budgetsOf returns the PDBs that select a pod. Files that contain any PDB are assumed to contain all PDBs.
func (b *builder) budgetsOf(o *podObject, replicas int) model.Fact[[]model.PodBudget] {
	if !b.budgetsRead && (!b.at.IsZero() || len(b.budgets) == 0) {
		return model.Fact[[]model.PodBudget]{}
	}
	var found []model.PodBudget
	for i := range b.budgets {
		budget := &b.budgets[i]
		selector := budget.Spec.Value.Selector
		if budget.Metadata.Namespace.Value != o.Metadata.Namespace.Value || !selector.OK {
			continue
		}
		s, err := metav1.LabelSelectorAsSelector(&selector.Value)
		if err == nil && s.Matches(labels.Set(o.Metadata.Labels.Value)) {
			found = append(found, budget.budget(replicas))
		}
	}
	return model.Known(found, model.SourceWorkload, b.readAt)
}
