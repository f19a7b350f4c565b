package cluster

import (
	"context"
	"encoding/json"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// tokenOf is the token that the kubelet has given to a pod's agent.
func (k *supervisedPods) tokenOf(t *testing.T, pod string) string {
	t.Helper()
	run := filepath.Dir(filepath.Dir(k.lab.VolumeOf(t, k.namespace(), "data-"+pod).Path))
	uid := string(k.etcd.GetPod(t, pod).UID)
	found := strings.Fields(k.lab.Exec(t, "sh", "-c", "ls "+run+"/nodes/*/kubelet/pods/"+uid+"/volumes/kubernetes.io~projected/*/token"))
	if len(found) != 1 {
		t.Fatalf("the tokens of pod %s are %v: want one", pod, found)
	}
	return strings.TrimSpace(k.lab.Exec(t, "cat", found[0]))
}

// TestSupervisorTokens: with the token that a member's agent really has, nothing can be said of another member, nor be asked of any.
// All that agents do works with the policies in force.
func TestSupervisorTokens(t *testing.T) {
	t.Parallel()
	k := startSupervisedPods(t, lab.EtcdOptions{})
	config := k.lab.RESTConfig()
	config.BearerToken, config.BearerTokenFile, config.Username, config.Password = k.tokenOf(t, "main-0"), "", "", ""
	config.CertData, config.CertFile, config.KeyData, config.KeyFile = nil, "", nil, ""
	client, err := dynamic.NewForConfig(config)
	if err != nil {
		t.Fatal(err)
	}
	members, leases := client.Resource(v1alpha1.EtcdMemberResource).Namespace(k.namespace()), client.Resource(e2e.Leases).Namespace(k.namespace())
	merge := func(name, patch string, subresources ...string) error {
		_, err := members.Patch(t.Context(), name, types.MergePatchType, []byte(patch), metav1.PatchOptions{}, subresources...)
		return err
	}
	renew := func(name string) error {
		patch := `{"spec":{"renewTime":"` + time.Now().UTC().Format(metav1.RFC3339Micro) + `"}}`
		_, err := leases.Patch(t.Context(), v1alpha1.HeartbeatLeaseName(name), types.MergePatchType, []byte(patch), metav1.PatchOptions{})
		return err
	}
	// withCondition is a patch that adds a condition to those that are there.
	withCondition := func(kind, status, reason string) string {
		u, err := k.Client.Resource(v1alpha1.EtcdMemberResource).Namespace(k.namespace()).Get(t.Context(), "main-0", metav1.GetOptions{})
		if err != nil {
			t.Fatal(err)
		}
		conditions, _, _ := unstructured.NestedSlice(u.Object, "status", "conditions")
		conditions = slices.DeleteFunc(conditions, func(c any) bool { return c.(map[string]any)["type"] == kind })
		conditions = append(conditions, map[string]any{"type": kind, "status": status, "reason": reason, "message": "m", "lastTransitionTime": time.Now().UTC().Format(time.RFC3339)})
		text, err := json.Marshal(map[string]any{"status": map[string]any{"conditions": conditions}})
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	for what, try := range map[string]func() error{
		"publish its own status": func() error { return merge("main-0", `{"status":{"dbSize":"1Mi"}}`, "status") },
		"renew its own Lease":    func() error { return renew("main-0") },
	} {
		if err := try(); err != nil {
			t.Errorf("it can't %s: %v", what, err)
		}
	}
	asked := map[string]func() error{
		"ask something of itself":      func() error { return merge("main-0", `{"spec":{"action":{"id":"x","type":"Hold"}}}`) },
		"ask something of another one": func() error { return merge("main-1", `{"spec":{"action":{"id":"x","type":"Hold"}}}`) },
		"drop its permit":              func() error { return merge("main-0", `{"spec":{"bootstrap":null}}`) },
		"accept a volume": func() error {
			return merge("main-0", `{"metadata":{"annotations":{"`+v1alpha1.AnnotationAcceptVolume+`":"x"}}}`)
		},
		"create an EtcdMember": func() error {
			another := &unstructured.Unstructured{Object: map[string]any{
				"apiVersion": "druid.gardener.cloud/v1alpha1", "kind": "EtcdMember", "metadata": map[string]any{"name": "main-9"},
				"spec": map[string]any{"podName": "main-9", "clusterRef": map[string]any{"kind": "StatefulSet", "name": "main"}},
			}}
			_, err := members.Create(t.Context(), another, metav1.CreateOptions{})
			return err
		},
		"delete an EtcdMember": func() error { return members.Delete(t.Context(), "main-1", metav1.DeleteOptions{}) },
	}
	for what, try := range map[string]func() error{
		"publish another one's status": func() error { return merge("main-1", `{"status":{"dbSize":"1Mi"}}`, "status") },
		"apply another one's status": func() error {
			force := true
			body := `{"apiVersion":"druid.gardener.cloud/v1alpha1","kind":"EtcdMember","metadata":{"name":"main-1"},"status":{"dbSize":"1Mi"}}`
			_, err := members.Patch(t.Context(), "main-1", types.ApplyPatchType, []byte(body), metav1.PatchOptions{FieldManager: v1alpha1.FieldManagerAgent, Force: &force}, "status")
			return err
		},
		"renew another one's Lease": func() error { return renew("main-1") },
		"write the controller's conditions": func() error {
			return merge("main-0", withCondition("ClusterReady", "True", "x"), "status")
		},
		"write the controller's verdict": func() error {
			return merge("main-0", withCondition(v1alpha1.ConditionReady, "Unknown", v1alpha1.ReadyReasonPublisherLost), "status")
		},
		"forget the use of its permit": func() error { return merge("main-0", `{"status":{"bootstrapPermitUsed":null}}`, "status") },
	} {
		if err := try(); !apierrors.IsForbidden(err) {
			t.Errorf("it may %s: %v", what, err)
		} else {
			t.Logf("it may not %s: %.160s", what, err.Error())
		}
	}

	for what, try := range asked {
		if err := try(); !apierrors.IsForbidden(err) {
			t.Errorf("it may %s: %v", what, err)
		}
	}
	// Whatever RBAC grants by mistake, the policies don't.
	rights := k.lab.Client().RbacV1()
	if _, err := rights.Roles(k.namespace()).Create(t.Context(), &rbacv1.Role{
		Name:  "by-mistake",
		Rules: []rbacv1.PolicyRule{{APIGroups: []string{v1alpha1.GroupVersion.Group}, Resources: []string{"etcdmembers"}, Verbs: []string{"*"}}},
	}, metav1.CreateOptions{}); err != nil {
		t.Fatal(err)
	}
	if _, err := rights.RoleBindings(k.namespace()).Create(t.Context(), &rbacv1.RoleBinding{
		Name:     "by-mistake",
		RoleRef:  rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "Role", Name: "by-mistake"},
		Subjects: []rbacv1.Subject{{Kind: rbacv1.ServiceAccountKind, Name: k.etcd.ServiceAccount(), Namespace: k.namespace()}},
	}, metav1.CreateOptions{}); err != nil {
		t.Fatal(err)
	}
	for what, try := range asked {
		e2e.WaitFor(t, e2e.Settled, "the policies don't let it "+what, func(context.Context) error {
			err := try()
			if err == nil {
				t.Fatalf("it may %s", what)
			}
			if !apierrors.IsForbidden(err) || !strings.Contains(err.Error(), "ValidatingAdmissionPolicy") {
				return err // RBAC has not heard of it yet.
			}
			return nil
		})
	}

	// With all that in force, a member that loses its data comes back, and all publish and are alive.
	before, err := k.get(t.Context(), "main-1")
	if err != nil {
		t.Fatal(err)
	}
	k.wipe(t, "main-1")
	k.wantAnotherID(t, "main-1", before.Status.ID)
	k.serving(t, "all members serve")
	e2e.WaitFor(t, e2e.Settled, "kubectl etcdmember status is healthy", func(context.Context) error {
		if r := k.plugin(t, "status", "--exit-code"); r.Code != 0 {
			return fmt.Errorf("%+v", r)
		}
		return nil
	})
}
