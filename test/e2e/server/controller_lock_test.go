package server

import (
	"context"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/etcdmember/kubectl-etcdmember/internal/controller"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// TestLockIsHandedOver checks that a controller which shuts down frees the locks of its tasks for the next controller.
func TestLockIsHandedOver(t *testing.T) {
	t.Parallel()
	s := startAPIServer(t)
	s.controllerPlace(t)
	ns := rollable(t, s, "handover")
	name := s.ask(t, ns)
	s.merge(t, ns, taskResource, name, `{"spec":{"desired":"Paused"}}`)
	stop := startController(t, s.controllerConfig(t, "leader"), controller.ManagerOptions{}, controller.Options{})
	e2e.WaitFor(t, e2e.Settled, "the task has the lock", func(context.Context) error {
		if s.tasks(t, ns)[0].Status.Phase != v1alpha1.TaskPaused {
			return e2e.ErrNotYet
		}
		return nil
	})
	stop()
	lease := s.get(t, ns, e2e.Leases, v1alpha1.TaskLockName(s.tasks(t, ns)[0].Spec.ClusterRef))
	holder, _, _ := unstructured.NestedString(lease.Object, "spec", "holderIdentity")
	if task := lease.GetAnnotations()[v1alpha1.AnnotationTask]; holder != "" || !strings.HasPrefix(task, name+"/") {
		t.Errorf("the lock is held by %q for task %q, want no holder and task %s", holder, task, name)
	}
}
