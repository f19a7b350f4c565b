package volumes

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// MarkContinued records on an archive which cluster has continued its data, in addition to what earlier tasks have recorded. It does nothing if
// the archive is gone, or is no longer retained for the namespace.
func (c *Client) MarkContinued(ctx context.Context, namespace string, a model.Archive, by model.Continuation) error {
	record := safety.ContinuedBy{Volumes: map[string]string{}, ClusterIDs: by.ClusterIDs, Restores: by.Restores}
	for _, name := range by.Volumes {
		pv, err := c.api.FindVolume(ctx, name)
		if err != nil {
			return err
		}
		if pv != nil {
			record.Volumes[name] = string(pv.UID)
		}
	}
	patchFor := func(o metav1.Object) []byte {
		return fmt.Appendf(nil, `{"metadata":{"resourceVersion":%q,"annotations":{%q:%q}}}`,
			o.GetResourceVersion(), v1alpha1.AnnotationContinued, safety.ContinuedOf(o.GetAnnotations()).With(record))
	}
	markSnapshot := func() error {
		snapshots := c.api.Dynamic.Resource(snapshotResource).Namespace(namespace)
		snapshot, err := snapshots.Get(ctx, a.Name, metav1.GetOptions{})
		if err == nil {
			_, err = snapshots.Patch(ctx, a.Name, types.MergePatchType, patchFor(snapshot), kubeclient.PatchOptions())
		}
		return err
	}
	mark := func() (err error) {
		var pv *corev1.PersistentVolume
		if pv, err = c.api.FindVolume(ctx, a.Name); pv != nil && isRetainedIn(pv, namespace) {
			_, err = c.api.Core.PersistentVolumes().Patch(ctx, a.Name, types.MergePatchType, patchFor(pv), kubeclient.PatchOptions())
		}
		return err
	}
	if a.Snapshot {
		mark = markSnapshot
	}
	if err := kubeclient.OnConflict(mark); err != nil && !apierrors.IsNotFound(err) {
		return fmt.Errorf("annotating archive %s: %w", a.Name, err)
	}
	return nil
}
