package server

import (
	"fmt"
	"strings"
	"testing"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/preflight"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// testDeniedPlacements checks that a worker selects its node in a way that the platform admits, and that a copy is refused before its first
// change if there is no such way.
func testDeniedPlacements(t *testing.T, w *workloads) {
	const node = "placed-node"
	ctx := t.Context()
	w.createFullSet(t)
	w.account(t, w.namespace, "main")
	labelled := &corev1.Node{Name: node, Labels: map[string]string{corev1.LabelHostname: node}}
	e2e.MustGet[*corev1.Node](t)(w.client.CoreV1().Nodes().Create(ctx, labelled, metav1.CreateOptions{}))
	defer func() { e2e.NoError(t, w.client.CoreV1().Nodes().Delete(ctx, node, metav1.DeleteOptions{})) }()
	w.cluster.Members = []model.Member{{Name: "main-1"}}
	w.cluster.Members[0].PodState.Value.Node = node

	policies := admissionv1.SchemeGroupVersion.WithResource("validatingadmissionpolicies")
	policy, binding := e2e.PodPolicy(w.namespace, e2e.LikeAutopilot)
	w.in(t, "", policies, e2e.ParseObject(t, policy))
	w.in(t, "", admissionv1.SchemeGroupVersion.WithResource("validatingadmissionpolicybindings"), e2e.ParseObject(t, binding))

	api := e2e.MustGet[*kubeclient.Clients](t)(kubeclient.New(w.Config))
	builder := e2e.MustGet[worker.Builder](t)(worker.New(api).BuilderFor(ctx, w.task))
	e2e.Eventually(t, e2e.Settled, func() error { // Admission reads policies from a cache.
		pod := builder.AgentPod(kubeclient.TaskOwned(w.task, "pinned"), "copy", "agent:1")
		worker.RunOn(pod, node)
		admitted, err := worker.New(api).Admit(ctx, builder, pod, metav1.CreateOptions{DryRun: []string{metav1.DryRunAll}})
		if err != nil {
			return err
		}
		term := admitted.Spec.Affinity.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution.NodeSelectorTerms[0]
		if len(term.MatchFields) != 1 || term.MatchFields[0].Values[0] != node {
			return fmt.Errorf("the pod does not select its node by name: %+v", term)
		}
		return nil
	})
	checks, copies := preflight.New(api, "agent:1"), preflight.Needs{AgentPod: true, Rebind: true}
	e2e.NoError(t, checks.Try(ctx, w.cluster, w.task, copies))

	w.merge(t, "", policies, w.namespace, fmt.Sprintf(`{"spec":{"validations":[{"expression":%q}]}}`, e2e.WithoutNodeAffinity))
	e2e.Eventually(t, e2e.Settled, func() error {
		if err := checks.Try(ctx, w.cluster, w.task, copies); err == nil || !strings.Contains(err.Error(), "refuses a pod that selects node "+node) {
			return fmt.Errorf("the copy is not refused for its placement: %w", err)
		}
		return nil
	})
	// The pod that measures a volume has no node affinity, so defrag still works.
	e2e.NoError(t, checks.Try(ctx, w.cluster, w.task, preflight.Needs{AgentPod: true}))
}
