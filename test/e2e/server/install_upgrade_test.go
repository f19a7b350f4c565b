package server

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/etcdmember/kubectl-etcdmember/internal/controller"
	"github.com/etcdmember/kubectl-etcdmember/internal/install/manifests"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/bootstrap"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// earlier is what the release before has left in a cluster.
type earlier struct {
	installed []*unstructured.Unstructured
	stored    map[schema.GroupVersionResource]*unstructured.Unstructured
}

// earlierRelease installs the release before, with the field managers of 'crd install' and 'kubectl apply --server-side' as its documentation
// described, and stores what a running roll of volumes had.
func (s *apiServer) earlierRelease(t *testing.T) earlier {
	t.Helper()
	e := earlier{stored: map[schema.GroupVersionResource]*unstructured.Unstructured{}}
	for _, obj := range e2e.YAMLObjects(t, "testdata/install/before.yaml") {
		manager := "kubectl"
		if obj.GetKind() == "CustomResourceDefinition" {
			manager = formerFieldManager
		}
		e.installed = append(e.installed, s.applyPart(t, obj, metav1.ApplyOptions{FieldManager: manager}))
	}
	s.Namespace(t, "stored")
	for _, obj := range e2e.YAMLObjects(t, "testdata/install/stored.yaml") {
		r := kinds[obj.GetKind()].resource
		resource := s.Dynamic.Resource(r).Namespace("stored")
		obj.SetFinalizers([]string{v1alpha1.FinalizerTask})
		// Strict: the release before knows each field.
		var made *unstructured.Unstructured
		e2e.Eventually(t, e2e.Settled, func() (err error) { // until its kind is served
			made, err = resource.Create(t.Context(), obj, metav1.CreateOptions{FieldManager: "test", FieldValidation: metav1.FieldValidationStrict})
			return err
		})
		made.Object["status"] = obj.Object["status"]
		e.stored[r] = e2e.MustGet[*unstructured.Unstructured](t)(resource.UpdateStatus(t.Context(), made, metav1.UpdateOptions{FieldManager: "test", FieldValidation: metav1.FieldValidationStrict}))
	}
	e.stored[e2e.ConfigMaps] = s.in(t, "stored", e2e.ConfigMaps, e2e.YAMLObjects(t, "testdata/install/record.yaml")[0])
	// It changed only the policy of a volume that it kept.
	s.volume(t, "pvc-1")
	s.merge(t, "", persistentVolumes, "pvc-1", `{"spec":{"persistentVolumeReclaimPolicy":"Retain","claimRef":{"namespace":"stored","name":"data-main-0","uid":"c1"}}}`)
	s.merge(t, "", persistentVolumes, "pvc-1", `{"status":{"phase":"Released"}}`, "status")
	e.stored[persistentVolumes] = s.get(t, "", persistentVolumes, "pvc-1")
	return e
}

// wantKept checks after an upgrade that nothing was made anew or changed, and that this release understands what is stored.
func (e earlier) wantKept(t *testing.T, s *apiServer) {
	t.Helper()
	for _, before := range e.installed {
		kind := e2e.MustGet[manifests.Kind](t)(manifests.KindOf(before))
		if s.get(t, before.GetNamespace(), kind.Resource(), before.GetName()).GetUID() != before.GetUID() {
			t.Errorf("%s %s was made anew", before.GetKind(), before.GetName())
		}
	}
	for r, before := range e.stored {
		if d := cmp.Diff(before.Object, s.get(t, before.GetNamespace(), r, before.GetName()).Object); d != "" {
			t.Errorf("%s has changed (-before +after):\n%s", before.GetName(), d)
		}
	}
	for _, r := range []schema.GroupVersionResource{v1alpha1.EtcdMemberResource, taskResource} {
		_, err := s.Dynamic.Resource(r).Namespace("stored").UpdateStatus(t.Context(), e.stored[r], metav1.UpdateOptions{DryRun: e2e.DryRunAll, FieldValidation: metav1.FieldValidationStrict})
		e2e.NoError(t, err)
	}
	e2e.WantError(t, s.runHook(t, "--check-uninstall"), "tasks need the controller", "task/"+e.stored[taskResource].GetName()+" -n stored")
	e2e.NoError(t, s.runHook(t, "--check-uninstall", "--namespaces=default"))
	record, key := e.stored[e2e.ConfigMaps], model.Key{Namespace: "stored", Kind: model.KindStatefulSet, Name: "main"}
	if record.GetName() != bootstrap.RecordName(key) || !bootstrap.IsRecord(record, key) || !bootstrap.IsComplete(record) {
		t.Errorf("the bootstrap record is not recognised: %v", record.Object)
	}
	if r := s.plugin(t, "archive", "list", "-n", "stored"); r.Code != 0 || !strings.Contains(r.Stdout, "pvc-1") || !strings.Contains(r.Stdout, "main-0") {
		t.Errorf("the kept volume is not listed: %+v", r)
	}
}

// runHook runs the controller's program as the chart's hook does.
func (s *apiServer) runHook(t *testing.T, args ...string) error {
	command := controller.NewCommand()
	command.SetArgs(append(args, "--kubeconfig="+s.Kubeconfig))
	return command.ExecuteContext(t.Context())
}

// applyPart applies an object of an installation.
func (s *apiServer) applyPart(t *testing.T, obj *unstructured.Unstructured, o metav1.ApplyOptions) *unstructured.Unstructured {
	t.Helper()
	kind := e2e.MustGet[manifests.Kind](t)(manifests.KindOf(obj))
	return e2e.MustGet[*unstructured.Unstructured](t)(s.Dynamic.Resource(kind.Resource()).Namespace(obj.GetNamespace()).Apply(t.Context(), obj.GetName(), obj, o))
}

// testSameObjects: where nothing is installed, the API server makes the same objects of the chart and of install.yaml.
func testSameObjects(t *testing.T, s *apiServer) {
	const namespace = "default"
	engine := exec.CommandContext(t.Context(), "go", "run", "./template", "../../../config/chart", namespace, "v1.2.3", "v1.36.0")
	engine.Dir, engine.Stderr = "../../../hack/tools/helm", os.Stderr
	chart := e2e.MustGet[[]byte](t)(engine.Output())
	// As the Makefile writes it.
	file := s.plugin(t, "install", "--dry-run=client", "-o", "yaml", "-n", namespace, "--image=ghcr.io/etcdmember/controller:v1.2.3", "--agent-image=ghcr.io/etcdmember/agent:v1.2.3")

	made := func(text []byte) map[string]any {
		path := filepath.Join(t.TempDir(), "objects.yaml")
		e2e.NoError(t, os.WriteFile(path, text, 0o600))
		all := map[string]any{}
		for _, obj := range e2e.YAMLObjects(t, path) {
			if len(obj.Object) == 0 || obj.GetKind() == "Namespace" { // Helm creates that itself
				continue
			}
			if obj.GetAnnotations()["helm.sh/hook"] != "" { // it is not installed
				continue
			}
			obj = s.applyPart(t, obj, metav1.ApplyOptions{FieldManager: "test", DryRun: e2e.DryRunAll})
			if obj.GetResourceVersion() != "" {
				t.Errorf("%s %s exists, and would hide what a manifest lacks", obj.GetKind(), obj.GetName())
			}
			for _, field := range []string{"uid", "creationTimestamp", "managedFields"} {
				unstructured.RemoveNestedField(obj.Object, "metadata", field)
			}
			unstructured.RemoveNestedField(obj.Object, "metadata", "annotations", "helm.sh/resource-policy")
			all[obj.GetKind()+" "+obj.GetName()] = obj.Object
		}
		return all
	}
	want := made([]byte(file.Stdout))
	if d := cmp.Diff(want, made(chart)); d != "" || len(want) < 30 {
		t.Errorf("%d objects (-install.yaml +chart):\n%s%s", len(want), d, file.Stderr)
	}
}
