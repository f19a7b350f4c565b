package restorepods

import (
	"context"
	"encoding/json"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// An archived volume is an old volume that a task has retained. A user can restore its data with --from archive=VOLUME. A pod can mount a volume
// only through a PVC, so this file checks the volume, and binds the volume to a temporary PVC.

// explainUnusableArchive says why the requested archived volume cannot be restored. The text is empty if the volume is usable, is already in use
// by the task, or was not requested. The result other is true if the only reason is that the data belongs to another cluster.
func (c *Client) explainUnusableArchive(ctx context.Context, r *objects) (why string, other bool, err error) {
	volume := r.t.Spec.Config.Restore.ArchiveName
	stopBegun := r.t.Status.Restore != nil && r.t.Status.Restore.Replicas != nil
	// The task's own PVC makes the volume Bound, so the checks below would reject a volume that they have already accepted.
	if volume == "" || stopBegun || r.claim(kubeclient.RestoreName(r.t, volume, "archive")) != nil {
		return "", false, nil
	}
	pv, err := c.api.Core.PersistentVolumes().Get(ctx, volume, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return fmt.Sprintf("there is no volume %s", volume), false, nil
	}
	if err != nil {
		return "", false, fmt.Errorf("reading the kept volume %s: %w", volume, err)
	}
	record := v1alpha1.ArchiveRecord{}
	if text := pv.Annotations[v1alpha1.AnnotationArchive]; text != "" && json.Unmarshal([]byte(text), &record) != nil {
		record = v1alpha1.ArchiveRecord{} // Ignore an invalid record. The data itself is checked too.
	}
	key := r.cluster.Key
	switch ref := pv.Spec.ClaimRef; {
	// Volumes have no namespace. Without this check, a user who may restore in one namespace could read the data of another namespace.
	case ref == nil || ref.Namespace != key.Namespace:
		return fmt.Sprintf("volume %s was not used in namespace %s", volume, key.Namespace), false, nil
	case !isRetainedAndUnused(pv):
		return fmt.Sprintf("volume %s is %s with reclaim policy %s. Only a retained volume that no PVC uses can be restored", volume, pv.Status.Phase, pv.Spec.PersistentVolumeReclaimPolicy), false, nil
	case record.Cluster.Name != "" && record.Cluster.Name != key.Name:
		return fmt.Sprintf("volume %s has data of another cluster, %s %s", volume, record.Cluster.Kind, record.Cluster.Name), true, nil
	}
	return "", false, nil
}

// isRetainedAndUnused reports whether a volume is retained, and is not used by any PVC.
// Without the policy Retain, deleting the temporary PVC would delete the archive.
func isRetainedAndUnused(pv *corev1.PersistentVolume) bool {
	return (pv.Status.Phase == corev1.VolumeReleased || pv.Status.Phase == corev1.VolumeAvailable) && pv.Spec.PersistentVolumeReclaimPolicy == corev1.PersistentVolumeReclaimRetain
}

// claimArchive creates a temporary PVC for an archived volume of this namespace, so that a worker can read the volume. The volume stays retained.
func (c *Client) claimArchive(ctx context.Context, r *objects, volume string) (claim string, err error) {
	name := kubeclient.RestoreName(r.t, volume, "archive")
	if r.claim(name) != nil {
		return name, nil
	}
	pv, err := c.api.Core.PersistentVolumes().Get(ctx, volume, metav1.GetOptions{})
	if err != nil {
		return "", fmt.Errorf("reading the kept volume %s: %w", volume, err)
	}
	if !isRetainedAndUnused(pv) {
		return "", fmt.Errorf("volume %s is %s with reclaim policy %s. Only a retained volume that no PVC uses can be restored", volume, pv.Status.Phase, pv.Spec.PersistentVolumeReclaimPolicy)
	}
	// A released volume still refers to its deleted PVC, and cannot be bound until that reference is changed.
	if err := c.volumes.Reserve(ctx, pv, r.t.Namespace, name, ""); err != nil {
		return "", err
	}
	made := &corev1.PersistentVolumeClaim{
		ObjectMeta: restoreMeta(r.t, name, "archive", ""),
		Spec: corev1.PersistentVolumeClaimSpec{
			AccessModes: pv.Spec.AccessModes, VolumeMode: pv.Spec.VolumeMode, VolumeName: pv.Name, StorageClassName: &pv.Spec.StorageClassName,
			VolumeAttributesClassName: pv.Spec.VolumeAttributesClassName, Resources: corev1.VolumeResourceRequirements{Requests: pv.Spec.Capacity},
		},
	}
	if _, err := c.api.Core.PersistentVolumeClaims(r.t.Namespace).Create(ctx, made, kubeclient.CreateOptions()); err != nil && !apierrors.IsAlreadyExists(err) {
		return "", fmt.Errorf("creating PVC %s/%s for the kept volume %s: %w", r.t.Namespace, name, volume, err)
	}
	return name, nil
}
