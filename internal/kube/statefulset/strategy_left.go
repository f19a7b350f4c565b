package statefulset

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A task can end while a rolling update would still break members. The StatefulSet then keeps OnDelete, and an annotation has the original strategy
// for the task that finishes the work. No field manager owns either, so the owner's next apply does not conflict (rule 18).

var strategyFields = []fieldpath.Path{
	fieldpath.MakePathOrDie("spec", "updateStrategy"),
	fieldpath.MakePathOrDie("metadata", "annotations", v1alpha1.AnnotationOriginalStrategy),
}

// leaveStrategy records the strategy of the stored manifest on the StatefulSet, if the task's override is still in place.
func (c *Client) leaveStrategy(ctx context.Context, kept *Manifest, cluster model.Key) error {
	if cluster.Kind == model.KindEtcd {
		return nil // etcd-druid sets its own strategy at the next reconciliation.
	}
	const onDelete = string(appsv1.OnDeleteStatefulSetStrategyType)
	set, err := c.ReadSet(ctx, cluster.Namespace, cluster.Name)
	if err != nil || set == nil || set.Strategy() != onDelete {
		return err
	}
	managers := slices.DeleteFunc(set.Object.GetManagedFields(), func(e metav1.ManagedFieldsEntry) bool {
		return !ownedBy(e).Has(fieldpath.MakePathOrDie("spec", "updateStrategy", "type"))
	})
	// If the owner has applied OnDelete too, the strategy is the owner's choice.
	isOverride := len(managers) == 1 && isOurs(managers[0])
	// Without stored managers, we own every field of a recreated StatefulSet, including an OnDelete that the user has chosen.
	if !isOverride || (kept.Strategy() == onDelete && len(kept.managers()) == 0) {
		return nil
	}
	// A manifest that was stored during the override has OnDelete, and has lost the details of the rolling update.
	strategy := kept.Set.Spec.UpdateStrategy
	strategy.Type = appsv1.RollingUpdateStatefulSetStrategyType
	original, err := json.Marshal(strategy)
	if err != nil {
		return err
	}
	return c.patchStrategy(ctx, set, string(original), map[string]any{})
}

// RestoreLeftStrategy restores the update strategy that an earlier task has recorded on the StatefulSet.
func (c *Client) RestoreLeftStrategy(ctx context.Context, namespace, name, uid string) error {
	set, err := c.ReadSet(ctx, namespace, name)
	if err != nil {
		return err
	}
	if set == nil || set.SetUID != uid {
		return fmt.Errorf("restoring the update strategy of StatefulSet %s/%s (UID %s): the StatefulSet is gone, or has another UID", namespace, name, uid)
	}
	var original appsv1.StatefulSetUpdateStrategy
	if err := json.Unmarshal([]byte(set.Set.Annotations[v1alpha1.AnnotationOriginalStrategy]), &original); err != nil {
		return fmt.Errorf("annotation %s of StatefulSet %s/%s is not an update strategy. Remove the annotation, and set the strategy yourself: %w",
			v1alpha1.AnnotationOriginalStrategy, namespace, name, err)
	}
	return c.patchStrategy(ctx, set, nil, map[string]any{"updateStrategy": original})
}

// patchStrategy merges spec into the StatefulSet, and sets the annotation with the original strategy. A nil annotation is removed.
func (c *Client) patchStrategy(ctx context.Context, set *Manifest, annotation any, spec map[string]any) error {
	namespace, name := set.Set.Namespace, set.Set.Name
	patch, err := json.Marshal(map[string]any{
		"metadata": map[string]any{"uid": set.SetUID, "annotations": map[string]any{v1alpha1.AnnotationOriginalStrategy: annotation}},
		"spec":     spec,
	})
	if err != nil {
		return err
	}
	if _, err := c.api.Dynamic.Resource(Resource).Namespace(namespace).Patch(ctx, name, types.MergePatchType, patch, kubeclient.PatchOptions()); err != nil {
		return fmt.Errorf("changing the update strategy of StatefulSet %s/%s or its annotation %s: %w", namespace, name, v1alpha1.AnnotationOriginalStrategy, err)
	}
	return c.disown(ctx, namespace, name, strategyFields...)
}
