package executor

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/listserver"
)

// The garbage collector completes the task's own deletion of the StatefulSet between the list and the read of the manifest.
func TestStatefulSetDisappearsBetweenReads(t *testing.T) {
	objects := listserver.Start(t, `{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: main, namespace: shop, uid: old}, spec: {replicas: 0}}`)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasSuffix(r.URL.Path, "/statefulsets/main") {
			objects.Set(t, "")
			http.NotFound(w, r)
			return
		}
		objects.ServeHTTP(w, r)
	}))
	defer server.Close()
	h, err := newActuator(Options{Config: &rest.Config{Host: server.URL, QPS: -1}})
	if err != nil {
		t.Fatal(err)
	}
	roll := &v1alpha1.EtcdMemberTask{}
	roll.Namespace, roll.Spec.Config.RollVolumes = "shop", &v1alpha1.RollVolumes{}
	roll.Spec.ClusterRef.Kind, roll.Spec.ClusterRef.Name = "StatefulSet", "main"
	roll.Status.Steps = []v1alpha1.TaskStep{{Name: string(step.OrphanSet)}}

	c, _, err := h.observe(t.Context(), roll)
	if err != nil {
		t.Fatalf("observe returned an error, which the user would see during a good roll: %v", err)
	}
	if !c.NoSet {
		t.Error("the cluster still has the deleted StatefulSet")
	}
}
