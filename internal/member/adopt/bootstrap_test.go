package adopt

import (
	"bytes"
	"fmt"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	dynamicfake "k8s.io/client-go/dynamic/fake"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/bootstrap"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// report keeps what an Adopter reports.
type report struct{ bytes.Buffer }

func (r *report) Changed(obj *unstructured.Unstructured, verb string) error {
	r.Printf("%s %s", kubeapi.ObjectName(obj), verb)
	return nil
}
func (r *report) Deleted(obj *unstructured.Unstructured) error { return r.Changed(obj, "deleted") }
func (r *report) Printf(format string, a ...any)               { fmt.Fprintf(r, format+"\n", a...) }

// TestRefusedBootstrapIsOver: a member reports a cluster after the record was created. The bootstrap does not continue when its
// EtcdMember is gone.
func TestRefusedBootstrapIsOver(t *testing.T) {
	told := &unstructured.Unstructured{Object: map[string]any{
		"spec": map[string]any{"clusterRef": map[string]any{"kind": "StatefulSet", "name": "main"}}, "status": map[string]any{"id": "a", "clusterID": "c"},
	}}
	told.SetGroupVersionKind(v1alpha1.EtcdMemberKind)
	told.SetNamespace("ns")
	told.SetName("main-0")
	for _, dry := range []kubeapi.DryRun{kubeapi.DryRunNone, kubeapi.DryRunClient} {
		var out report
		a := &Adopter{Now: time.Now, Report: &out, DryRun: dry, FieldManager: "test", Namespace: "ns"}
		a.Client = dynamicfake.NewSimpleDynamicClientWithCustomListKinds(runtime.NewScheme(), map[schema.GroupVersionResource]string{
			v1alpha1.EtcdMemberResource: "EtcdMemberList", leaseResource: "LeaseList",
		}, told)
		c := bootstrap.Cluster{Key: model.Key{Namespace: "ns", Kind: model.KindStatefulSet, Name: "main"}, Members: []string{"main-0"}}
		w := bootstrap.Writer{Client: a.Client, FieldManager: "test"}
		record, err := w.Create(t.Context(), c, c.NewRecord("", time.Now()))
		if err != nil {
			t.Fatal(err)
		}
		p := &bootstrap.Procedure{Cluster: c, Writer: a.bootstrapWriter(), Simulate: dry == kubeapi.DryRunClient, Record: record}
		if err := a.givePermits(t.Context(), p, nil); !failure.IsRefused(err) || !strings.Contains(err.Error(), "member a of cluster c") {
			t.Errorf("it is not refused for the member: %v", err)
		}
		if record, err = w.Get(t.Context(), c); err != nil || bootstrap.IsComplete(record) != (dry == kubeapi.DryRunNone) {
			t.Errorf("dry run %q: %v, %v\n%s", dry, record, err, &out)
		}
	}
}
