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
)

// If the strategy RollingUpdate has no rollingUpdate block, as in many charts, the StatefulSet controller creates a pod
// from the previous template until all higher ordinals are updated. With partition 0, which is Kubernetes' default,
// every new pod gets the current template. A task that must update a low ordinal first adds that partition for a while.

// annotationAddedPartition marks a StatefulSet whose rollingUpdate block comes from AddPartition.
const annotationAddedPartition = "etcdmember.github.io/added-partition"

// HasAddedPartition reports whether RemovePartition still has work to do.
func HasAddedPartition(set *appsv1.StatefulSet) bool {
	return set.Annotations[annotationAddedPartition] != ""
}

// AddPartition makes the StatefulSet controller create all pods from the current template. It does nothing if the
// strategy is OnDelete, or already has a rollingUpdate block.
func (c *Client) AddPartition(ctx context.Context, set *appsv1.StatefulSet) error {
	if s := set.Spec.UpdateStrategy; s.Type != appsv1.RollingUpdateStatefulSetStrategyType || s.RollingUpdate != nil {
		return nil
	}
	return c.patchPartition(ctx, set, "true", map[string]any{"rollingUpdate": map[string]any{"partition": 0}})
}

// RemovePartition undoes AddPartition, and leaves no field ownership behind. It keeps a rollingUpdate block that
// another client has set since.
func (c *Client) RemovePartition(ctx context.Context, set *appsv1.StatefulSet) error {
	if !HasAddedPartition(set) {
		return nil
	}
	block := fieldpath.MakePathOrDie("spec", "updateStrategy", "rollingUpdate")
	isSetByOthers := slices.ContainsFunc(set.ManagedFields, func(e metav1.ManagedFieldsEntry) bool {
		fields := ownedBy(e)
		return !isOurs(e) && !fields.Equals(fields.RecursiveDifference(fieldpath.NewSet(block)))
	})
	if !isSetByOthers {
		return c.patchPartition(ctx, set, nil, map[string]any{"rollingUpdate": nil})
	}
	if err := c.patchPartition(ctx, set, nil, map[string]any{}); err != nil {
		return err
	}
	return c.disown(ctx, set.Namespace, set.Name, block)
}

// patchPartition merges fields into the update strategy, and sets the annotation. A nil annotation is removed.
func (c *Client) patchPartition(ctx context.Context, set *appsv1.StatefulSet, annotation any, strategy map[string]any) error {
	patch, err := json.Marshal(map[string]any{
		"metadata": map[string]any{"uid": set.UID, "annotations": map[string]any{annotationAddedPartition: annotation}},
		"spec":     map[string]any{"updateStrategy": strategy},
	})
	if err == nil {
		sets := c.api.Dynamic.Resource(Resource).Namespace(set.Namespace)
		_, err = sets.Patch(ctx, set.Name, types.MergePatchType, patch, kubeclient.PatchOptions())
	}
	if err != nil {
		return fmt.Errorf("changing updateStrategy.rollingUpdate of StatefulSet %s/%s: %w", set.Namespace, set.Name, err)
	}
	return nil
}
