package restorepods

import (
	"bytes"
	"io"
	"net/http"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
)

const istioInbound = "traffic.sidecar.istio.io/excludeInboundPorts"

func TestTransferPortJoinsInheritedExclusions(t *testing.T) {
	for inherited, want := range map[string]string{"": "2380", "9090, 12380": "9090,12380,2380", "2379, 2380": "2379, 2380"} {
		annotations := map[string]string{istioInbound: inherited}
		excludeTransferPort(annotations)
		if annotations[istioInbound] != want || annotations["traffic.sidecar.istio.io/excludeOutboundPorts"] != "2380" {
			t.Errorf("with the inherited ports %q, the annotations are %v", inherited, annotations)
		}
	}
}

// TestTransferPodLeavesMeshIfAllowed checks that a policy against exclusions does not prevent a restore.
func TestTransferPodLeavesMeshIfAllowed(t *testing.T) {
	for _, allowed := range []bool{true, false} {
		var created []bool
		clients := kubetest.Answering(t, func(r *http.Request) any {
			body, _ := io.ReadAll(r.Body)
			excludes := bytes.Contains(body, []byte(istioInbound))
			switch {
			case r.Method != http.MethodPost:
				return metav1.Status{Code: http.StatusNotFound}
			case excludes && !allowed:
				return metav1.Status{
					APIVersion: "v1", Kind: "Status", Status: metav1.StatusFailure, Code: http.StatusBadRequest,
					Message: `admission webhook "mesh.example.org" denied the request: exclusions are not allowed`,
				}
			}
			created = append(created, excludes)
			return corev1.Pod{}
		})
		r := &objects{set: aManifest(t, kubetest.EtcdSet), cluster: &model.Cluster{Key: model.Key{Name: "main"}}, t: &v1alpha1.EtcdMemberTask{}, agentImage: "agent"}
		r.t.Namespace, r.t.Spec.Config.Restore = "etcd", &v1alpha1.Restore{}
		pod, err := r.newPod("main-0", roleTarget)
		if err == nil {
			err = New(clients, "agent").createMaker(t.Context(), r, pod, "main-0")
		}
		if err != nil || len(created) != 1 || created[0] != allowed {
			t.Errorf("exclusions are allowed: %t; the created pods have them: %v; error: %v", allowed, created, err)
		}
	}
}
