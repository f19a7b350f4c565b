package volumes

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// LabelArchive labels a retained volume with the cluster and the member that the data belongs to. It does nothing if the volume is gone, or
// is no longer retained for a PVC in the namespace.
func (c *Client) LabelArchive(ctx context.Context, namespace, name string, r v1alpha1.ArchiveRecord) error {
	// Record the successor's UID, because static volumes are wiped and recreated under their old names.
	switch successor, err := c.api.FindVolume(ctx, r.Successor); {
	case err != nil:
		return err
	case successor != nil:
		r.SuccessorUID = v1alpha1.UID(successor.UID)
	case r.Successor != "":
		r.Successor, r.NoSuccessor = "", v1alpha1.ArchiveNotVerified
	}
	record, err := json.Marshal(r)
	if err != nil {
		return fmt.Errorf("encoding the record of volume %s: %w", name, err)
	}
	return kubeclient.OnConflict(func() error {
		volume, err := c.api.Core.PersistentVolumes().Get(ctx, name, metav1.GetOptions{})
		if apierrors.IsNotFound(err) {
			return nil
		}
		if err != nil {
			return fmt.Errorf("reading volume %s: %w", name, err)
		}
		if !isRetainedIn(volume, namespace) {
			return nil
		}
		patch, err := json.Marshal(map[string]any{"metadata": map[string]any{
			"resourceVersion": volume.ResourceVersion,
			"labels":          map[string]string{v1alpha1.LabelArchiveOf: r.Cluster.Name, v1alpha1.LabelArchiveMember: r.Member},
			// A volume that was an archive before has taken writes since, so its earlier continuation no longer applies.
			"annotations": map[string]any{v1alpha1.AnnotationArchive: string(record), v1alpha1.AnnotationContinued: nil},
		}})
		if err != nil {
			return fmt.Errorf("encoding the labels of volume %s: %w", name, err)
		}
		if _, err := c.api.Core.PersistentVolumes().Patch(ctx, name, types.MergePatchType, patch, kubeclient.PatchOptions()); err != nil && !apierrors.IsNotFound(err) {
			return fmt.Errorf("labelling volume %s: %w", name, err)
		}
		return nil
	})
}

// ReserveArchive reserves a released volume for the temporary PVC through which a restore reads the volume. The same request saves the former
// PVC, so that the volume stays an archive after any crash. cluster is the volume's owner, or empty if the owner is unknown.
func (c *Client) ReserveArchive(ctx context.Context, pv *corev1.PersistentVolume, namespace, claim, cluster string) error {
	switch {
	case !isRetainedIn(pv, namespace):
		return fmt.Errorf("volume %s is not retained for namespace %s", pv.Name, namespace)
	case isReservedFor(pv, namespace, claim):
		return nil
	}
	former, wasRead := safety.FormerClaimOf(pv.Annotations, pv.Spec.ClaimRef.Name)
	if !wasRead {
		former = safety.FormerClaim{Name: pv.Spec.ClaimRef.Name, Released: ptr.Deref(pv.Status.LastPhaseTransitionTime, metav1.Time{}).Time}
	}
	former.Cluster, former.Temporary = cmp.Or(former.Cluster, cluster), claim
	annotations := labels.Merge(pv.Annotations, labels.Set{v1alpha1.AnnotationFormerClaim: former.String()})
	return c.setClaimRef(ctx, pv, claim, "",
		kubeclient.Op("test", "/metadata/resourceVersion", pv.ResourceVersion), kubeclient.Op("add", "/metadata/annotations", annotations))
}

// MarkFilled annotates a member's new PVC as containing the cluster's data, which has existed since the given time. It does nothing if the
// PVC is gone or already has the annotation.
func (c *Client) MarkFilled(ctx context.Context, t *v1alpha1.EtcdMemberTask, filled v1alpha1.TaskClaim, since time.Time) error {
	claim, err := c.ClaimWithUID(ctx, t.Namespace, filled.Name, string(filled.NewUID))
	if claim == nil {
		return err
	}
	if _, marked := safety.FilledOf(claim.Annotations, filled.NewVolume); marked {
		return nil
	}
	record := safety.Filled{Volume: filled.NewVolume, Task: t.Name, Since: since}
	patch := fmt.Appendf(nil, `{"metadata":{"uid":%q,"annotations":{%q:%q}}}`, claim.UID, v1alpha1.AnnotationFilled, record)
	_, err = c.api.Core.PersistentVolumeClaims(t.Namespace).Patch(ctx, claim.Name, types.MergePatchType, patch, kubeclient.PatchOptions())
	if err != nil && !apierrors.IsNotFound(err) {
		return fmt.Errorf("annotating PVC %s/%s: %w", t.Namespace, claim.Name, err)
	}
	return nil
}

// snapshotResource is the VolumeSnapshot resource of external-snapshotter, which is not installed in every Kubernetes cluster.
var snapshotResource = schema.GroupVersionResource{Group: "snapshot.storage.k8s.io", Version: "v1", Resource: "volumesnapshots"}

// SnapshotClaim creates a VolumeSnapshot of a PVC, and returns the snapshot's name. The snapshot outlives the task. A task creates at most
// one snapshot of each PVC.
func (c *Client) SnapshotClaim(ctx context.Context, t *v1alpha1.EtcdMemberTask, name, uid string, r v1alpha1.ArchiveRecord) (string, error) {
	claim, err := c.ClaimWithUID(ctx, t.Namespace, name, uid)
	if err != nil {
		return "", err
	}
	if claim == nil {
		return "", fmt.Errorf("taking a VolumeSnapshot of PVC %s/%s: there is no PVC with UID %s", t.Namespace, name, uid)
	}
	r.StorageClassName = safety.KindOf(claim).StorageClass
	if r.ClusterID != "" && r.Revision > 0 { // The member continues with the same data.
		r.Successor, r.NoSuccessor = claim.Spec.VolumeName, ""
	} else {
		r.NoSuccessor = v1alpha1.ArchiveNotVerified
	}
	record, err := json.Marshal(r)
	if err != nil {
		return "", fmt.Errorf("encoding the record of PVC %s/%s: %w", t.Namespace, name, err)
	}
	spec := map[string]any{"source": map[string]any{"persistentVolumeClaimName": name}}
	if class := t.Spec.Config.Archive.VolumeSnapshotClassName; class != "" {
		spec["volumeSnapshotClassName"] = class
	}
	snapshot := &unstructured.Unstructured{Object: map[string]any{"spec": spec}}
	snapshot.SetAPIVersion(snapshotResource.GroupVersion().String())
	snapshot.SetKind(snapshotKind)
	snapshot.SetName(kubeclient.RestoreName(t, name, "snapshot"))
	snapshot.SetLabels(map[string]string{
		v1alpha1.LabelManagedBy: v1alpha1.ManagedBy, v1alpha1.LabelArchiveOf: r.Cluster.Name, v1alpha1.LabelArchiveMember: r.Member, v1alpha1.LabelArchiveTask: string(t.UID),
	})
	snapshot.SetAnnotations(map[string]string{v1alpha1.AnnotationArchive: string(record)})
	_, err = c.api.Dynamic.Resource(snapshotResource).Namespace(t.Namespace).Create(ctx, snapshot, kubeclient.CreateOptions())
	if err != nil && !apierrors.IsAlreadyExists(err) {
		return "", fmt.Errorf("taking a VolumeSnapshot of PVC %s/%s: %w", t.Namespace, name, err)
	}
	return snapshot.GetName(), nil
}

// ReadSnapshots reads the VolumeSnapshots that a task has created, keyed by PVC name. The result is unknown if the API is not installed, or
// without permission to list VolumeSnapshots.
func (c *Client) ReadSnapshots(ctx context.Context, t *v1alpha1.EtcdMemberTask) (model.Fact[map[string]model.VolumeSnapshot], error) {
	taken := map[string]model.VolumeSnapshot{}
	list, err := c.api.Dynamic.Resource(snapshotResource).Namespace(t.Namespace).List(ctx, metav1.ListOptions{LabelSelector: v1alpha1.LabelArchiveTask + "=" + string(t.UID)})
	switch {
	case apierrors.IsNotFound(err), apierrors.IsForbidden(err):
		return model.Fact[map[string]model.VolumeSnapshot]{}, nil
	case err != nil:
		return model.Fact[map[string]model.VolumeSnapshot]{}, fmt.Errorf("listing VolumeSnapshots in namespace %s: %w", t.Namespace, err)
	}
	for _, s := range list.Items {
		claim, _, _ := unstructured.NestedString(s.Object, "spec", "source", "persistentVolumeClaimName")
		ready, _, _ := unstructured.NestedBool(s.Object, "status", "readyToUse")
		message, _, _ := unstructured.NestedString(s.Object, "status", "error", "message")
		taken[claim] = model.VolumeSnapshot{Name: s.GetName(), Ready: ready, Message: message}
	}
	return model.Known(taken, model.SourceWorkload, time.Now()), nil
}
