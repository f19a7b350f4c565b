package statefulset

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// manifestLimit is the size, in bytes, above which a manifest is stored without field managers. The ConfigMap is limited to 1 MiB, and also
// contains the bootstrap record.
const manifestLimit = 256 << 10

// managers returns the field managers to store. The managers of the status are omitted, because the StatefulSet controller writes the
// status again.
func (m *Manifest) managers() []metav1.ManagedFieldsEntry {
	return slices.DeleteFunc(m.Object.GetManagedFields(), func(e metav1.ManagedFieldsEntry) bool { return e.Subresource == "status" })
}

// isSameManager reports whether two entries belong to the same manager. The API server keeps one entry for each manager.
func isSameManager(a, b metav1.ManagedFieldsEntry) bool {
	return a.Manager == b.Manager && a.Operation == b.Operation && a.APIVersion == b.APIVersion && a.Subresource == b.Subresource
}

// isOurs reports whether an entry records the create and patch requests of our controller.
func isOurs(e metav1.ManagedFieldsEntry) bool {
	return e.Manager == v1alpha1.FieldManagerController && e.Operation == metav1.ManagedFieldsOperationUpdate && e.Subresource == ""
}

// ownedBy returns the fields of an entry. The set is empty if the fields cannot be parsed.
func ownedBy(e metav1.ManagedFieldsEntry) *fieldpath.Set {
	fields := fieldpath.NewSet()
	if e.FieldsV1 == nil || fields.FromJSON(bytes.NewReader(e.FieldsV1.GetRawBytes())) != nil {
		return fieldpath.NewSet()
	}
	return fields
}

// withFields returns a copy of an entry with the given fields.
func withFields(e metav1.ManagedFieldsEntry, fields *fieldpath.Set) (metav1.ManagedFieldsEntry, error) {
	raw, err := fields.ToJSON()
	e.FieldsV1 = metav1.NewFieldsV1(string(raw))
	return e, err
}

// restoredManagers computes the field managers of a recreated StatefulSet, so that each manager owns the same fields as in the stored manifest. It
// returns nil if no ownership needs to change.
//
// Our controller keeps the update strategy while the task overrides it, so that applying the old value causes a conflict. The volume claim
// templates go back to their manager even if they were changed. They are one atomic list, so even applying the new values would conflict,
// because the applied list lacks the defaults.
func restoredManagers(kept, set *Manifest) ([]metav1.ManagedFieldsEntry, error) {
	now, before := set.Object.GetManagedFields(), kept.managers()
	ours := slices.IndexFunc(now, isOurs)
	if ours < 0 || len(before) == 0 {
		return nil, nil
	}
	changed := fieldpath.NewSet()
	if !reflect.DeepEqual(kept.Set.Spec.UpdateStrategy, set.Set.Spec.UpdateStrategy) {
		changed.Insert(fieldpath.MakePathOrDie("spec", "updateStrategy"))
	}
	own := ownedBy(now[ours])
	others := own.RecursiveDifference(changed)
	if i := slices.IndexFunc(before, isOurs); i >= 0 {
		others = others.Difference(ownedBy(before[i]))
	}
	if others.Empty() {
		return nil, nil
	}
	var err error
	if now[ours], err = withFields(now[ours], own.Difference(others)); err != nil {
		return nil, err
	}
	for _, e := range before {
		back := ownedBy(e).Intersection(others)
		if isOurs(e) || back.Empty() {
			continue
		}
		// A manager that has written to the recreated StatefulSet also keeps those fields.
		i := slices.IndexFunc(now, func(n metav1.ManagedFieldsEntry) bool { return isSameManager(n, e) })
		if i < 0 {
			i, now = len(now), append(now, e)
		} else {
			back = back.Union(ownedBy(now[i]))
		}
		if now[i], err = withFields(now[i], back); err != nil {
			return nil, err
		}
	}
	return now, nil
}

// restoreFieldManagers returns the fields of a recreated StatefulSet to their previous managers. Otherwise their next server-side apply would conflict,
// and fields that they remove from their manifests would never be deleted. A StatefulSet that another client has created is not changed.
func (c *Client) restoreFieldManagers(ctx context.Context, kept *Manifest, namespace, name string) error {
	return c.changeManagers(ctx, namespace, name, func(set *Manifest) ([]metav1.ManagedFieldsEntry, error) { return restoredManagers(kept, set) })
}

// changeManagers sets the field managers of a StatefulSet to the result of change. It does nothing if the result is nil.
func (c *Client) changeManagers(ctx context.Context, namespace, name string, change func(*Manifest) ([]metav1.ManagedFieldsEntry, error)) error {
	err := kubeclient.OnConflict(func() error {
		set, err := c.ReadSet(ctx, namespace, name)
		if err != nil || set == nil {
			return err
		}
		managers, err := change(set)
		if err != nil || managers == nil {
			return err
		}
		patch, err := json.Marshal(map[string]any{"metadata": map[string]any{
			"uid": set.SetUID, "resourceVersion": set.Object.GetResourceVersion(), "managedFields": managers,
		}})
		if err != nil {
			return err
		}
		_, err = c.api.Dynamic.Resource(Resource).Namespace(namespace).Patch(ctx, name, types.MergePatchType, patch, kubeclient.PatchOptions())
		return err
	})
	if err != nil && !apierrors.IsNotFound(err) {
		return fmt.Errorf("returning the fields of StatefulSet %s/%s to their managers: %w", namespace, name, err)
	}
	return nil
}

// DisownReplicas drops our ownership of the fields that a restore patches to stop the members. Otherwise the previous manager's next
// server-side apply with a different number of replicas would conflict. A refused request is ignored, so that the step that starts the
// members still succeeds.
func (c *Client) DisownReplicas(ctx context.Context, namespace, name string) error {
	err := c.disown(ctx, namespace, name, fieldpath.MakePathOrDie("spec", "replicas"), fieldpath.MakePathOrDie("spec", "template", "spec", "schedulingGates"))
	if kubeclient.IsRefusal(err) {
		return nil
	}
	return err
}

// disown drops our ownership of the fields, and of everything below them.
func (c *Client) disown(ctx context.Context, namespace, name string, fields ...fieldpath.Path) error {
	return c.changeManagers(ctx, namespace, name, func(set *Manifest) (managers []metav1.ManagedFieldsEntry, err error) {
		managers = set.Object.GetManagedFields()
		ours := slices.IndexFunc(managers, isOurs)
		if ours < 0 {
			return nil, nil
		}
		managers[ours], err = withFields(managers[ours], ownedBy(managers[ours]).RecursiveDifference(fieldpath.NewSet(fields...)))
		return managers, err
	})
}
