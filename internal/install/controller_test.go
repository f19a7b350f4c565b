package install

import (
	"strings"
	"testing"

	"k8s.io/client-go/dynamic/fake"
	"k8s.io/client-go/kubernetes/scheme"

	"github.com/etcdmember/kubectl-etcdmember/internal/install/manifests"
)

func TestControllerDown(t *testing.T) {
	const scale = "kubectl scale deployment etcdmember-controller -n etcdmember-system --replicas=1"
	for _, c := range []struct {
		replicas, available int64
		cure                string
	}{
		{1, 1, ""},
		{1, 0, "find out why: kubectl describe pods -n etcdmember-system -l app.kubernetes.io/name=etcdmember-controller"},
		{0, 0, "start the controller: " + scale},
	} {
		d := newObject("apps/v1", "Deployment", manifests.DefaultNamespace, manifests.ControllerName)
		d.Object["spec"], d.Object["status"] = map[string]any{"replicas": c.replicas}, map[string]any{"observedGeneration": int64(1), "availableReplicas": c.available}
		var o Installer
		o.Client, o.Namespace = fake.NewSimpleDynamicClient(scheme.Scheme, d), manifests.DefaultNamespace
		if got, err := FindController(t.Context(), o.Client); err != nil || got.Cure != c.cure || (got.Down == "") != (c.cure == "") {
			t.Errorf("%+v: got %+v, %v", c, got, err)
		}
		if c.replicas == 0 {
			if err := o.WaitForController(t.Context()); err == nil || !strings.HasSuffix(err.Error(), scale) {
				t.Errorf("install ends with %v, want the command that scales it", err)
			}
		}
	}
}
