package volumes

import (
	"net/http"
	"path"
	"testing"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
)

// TestSelectedNode checks that a PVC of a class with immediate binding keeps its node only if the provisioner can read nodes.
func TestSelectedNode(t *testing.T) {
	const forbidden = `failed to get target node: nodes "node1" is forbidden: User "provisioner" cannot get resource "nodes"`
	for name, c := range map[string]struct {
		provisioner       string
		event             corev1.Event
		selected, removed bool
	}{
		"minikube":               {provisioner: minikubeProvisioner},
		"it reads the node":      {"example.org/disk", corev1.Event{Reason: "Provisioning"}, true, false},
		"it fails otherwise":     {"example.org/disk", corev1.Event{Reason: "ProvisioningFailed", Message: "the zone is full"}, true, false},
		"it may not read a node": {"example.org/nfs", corev1.Event{Reason: "ProvisioningFailed", Message: forbidden}, true, true},
	} {
		t.Run(name, func(t *testing.T) {
			claim := &corev1.PersistentVolumeClaim{Namespace: "etcd", Name: "new"}
			claim.Spec.StorageClassName = new("standard")
			patched := false
			clients := kubetest.Answering(t, func(r *http.Request) any {
				switch resource := path.Base(r.URL.Path); {
				case resource == "standard":
					return storagev1.StorageClass{Provisioner: c.provisioner}
				case resource == "events":
					return corev1.EventList{Items: []corev1.Event{c.event}}
				case r.Method == http.MethodGet:
					return metav1.Status{Code: http.StatusNotFound}
				}
				patched = patched || r.Method == http.MethodPatch
				return *claim
			})
			if err := New(clients).CreateStandIn(t.Context(), claim, "node1"); err != nil {
				t.Fatal(err)
			}
			if selected := claim.Annotations[AnnotationSelectedNode] == "node1"; selected != c.selected || patched != c.removed {
				t.Errorf("the node was selected: %t, and removed: %t", selected, patched)
			}
		})
	}
}
