package e2e

import (
	"context"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/util/csaupgrade"
)

// fluxManager is the field manager of Flux's kustomize-controller.
const fluxManager = "kustomize-controller"

// FakeFlux reconciles one object as Flux's kustomize-controller does.
type FakeFlux struct {
	client   dynamic.ResourceInterface
	manifest *unstructured.Unstructured
}

// NewFakeFlux returns a fake whose manifest has the labels and the spec of obj, and no annotations.
func NewFakeFlux(client dynamic.ResourceInterface, obj *unstructured.Unstructured) *FakeFlux {
	manifest := &unstructured.Unstructured{Object: map[string]any{"spec": obj.DeepCopy().Object["spec"]}}
	manifest.SetGroupVersionKind(obj.GroupVersionKind())
	manifest.SetName(obj.GetName())
	manifest.SetLabels(obj.GetLabels())
	return &FakeFlux{client: client, manifest: manifest}
}

// Reconcile takes over the fields of all managers whose names start with "kubectl", and then applies the manifest by force. The API server
// removes any such field that the manifest lacks.
func (f *FakeFlux) Reconcile(ctx context.Context) error {
	live, err := f.client.Get(ctx, f.manifest.GetName(), metav1.GetOptions{})
	if err != nil {
		return err
	}
	fields, managers := live.GetManagedFields(), sets.New[string]()
	for i := range fields {
		if e := &fields[i]; strings.HasPrefix(e.Manager, "kubectl") && e.Subresource == "" {
			// The library merges only entries whose operation is Update.
			e.Manager, e.Operation = e.Manager+string(e.Operation), metav1.ManagedFieldsOperationUpdate
			managers.Insert(e.Manager)
		}
	}
	live.SetManagedFields(fields)
	patch, err := csaupgrade.UpgradeManagedFieldsPatch(live, managers, fluxManager)
	if err == nil && patch != nil {
		_, err = f.client.Patch(ctx, live.GetName(), types.JSONPatchType, patch, metav1.PatchOptions{FieldManager: fluxManager})
	}
	if err != nil {
		return err
	}
	_, err = f.client.Apply(ctx, live.GetName(), f.manifest, metav1.ApplyOptions{FieldManager: fluxManager, Force: true})
	return err
}
