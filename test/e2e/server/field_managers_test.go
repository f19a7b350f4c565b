package server

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/etcdmember/kubectl-etcdmember/internal/controller"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/source"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/declarations"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/statefulset"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// formerFieldManager is the plugin's default field manager in earlier releases.
const formerFieldManager = "kubectl-etcdmember"

// TestFieldManagers checks that what we write survives Flux, and that the fields of earlier releases are still managed.
func TestFieldManagers(t *testing.T) {
	t.Parallel()
	s := startAPIServer(t)
	s.controllerPlace(t)
	t.Run("annotations survive Flux", func(t *testing.T) { testAnnotationsSurviveFlux(t, s) })
	t.Run("a task records declarations", func(t *testing.T) { testTaskRecordsDeclarations(t, s) })
	t.Run("adopt takes over from the former manager", func(t *testing.T) {
		ns := rollable(t, s, "former")
		s.wantTakeOver(t, ns, v1alpha1.EtcdMemberResource, "main-0", v1alpha1.LabelComponent, func(flags ...string) e2e.Result {
			return s.plugin(t, append([]string{"adopt", "main", "-n", ns}, flags...)...)
		})
	})
	t.Run("crd install takes over from the former manager", func(t *testing.T) {
		s.wantTakeOver(t, "", e2e.CRDs, e2e.MembersCRD, v1alpha1.LabelPartOf, func(flags ...string) e2e.Result {
			return s.plugin(t, append([]string{"crd", "install"}, flags...)...)
		})
	})
}

func testAnnotationsSurviveFlux(t *testing.T, s *apiServer) {
	ns := rollable(t, s, "flux")
	set := s.get(t, ns, e2e.StatefulSets, "main")
	flux := e2e.NewFakeFlux(s.Dynamic.Resource(e2e.StatefulSets).Namespace(ns), set)
	e2e.NoError(t, flux.Reconcile(t.Context()))
	wantAfterFlux := func(want ...string) {
		t.Helper()
		e2e.NoError(t, flux.Reconcile(t.Context()))
		if got := slices.Sorted(maps.Keys(s.get(t, ns, e2e.StatefulSets, "main").GetAnnotations())); !slices.Equal(got, want) {
			t.Errorf("the StatefulSet has the annotations %v, want %v", got, want)
		}
	}
	schedule := []string{"defrag", "main", "-n", ns, "--schedule=0 3 * * *"}

	s.kubectl(t, t.TempDir(), "annotate", "sts", "main", "-n", ns, "example.com/by=kubectl").Contains(t, 0)
	s.plugin(t, append(schedule, "--field-manager=kubectl-mine")...).Contains(t, 0)
	wantAfterFlux()

	s.plugin(t, schedule...).Contains(t, 0)
	s.kubectl(t, t.TempDir(), strings.Fields(safety.OwnerOf(s.get(t, ns, e2e.StatefulSets, "main")).Declare)[1:]...).Contains(t, 0)
	wantAfterFlux(v1alpha1.AnnotationDefragSchedule, v1alpha1.AnnotationOwnerPaused)
}

// testTaskRecordsDeclarations uses a restore, because a restore takes its first step although no member runs.
func testTaskRecordsDeclarations(t *testing.T, s *apiServer) {
	ns := rollable(t, s, "declared", func(set *unstructured.Unstructured) {
		set.SetAnnotations(map[string]string{v1alpha1.AnnotationHarmlessPreStop: "true", v1alpha1.AnnotationOwnerPaused: "uid", "example.com/other": "x"})
	})
	startController(t, s.controllerConfig(t, "declared"), controller.ManagerOptions{Namespaces: []string{ns}}, controller.Options{AgentImage: "registry.example/agent"})
	s.plugin(t, "restore", "main", "-n", ns, "--yes", "--timeout=2m").Contains(t, 3, "Rejected (DataDirNotKnown)")
	want := []v1alpha1.TaskDeclaration{{Kind: v1alpha1.ClusterKindStatefulSet, Annotation: v1alpha1.AnnotationHarmlessPreStop, Value: "true"}}
	if diff := cmp.Diff(want, s.tasks(t, ns)[0].Status.Declarations); diff != "" {
		t.Errorf("status.declarations (-want +got):\n%s", diff)
	}

	// Both readers of the StatefulSet see a recorded annotation that the StatefulSet does not have.
	task := s.tasks(t, ns)[0]
	task.Status.Declarations[0].Annotation, task.Status.Declarations[0].Value = v1alpha1.AnnotationCASecret, "recorded"
	ctx, key := declarations.NewContext(t.Context(), &task), model.Key{Kind: model.KindStatefulSet, Namespace: ns, Name: "main"}
	server := e2e.MustGet[*source.Server](t)(source.NewServer(s.Config))
	objects := e2e.MustGet[*source.Set](t)(server.Read(ctx, source.ReadOptions{Namespace: ns, StatefulSets: []model.Key{key}, Now: time.Now}))
	if got := objects.Clusters(key)[0].Access.CASecret; got != "recorded" {
		t.Errorf("the CA is read from Secret %q, want the recorded Secret", got)
	}
	sets := statefulset.New(e2e.MustGet[*kubeclient.Clients](t)(kubeclient.New(s.Config)))
	set := e2e.MustGet[*statefulset.Manifest](t)(sets.ReadSet(ctx, ns, "main"))
	if read, written := set.Set.Annotations[v1alpha1.AnnotationCASecret], set.Object.GetAnnotations()[v1alpha1.AnnotationCASecret]; read != "recorded" || written != "" {
		t.Errorf("the task reads the annotation as %q and would write it as %q, want the recorded value and none", read, written)
	}
}

// wantTakeOver makes an object look as if an earlier release had applied it, with another value of a label and with an obsolete label. It then checks
// that a dry run of the command changes nothing, and that the command corrects both labels without a conflict.
func (s *apiServer) wantTakeOver(t *testing.T, ns string, r schema.GroupVersionResource, name, label string, command func(flags ...string) e2e.Result) {
	t.Helper()
	client, want := s.Dynamic.Resource(r).Namespace(ns), s.get(t, ns, r, name)
	earlier := &unstructured.Unstructured{}
	earlier.SetGroupVersionKind(want.GroupVersionKind())
	earlier.SetName(name)
	earlier.SetLabels(map[string]string{label: want.GetLabels()[label], "example.com/obsolete": "true"})
	if r == v1alpha1.EtcdMemberResource { // The other commands recognize their objects by this label.
		earlier.SetLabels(map[string]string{label: "earlier", "example.com/obsolete": "true"})
	}
	earlier = e2e.MustGet[*unstructured.Unstructured](t)(client.Apply(t.Context(), name, earlier, metav1.ApplyOptions{FieldManager: formerFieldManager, Force: true}))

	command("--dry-run=server").Contains(t, 0, name+" configured")
	if got := s.get(t, ns, r, name); got.GetResourceVersion() != earlier.GetResourceVersion() {
		t.Errorf("a dry run has changed %s", name)
	}
	command().Contains(t, 0, name+" configured")
	got := s.get(t, ns, r, name)
	if diff := cmp.Diff(want.GetLabels(), got.GetLabels()); diff != "" {
		t.Errorf("labels of %s (-want +got):\n%s", name, diff)
	}
	for _, e := range got.GetManagedFields() {
		if strings.HasPrefix(e.Manager, "kubectl") {
			t.Errorf("%s still has fields of %s", name, e.Manager)
		}
	}
}
