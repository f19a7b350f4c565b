package server

import (
	"context"
	"testing"

	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

var networkPolicies = networkingv1.SchemeGroupVersion.WithResource("networkpolicies")

func newNetworkPolicy(t *testing.T, name, spec string) *unstructured.Unstructured {
	return e2e.ParseObject(t, `{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: `+name+`}, spec: `+spec+`}`)
}

// seedCases: a restore supplies only the NetworkPolicy between its pods, and etcd-druid can't start the members that it has stopped.
func seedCases(t *testing.T, s *apiServer) []admissionCase {
	const ours, refusal = `{matchLabels: {` + v1alpha1.LabelRestoreOf + `: u}}`, "only NetworkPolicies between the pods of restores"
	between := `{podSelector: ` + ours + `, ingress: [{from: [{podSelector: ` + ours + `}]}], egress: [{to: [{podSelector: ` + ours + `}]}]}`
	s.bind(t, "etcd", "user:networker", "etcdmember-controller-restore")
	s.in(t, "etcd", networkPolicies, newNetworkPolicy(t, "deny-all", "{podSelector: {}}"))
	s.in(t, "etcd", networkPolicies, newNetworkPolicy(t, "of-a-task", between))
	supply := func(spec string) func(context.Context, dynamic.Interface) error {
		return create(networkPolicies, newNetworkPolicy(t, "new", spec))
	}

	gated, task := heldSet("gated"), newTask("restore-gated", "restore")
	set(t, gated, []any{map[string]any{"name": v1alpha1.RestoreGate}}, "spec", "template", "spec", "schedulingGates")
	set(t, task, map[string]any{"kind": "StatefulSet", "name": "gated"}, "spec", "clusterRef")
	s.in(t, "etcd", e2e.StatefulSets, gated)
	s.in(t, "etcd", taskResource, task)
	s.merge(t, "etcd", taskResource, task.GetName(), `{"status":{"phase":"Running"}}`, "status")
	const noGates = `{"spec":{"template":{"spec":{"schedulingGates":null}}}}`
	ungate := patch(e2e.StatefulSets, "gated", noGates)

	s.bind(t, "etcd", "almighty", "cluster-admin")
	almighty := s.as(t, "system:serviceaccount:etcd:almighty")
	ungateAsController := func(ctx context.Context, c dynamic.Interface) error {
		_, err := c.Resource(e2e.StatefulSets).Namespace("etcd").Patch(ctx, "gated", types.MergePatchType, []byte(noGates),
			metav1.PatchOptions{DryRun: e2e.DryRunAll, FieldManager: v1alpha1.FieldManagerController})
		return err
	}

	executor := s.as(t, "networker")
	return []admissionCase{
		{"executor connects its pods", executor, supply(between), "", ""},
		{"executor deletes that policy", executor, remove(networkPolicies, "of-a-task"), "", ""},
		{"executor isolates other pods", executor, supply("{podSelector: {}}"), refusal, "etcdmember-networks"},
		{"executor lets its pods reach everything", executor, supply(`{podSelector: ` + ours + `, egress: [{}]}`), refusal, "etcdmember-networks"},
		{"executor admits other pods", executor, supply(`{podSelector: ` + ours + `, ingress: [{from: [{podSelector: {}}]}]}`), refusal, "etcdmember-networks"},
		{"executor deletes another policy", executor, remove(networkPolicies, "deny-all"), refusal, "etcdmember-networks"},
		{"an operator starts stopped members", s.as(t, "set-editor"), ungate, "must stay stopped until EtcdMemberTask restore-gated", "etcdmember-workloads"},
		{"a tool with all verbs starts them", almighty, ungate, "must stay stopped", "etcdmember-workloads"},
		{"the controller within it starts them", almighty, ungateAsController, "", ""},
		{"executor starts the members", s.as(t, "set-executor"), ungate, "", ""},
	}
}
