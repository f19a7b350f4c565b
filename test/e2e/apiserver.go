package e2e

import (
	"context"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/kubernetes"
	"k8s.io/klog/v2"
	ctrllog "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/etcdmember/kubectl-etcdmember/test/apiserver"
)

// APIServer is an API server that a test has to itself.
type APIServer struct{ *apiserver.Server }

// StartAPIServer starts an API server that ends with the test.
func StartAPIServer(t *testing.T) *APIServer {
	t.Helper()
	return &APIServer{apiserver.Start(t)}
}

// Without a logger controller-runtime prints a stack trace, which looks like a crash.
func init() { ctrllog.SetLogger(klog.Background().V(2)) }

// Create creates a cluster-wide object as a field manager.
func (s *APIServer) Create(t *testing.T, r schema.GroupVersionResource, obj *unstructured.Unstructured, manager string) {
	t.Helper()
	if _, err := s.Dynamic.Resource(r).Create(t.Context(), obj, metav1.CreateOptions{FieldManager: manager}); err != nil {
		t.Fatal(err)
	}
}

// Namespace creates a namespace for a test. There are no controllers that would ever delete it.
func (s *APIServer) Namespace(t *testing.T, name string) string {
	t.Helper()
	obj := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "v1", "kind": "Namespace"}}
	obj.SetName(name)
	s.Create(t, Namespaces, obj, "test")
	return name
}

// StandIn fakes Kubernetes' controllers. It marks the controller's Deployment as available, and finalizes the controller's namespace after
// a deletion.
func (s *APIServer) StandIn(t *testing.T) {
	t.Helper()
	client, done := kubernetes.NewForConfigOrDie(s.Config), make(chan struct{})
	ctx, stop := context.WithCancel(context.WithoutCancel(t.Context()))
	t.Cleanup(func() { stop(); <-done })
	go func() {
		defer close(done)
		for ; ctx.Err() == nil; time.Sleep(50 * time.Millisecond) {
			if d, err := client.AppsV1().Deployments("etcdmember-system").Get(ctx, "etcdmember-controller", metav1.GetOptions{}); err == nil && d.Status.ObservedGeneration < d.Generation {
				n := *d.Spec.Replicas
				d.Status.ObservedGeneration, d.Status.Replicas, d.Status.UpdatedReplicas, d.Status.AvailableReplicas, d.Status.ReadyReplicas = d.Generation, n, n, n, n
				d.Status.Conditions = []appsv1.DeploymentCondition{ // Helm reads them.
					{Type: appsv1.DeploymentAvailable, Status: corev1.ConditionTrue, Reason: "MinimumReplicasAvailable"},
					{Type: appsv1.DeploymentProgressing, Status: corev1.ConditionTrue, Reason: "NewReplicaSetAvailable"},
				}
				_, _ = client.AppsV1().Deployments(d.Namespace).UpdateStatus(ctx, d, metav1.UpdateOptions{}) // A conflict is tried again.
			}
			if ns, err := client.CoreV1().Namespaces().Get(ctx, "etcdmember-system", metav1.GetOptions{}); err == nil && ns.DeletionTimestamp != nil {
				ns.Spec.Finalizers = nil
				_, _ = client.CoreV1().Namespaces().Finalize(ctx, ns, metav1.UpdateOptions{})
			}
		}
	}()
}
