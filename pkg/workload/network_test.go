package workload

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestTransferPolicy: the task opens the directions that others have closed, and closes none.
func TestTransferPolicy(t *testing.T) {
	policy := func(app string, directions ...networkingv1.PolicyType) []networkingv1.NetworkPolicy {
		spec := networkingv1.NetworkPolicySpec{PolicyTypes: directions}
		if app != "" {
			spec.PodSelector = metav1.LabelSelector{MatchLabels: map[string]string{"app": app}}
		}
		return []networkingv1.NetworkPolicy{{Spec: spec}}
	}
	for want, others := range map[string][]networkingv1.NetworkPolicy{
		"[Ingress Egress] 1 1": policy("", "Ingress", "Egress"),
		"[Ingress] 1 0":        slices.Concat(policy("ours", "Ingress"), policy("other", "Egress")),
		"none":                 policy("other", "Ingress", "Egress"),
	} {
		got := "none"
		if p := transferPolicy(&v1alpha1.EtcdMemberTask{}, map[string]string{"app": "ours"}, others); p != nil {
			got = fmt.Sprint(p.Spec.PolicyTypes, len(p.Spec.Ingress), len(p.Spec.Egress))
		}
		if got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

// TestSnapshotOnSeed: a single member has no label to reach members, so the pod can't inherit one.
func TestSnapshotOnSeed(t *testing.T) {
	s := &Snapshots{Cluster: model.Key{Kind: model.KindEtcd, Name: "etcd-main"}, Access: model.Access{Port: 2379}}
	for label, seed := range map[string]bool{"networking.gardener.cloud/to-public-networks": true, "app": false} {
		pod := s.newPod(workers{&corev1.PodTemplateSpec{ObjectMeta: metav1.ObjectMeta{Labels: map[string]string{label: "allowed"}}}, &corev1.Container{}})
		for _, want := range []string{"networking.gardener.cloud/to-dns", "networking.resources.gardener.cloud/to-etcd-main-client-tcp-2379"} {
			if (pod.Labels[want] == "allowed") != seed {
				t.Errorf("members with %s: the pod has %v", label, pod.Labels)
			}
		}
	}
}

func TestRenewSnapshotSecrets(t *testing.T) {
	s := &Snapshots{Cluster: model.Key{Kind: model.KindEtcd, Name: "main"}, Access: model.Access{TLS: true, CASecret: "ca-1", ClientSecret: "client-1"}}
	job, patch := s.CronJob("@daily"), ""
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		patch += string(body)
		w.Header().Set("Content-Type", "application/json")
		if err := json.NewEncoder(w).Encode(job); err != nil {
			t.Error(err)
		}
	}))
	defer server.Close()
	c, err := NewClients(&rest.Config{Host: server.URL})
	if err != nil {
		t.Fatal(err)
	}
	for name, tc := range map[string]struct {
		access  model.Access
		of      string
		changed bool
	}{
		"the same":          {s.Access, "etcd/main", false},
		"the Etcd is gone":  {model.Access{}, "etcd/main", false},
		"renamed":           {model.Access{TLS: true, CASecret: "ca-2", ClientSecret: "client-2"}, "etcd/main", true},
		"another's CronJob": {model.Access{TLS: true, CASecret: "ca-2"}, "", false},
	} {
		patch, job.Annotations[v1alpha1.AnnotationSnapshotOf] = "", tc.of
		changed, err := c.RenewSnapshotSecrets(t.Context(), s.Cluster, func() (model.Access, error) { return tc.access, nil })
		if err != nil || changed != tc.changed || changed != (strings.Contains(patch, `"ca-2"`) && strings.Contains(patch, `"client-2"`)) {
			t.Errorf("%s: changed: %t, by %s: %v", name, changed, patch, err)
		}
	}
}
