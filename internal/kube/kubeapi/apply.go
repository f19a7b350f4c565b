package kubeapi

import (
	"context"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/util/csaupgrade"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// formerManager is the plugin's default field manager in earlier releases.
const formerManager = "kubectl-etcdmember"

// takeOverAttempts limits how often TakeOver tries to change an object that other clients keep changing.
const takeOverAttempts = 5

// Apply is a server-side apply by the plugin. live is the object as it was read, or nil if the object does not exist.
//
// The plugin's default field manager first takes over the fields that earlier releases have applied. Otherwise a changed field would be a
// conflict, and a field that is no longer applied would stay.
func Apply(ctx context.Context, client dynamic.ResourceInterface, live, want *unstructured.Unstructured, options metav1.ApplyOptions) (*unstructured.Unstructured, error) {
	if options.FieldManager == v1alpha1.FieldManagerCLI && live != nil && isAppliedBy(live, formerManager) {
		if len(options.DryRun) > 0 {
			// A dry run must not change the managers. Applying under the former name has the same result.
			options.FieldManager = formerManager
		} else if err := TakeOver(ctx, client, live, []string{formerManager}, nil); err != nil {
			return nil, err
		}
	}
	return client.Apply(ctx, want.GetName(), want, options)
}

// IsAppliedByPlugin reports whether this or an earlier release of the plugin has applied the object under its default field manager.
func IsAppliedByPlugin(obj *unstructured.Unstructured) bool {
	return isAppliedBy(obj, v1alpha1.FieldManagerCLI) || isAppliedBy(obj, formerManager)
}

func isAppliedBy(obj *unstructured.Unstructured, manager string) bool {
	return slices.ContainsFunc(obj.GetManagedFields(), func(e metav1.ManagedFieldsEntry) bool {
		return e.Manager == manager && e.Operation == metav1.ManagedFieldsOperationApply
	})
}

// TakeOver moves fields to the plugin's default field manager. appliers are managers with the operation Apply, and updaters are managers with the
// operation Update. TakeOver sends no request if these managers own no fields of live.
func TakeOver(ctx context.Context, client dynamic.ResourceInterface, live *unstructured.Unstructured, appliers, updaters []string) error {
	for attempt := 1; ; attempt++ {
		patch, err := takeOverPatch(live, appliers, updaters)
		if err != nil || patch == nil {
			return err
		}
		_, err = client.Patch(ctx, live.GetName(), types.JSONPatchType, patch, metav1.PatchOptions{FieldManager: v1alpha1.FieldManagerCLI})
		if !apierrors.IsConflict(err) || attempt == takeOverAttempts {
			return err
		}
		current, err := client.Get(ctx, live.GetName(), metav1.GetOptions{})
		if err != nil {
			return err
		}
		if current.GetUID() != live.GetUID() {
			return fmt.Errorf("%s was deleted and created again meanwhile; run the command again", ObjectName(live))
		}
		live = current
	}
}

// takeOverPatch returns the patch of an object's managed fields, or nil if there is nothing to take over.
func takeOverPatch(live *unstructured.Unstructured, appliers, updaters []string) ([]byte, error) {
	live = live.DeepCopy()
	fields, from := live.GetManagedFields(), sets.New(updaters...)
	for i := range fields {
		// The library knows only client-side apply, whose operation is Update. The temporary name keeps the entry apart from
		// real updates by the same manager.
		if e := &fields[i]; slices.Contains(appliers, e.Manager) && e.Operation == metav1.ManagedFieldsOperationApply && e.Subresource == "" {
			e.Manager, e.Operation = e.Manager+"-server-side-apply", metav1.ManagedFieldsOperationUpdate
			from.Insert(e.Manager)
		}
	}
	live.SetManagedFields(fields)
	return csaupgrade.UpgradeManagedFieldsPatch(live, from, v1alpha1.FieldManagerCLI)
}
