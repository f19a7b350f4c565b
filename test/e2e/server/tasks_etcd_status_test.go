package server

import (
	"fmt"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// TestPlanWaitsForEtcdStatus plans a roll while Etcd.status.members is empty. The plan waits for etcd-druid only if the members have just started.
func TestPlanWaitsForEtcdStatus(t *testing.T) {
	t.Parallel()
	const ns, waiting, refusal = "young", "waiting for etcd-druid to list the members", "Etcd.status.members lists 0 of 3"
	s := startAPIServer(t)
	s.plugin(t, "crd", "install").Contains(t, 0)
	s.installDruidCRDs(t)
	rollable(t, s, ns, func(set *unstructured.Unstructured) {
		owner := s.in(t, ns, e2e.Etcds, etcd(t, "main", 3))
		set.SetOwnerReferences([]metav1.OwnerReference{*metav1.NewControllerRef(owner, owner.GroupVersionKind())})
	})
	s.kubectl(t, t.TempDir(), "create", "serviceaccount", "default", "-n", ns).Contains(t, 0)
	for i := range 3 {
		s.runPod(t, ns, "main", i)
	}
	setReadySince := func(at time.Time) {
		for i := range 3 {
			status := fmt.Sprintf(`{"status":{"conditions":[{"type":"Ready","status":"True","lastTransitionTime":%q}]}}`, at.UTC().Format(time.RFC3339))
			s.merge(t, ns, podResource, fmt.Sprint("main-", i), status, "status")
		}
	}
	plan := []string{"plan", "roll-volumes", "etcd/main", "-n", ns, "--size=2Gi", "--method=rejoin"}

	setReadySince(time.Now().Add(-time.Hour))
	r := s.plugin(t, plan...)
	if r.Contains(t, 3, refusal); strings.Contains(r.Stderr, waiting) {
		t.Errorf("the command waits although the members started an hour ago: %s", r.Stderr)
	}

	setReadySince(time.Now())
	listMembers := func(text string) {
		if strings.Contains(text, waiting) {
			const member = `{"name":"main-%d","status":"Ready","reason":"LeaseSucceeded","lastTransitionTime":"2026-12-01T00:00:00Z"}`
			s.merge(t, ns, e2e.Etcds, "main", fmt.Sprintf(`{"status":{"members":[`+member+`,`+member+`,`+member+`]}}`, 0, 1, 2), "status")
		}
	}
	r = e2e.Invocation{Kubeconfig: s.Kubeconfig, OnStderr: listMembers}.Run(t, plan...)
	// The plan gets as far as the members' PVCs, which this fixture lacks.
	if r.Contains(t, 3, waiting, "main-0 has no PersistentVolumeClaim"); strings.Contains(r.Stdout+r.Stderr, refusal) {
		t.Errorf("the plan is still refused for the status: %+v", r)
	}
}
