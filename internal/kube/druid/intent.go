package druid

import (
	"context"
	"encoding/json"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/statefulset"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// RecordIntent annotates the Etcd resource or the StatefulSet with how the PVCs differ from the templates. A zero intent removes the
// annotation.
func (c *Client) RecordIntent(ctx context.Context, cluster *model.Cluster, intent model.ClaimIntent) error {
	kind, uid := statefulset.Resource, cluster.Set.Value.UID
	if cluster.Key.Kind == model.KindEtcd {
		kind, uid = etcdResource, cluster.Etcd.Value.UID
	}
	annotations := map[string]any{v1alpha1.AnnotationClaims: nil}
	if text := intent.String(); text != "" {
		annotations[v1alpha1.AnnotationClaims] = text
	}
	patch, err := json.Marshal(map[string]any{"metadata": map[string]any{"uid": uid, "annotations": annotations}})
	if err == nil {
		_, err = c.api.Dynamic.Resource(kind).Namespace(cluster.Key.Namespace).Patch(ctx, cluster.Key.Name, types.MergePatchType, patch, kubeclient.PatchOptions())
	}
	if err != nil {
		return fmt.Errorf("setting annotation %s of %s in namespace %s: %w", v1alpha1.AnnotationClaims, cluster.Key.Resource(), cluster.Key.Namespace, err)
	}
	return nil
}

// SizePinned uses a dry run to check whether the requested size would be rejected or overwritten in the Etcd resource. Gardener's provider
// extensions overwrite the size. The result is false if the user lacks permission to change the resource. The controller repeats the check
// later.
func (c *Client) SizePinned(ctx context.Context, cluster *model.Cluster, size *resource.Quantity) (bool, error) {
	if e, druid := cluster.Etcd.Get(); !druid || size == nil || e.StorageCapacity == size.Value() {
		return false, nil
	}
	options := kubeclient.PatchOptions()
	options.DryRun = []string{metav1.DryRunAll}
	patch := fmt.Appendf(nil, `{"spec":{"storageCapacity":%q}}`, size.String())
	after, err := c.api.Dynamic.Resource(etcdResource).Namespace(cluster.Key.Namespace).Patch(ctx, cluster.Key.Name, types.MergePatchType, patch, options)
	switch {
	case kubeclient.IsDenied(err), apierrors.IsInvalid(err):
		return true, nil
	case apierrors.IsForbidden(err), apierrors.IsNotFound(err), apierrors.IsBadRequest(err): // BadRequest: a webhook does not support dry runs.
		return false, nil
	case err != nil:
		return false, fmt.Errorf("trying spec.storageCapacity %s on Etcd %s/%s: %w", size, cluster.Key.Namespace, cluster.Key.Name, err)
	}
	text, _, _ := unstructured.NestedString(after.Object, "spec", "storageCapacity")
	has, err := resource.ParseQuantity(text)
	return err != nil || has.Cmp(*size) != 0, nil
}
