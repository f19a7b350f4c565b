package statefulset

import (
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// HoldStrategy overrides a StatefulSet's update strategy with OnDelete, so that the StatefulSet controller does not replace pods. It first
// stores the manifest with the previous strategy, for RestoreStrategy. For a recreated StatefulSet, the stored manifest of the original is
// kept instead.
func (c *Client) HoldStrategy(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, setUID string) error {
	namespace, name := cluster.Key.Namespace, cluster.Key.Name
	m, err := c.ReadSet(ctx, namespace, name)
	switch {
	case err != nil:
		return err
	case m == nil || m.SetUID != setUID:
		return fmt.Errorf("setting the update strategy of StatefulSet %s/%s (UID %s) to OnDelete: the StatefulSet is gone, or has another UID", namespace, name, setUID)
	case m.Strategy() == string(appsv1.OnDeleteStatefulSetStrategyType):
		return nil
	}
	if w := t.Status.Workload; w != nil && string(w.OldSetUID) == setUID {
		keep, err := c.manifestToStore(ctx, m, t)
		if err != nil {
			return err
		}
		text, err := keep.encode()
		if err != nil {
			return err
		}
		if err := kubeclient.OnConflict(func() error { return c.store(ctx, cluster, t, setUID, text) }); err != nil {
			return fmt.Errorf("storing the update strategy of StatefulSet %s/%s: %w", namespace, name, err)
		}
	}
	if _, err := c.requireUnverifiedManifest(ctx, t); err != nil {
		return fmt.Errorf("the update strategy of StatefulSet %s/%s was not set to OnDelete, because the task would be unable to restore the current strategy: %w", namespace, name, err)
	}
	kept, _, err := unstructured.NestedMap(m.Object.Object, "spec", "updateStrategy")
	if err != nil {
		return fmt.Errorf("reading the update strategy of StatefulSet %s/%s: %w", namespace, name, err)
	}
	onDelete := map[string]any{"type": string(appsv1.OnDeleteStatefulSetStrategyType)}
	patch := kubeclient.JSONPatch(kubeclient.SameUID(setUID), kubeclient.Op("test", "/spec/updateStrategy", kept), kubeclient.Op("replace", "/spec/updateStrategy", onDelete))
	if _, err := c.api.Dynamic.Resource(Resource).Namespace(namespace).Patch(ctx, name, types.JSONPatchType, patch, kubeclient.PatchOptions()); err != nil {
		return fmt.Errorf("setting the update strategy of StatefulSet %s/%s (UID %s) to OnDelete: %w", namespace, name, setUID, err)
	}
	return nil
}
