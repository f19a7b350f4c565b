package server

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	authenticationv1 "k8s.io/api/authentication/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/internal/controller"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

var (
	claimResource = schema.GroupVersionResource{Version: "v1", Resource: "persistentvolumeclaims"}
	eventResource = schema.GroupVersionResource{Version: "v1", Resource: "events"}
)

// controllerSystem is the namespace that the controller runs in.
const controllerSystem = "etcdmember-system"

// controllerPlace has what the controller needs on an API server: our kinds, config/rbac, config/admission in force, and
// its ServiceAccount with the ClusterRole bound.
func (s *apiServer) controllerPlace(t *testing.T) {
	t.Helper()
	if r := s.plugin(t, "crd", "install"); r.Code != 0 {
		t.Fatalf("crd install: %+v", r)
	}
	s.rbac(t)
	s.policies(t)
	s.Namespace(t, controllerSystem)
	s.account(t, controllerSystem, "etcdmember-controller")
	clients := kubernetes.NewForConfigOrDie(s.Config).RbacV1()
	subject := []rbacv1.Subject{{Kind: rbacv1.ServiceAccountKind, Name: "etcdmember-controller"}} // kustomize adds the namespace
	for _, obj := range e2e.YAMLObjects(t, "../../../config/controller/rbac.yaml") {
		var err error
		switch obj.GetKind() {
		case "ClusterRoleBinding":
			b := &rbacv1.ClusterRoleBinding{}
			e2e.Convert(t, obj, b)
			if d := cmp.Diff(subject, b.Subjects); d != "" {
				t.Errorf("%s binds others (-want +got):\n%s", b.Name, d)
			}
			b.Subjects[0].Namespace = controllerSystem
			_, err = clients.ClusterRoleBindings().Create(t.Context(), b, metav1.CreateOptions{})
		case "Role":
			r := &rbacv1.Role{}
			e2e.Convert(t, obj, r)
			_, err = clients.Roles(controllerSystem).Create(t.Context(), r, metav1.CreateOptions{})
		case "RoleBinding":
			b := &rbacv1.RoleBinding{}
			e2e.Convert(t, obj, b)
			b.Subjects[0].Namespace = controllerSystem
			_, err = clients.RoleBindings(controllerSystem).Create(t.Context(), b, metav1.CreateOptions{})
		}
		if err != nil {
			t.Fatal(err)
		}
	}
}

// controllerConfig is access by a token of the controller's ServiceAccount that is bound to a pod of this name, as a kubelet
// mounts it.
func (s *apiServer) controllerConfig(t *testing.T, pod string) *rest.Config {
	t.Helper()
	made := s.in(t, controllerSystem, podResource, &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "v1", "kind": "Pod", "metadata": map[string]any{"name": pod},
		"spec": map[string]any{"serviceAccountName": "etcdmember-controller", "containers": []any{map[string]any{"name": "controller", "image": "controller"}}},
	}})
	request := &authenticationv1.TokenRequest{Spec: authenticationv1.TokenRequestSpec{
		BoundObjectRef: &authenticationv1.BoundObjectReference{APIVersion: "v1", Kind: "Pod", Name: pod, UID: made.GetUID()},
	}}
	answer, err := kubernetes.NewForConfigOrDie(s.Config).CoreV1().ServiceAccounts(controllerSystem).CreateToken(t.Context(), "etcdmember-controller", request, metav1.CreateOptions{})
	if err != nil {
		t.Fatal(err)
	}
	cfg := rest.AnonymousClientConfig(s.Config)
	cfg.BearerToken, cfg.QPS, cfg.Burst = answer.Status.Token, 200, 400
	cfg.UserAgent = "etcdmember-controller/" + pod
	return cfg
}

// startController runs a controller in this process until the test ends, or stop is called.
func startController(t *testing.T, cfg *rest.Config, m controller.ManagerOptions, o controller.Options) (stop func()) {
	t.Helper()
	m.MetricsAddress, m.ProbeAddress = "0", "0"
	mgr, err := controller.NewManager(cfg, m)
	if err != nil {
		t.Fatal(err)
	}
	if err := controller.Setup(tracedManager{mgr}, o); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- mgr.Start(ctx) }()
	stop = sync.OnceFunc(func() {
		cancel()
		if err := <-ended; err != nil {
			t.Errorf("the controller ended: %v", err)
		}
	})
	t.Cleanup(stop)
	return stop
}

// keptSet is a StatefulSet whose members the controller keeps.
func keptSet(t *testing.T, name string, replicas int64, change ...func(*unstructured.Unstructured)) *unstructured.Unstructured {
	t.Helper()
	obj := statefulSet(t, name, "etcd:3.7.3", change...)
	set(t, obj, replicas, "spec", "replicas")
	obj.SetLabels(map[string]string{v1alpha1.LabelCluster: v1alpha1.LabelClusterTrue})
	return obj
}

func withBootstrap(obj *unstructured.Unstructured) {
	obj.SetAnnotations(map[string]string{v1alpha1.AnnotationBootstrap: "true"})
}

// wantMembers waits until a namespace has exactly these EtcdMembers, and a heartbeat Lease of each.
func (s *apiServer) wantMembers(t *testing.T, namespace string, want ...string) {
	t.Helper()
	e2e.Eventually(t, e2e.Settled, func() error {
		if d := cmp.Diff(want, s.names(t, namespace, v1alpha1.EtcdMemberResource), cmpopts.EquateEmpty()); d != "" {
			return fmt.Errorf("EtcdMembers (-want +got):\n%s", d)
		}
		var wantLeases []string
		for _, name := range want {
			wantLeases = append(wantLeases, v1alpha1.HeartbeatLeaseName(name))
		}
		beats, err := s.Dynamic.Resource(e2e.Leases).Namespace(namespace).List(t.Context(), metav1.ListOptions{LabelSelector: v1alpha1.LabelComponent + "=" + v1alpha1.ComponentHeartbeat})
		if err != nil {
			return err
		}
		var got []string
		for _, l := range beats.Items {
			got = append(got, l.GetName())
		}
		if d := cmp.Diff(wantLeases, got, cmpopts.EquateEmpty()); d != "" {
			return fmt.Errorf("Leases (-want +got):\n%s", d)
		}
		return nil
	})
}

// wantEvent waits for an Event in a namespace with that reason and text.
func (s *apiServer) wantEvent(t *testing.T, namespace, reason, text string) {
	t.Helper()
	e2e.Eventually(t, e2e.Settled, func() error {
		list, err := s.Dynamic.Resource(eventResource).Namespace(namespace).List(t.Context(), metav1.ListOptions{})
		if err != nil {
			return err
		}
		var said []string
		for _, e := range list.Items {
			message, _, _ := unstructured.NestedString(e.Object, "message")
			is, _, _ := unstructured.NestedString(e.Object, "reason")
			if is == reason && strings.Contains(message, text) {
				return nil
			}
			said = append(said, is+": "+message)
		}
		return fmt.Errorf("no Event %s with %q among:\n%s", reason, text, strings.Join(said, "\n"))
	})
}

func (s *apiServer) memberOf(t *testing.T, namespace, name string) *v1alpha1.EtcdMember {
	t.Helper()
	m := &v1alpha1.EtcdMember{}
	e2e.Convert(t, s.get(t, namespace, v1alpha1.EtcdMemberResource, name), m)
	return m
}

// wantCondition waits for a condition of a member.
func (s *apiServer) wantCondition(t *testing.T, namespace, member, kind, want string) {
	t.Helper()
	e2e.Eventually(t, e2e.Settled, func() error {
		obj, err := s.Dynamic.Resource(v1alpha1.EtcdMemberResource).Namespace(namespace).Get(t.Context(), member, metav1.GetOptions{})
		if err != nil {
			return err
		}
		m := &v1alpha1.EtcdMember{}
		e2e.Convert(t, obj, m)
		c := meta.FindStatusCondition(m.Status.Conditions, kind)
		if c == nil {
			if want == "" {
				return nil
			}
			return fmt.Errorf("%s has no condition %s", member, kind)
		}
		if got := string(c.Status) + "/" + c.Reason; got != want {
			return fmt.Errorf("%s of %s is %s (%s), want %s", kind, member, got, c.Message, want)
		}
		return nil
	})
}

// publishAs publishes a status as a member's agent would, and renews its heartbeat.
func (s *apiServer) publishAs(t *testing.T, namespace, member, status string) {
	t.Helper()
	now := time.Now().UTC().Format("2006-01-02T15:04:05.000000Z")
	body := `{"apiVersion":"druid.gardener.cloud/v1alpha1","kind":"EtcdMember","metadata":{"name":"` + member + `"},"status":` + strings.ReplaceAll(status, "NOW", now) + `}`
	if _, err := s.Dynamic.Resource(v1alpha1.EtcdMemberResource).Namespace(namespace).Patch(t.Context(), member, types.ApplyPatchType, []byte(body),
		metav1.PatchOptions{FieldManager: v1alpha1.FieldManagerAgent, Force: new(true)}, "status"); err != nil {
		t.Fatal(err)
	}
	s.beat(t, namespace, member)
}

// beat renews a heartbeat.
func (s *apiServer) beat(t *testing.T, namespace, member string) {
	t.Helper()
	now := time.Now().UTC().Format("2006-01-02T15:04:05.000000Z")
	s.merge(t, namespace, e2e.Leases, v1alpha1.HeartbeatLeaseName(member), `{"spec":{"holderIdentity":"test","renewTime":"`+now+`"}}`)
}

// votingStatus is that of a voter that serves.
func votingStatus(id, subState string) string {
	return `{"id":"` + id + `","clusterID":"c1","state":"Started","subState":"` + subState + `","publishedAt":"NOW","publishedBy":{"type":"Agent"},` +
		`"conditions":[{"type":"Ready","status":"True","reason":"Serving","message":"","lastTransitionTime":"2026-12-01T00:00:00Z"}]}`
}

// unservingStatus is that of a voter that does not serve.
func unservingStatus(id string) string {
	return strings.ReplaceAll(strings.ReplaceAll(votingStatus(id, "Follower"), `"True"`, `"False"`), "Serving", "NotAnswering")
}
