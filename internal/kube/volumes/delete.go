package volumes

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
)

// RetainShared checks the safety gate before a task lets the volume of a PVC be deleted. If the volume shares storage with another volume,
// RetainShared retains the volume and returns true.
func (c *Client) RetainShared(ctx context.Context, claim *corev1.PersistentVolumeClaim) (bool, error) {
	name := claim.Spec.VolumeName
	if name == "" {
		return false, nil
	}
	all, err := c.listVolumes(ctx)
	if err != nil || safety.DeleteVolume(name, safety.SharedStorage(all)[name]) == nil {
		return false, err
	}
	return true, c.RetainLeft(ctx, claim)
}

// DeleteWithVolume deletes a PVC that a task has created and no longer needs, together with the volume.
func (c *Client) DeleteWithVolume(ctx context.Context, claim *corev1.PersistentVolumeClaim) error {
	return c.deleteClaim(ctx, claim, true)
}

// DeleteWithVolumeIfListable is like DeleteWithVolume. However, a retained volume is kept if volumes cannot be listed, because the volume may then share
// its storage with an archive (safety rule 17).
func (c *Client) DeleteWithVolumeIfListable(ctx context.Context, claim *corev1.PersistentVolumeClaim) error {
	all, err := c.listVolumes(ctx)
	if err != nil {
		return err
	}
	return c.deleteClaim(ctx, claim, len(all) > 0)
}

// DeleteByReclaimPolicy deletes a PVC that a task has created. The volume is kept if it is retained, or shares its storage.
func (c *Client) DeleteByReclaimPolicy(ctx context.Context, claim *corev1.PersistentVolumeClaim) error {
	return c.deleteClaim(ctx, claim, false)
}

func (c *Client) deleteClaim(ctx context.Context, claim *corev1.PersistentVolumeClaim, evenIfRetained bool) error {
	if claim.DeletionTimestamp != nil {
		return nil
	}
	// A provisioner may have given the volume the same storage as another volume. Deleting the volume would then delete the other volume's data.
	shared, err := c.RetainShared(ctx, claim)
	if err != nil {
		return err
	}
	if claim.Spec.VolumeName != "" && !shared && evenIfRetained {
		// Set the volume to Delete, because a StorageClass with the reclaim policy Retain would leave the volume behind. Volumes that an
		// administrator has created are kept. Without permission to change volumes, the volume is kept too, because the task must be able
		// to finish.
		pv, err := c.api.Core.PersistentVolumes().Get(ctx, claim.Spec.VolumeName, metav1.GetOptions{})
		if err != nil && !apierrors.IsNotFound(err) && !apierrors.IsForbidden(err) {
			return fmt.Errorf("reading volume %s of PVC %s/%s: %w", claim.Spec.VolumeName, claim.Namespace, claim.Name, err)
		}
		ours := err == nil && ProvisionedSince(pv, claim.CreationTimestamp)
		if ours && pv.Spec.PersistentVolumeReclaimPolicy == corev1.PersistentVolumeReclaimRetain {
			if _, err := c.SetReclaimPolicy(ctx, claim, corev1.PersistentVolumeReclaimDelete); err != nil && !apierrors.IsForbidden(err) {
				return err
			}
		}
	}
	err = c.api.Core.PersistentVolumeClaims(claim.Namespace).Delete(ctx, claim.Name, metav1.DeleteOptions{Preconditions: &metav1.Preconditions{UID: &claim.UID}})
	if err != nil && !apierrors.IsNotFound(err) && !apierrors.IsConflict(err) {
		return fmt.Errorf("deleting PVC %s/%s: %w", claim.Namespace, claim.Name, err)
	}
	return nil
}

// ProvisionedSince reports whether a volume was provisioned at or after the given time. An older volume may contain data, such as the
// archive of an earlier roll.
func ProvisionedSince(pv *corev1.PersistentVolume, since metav1.Time) bool {
	return pv.Annotations[annotationProvisioned] != "" && !pv.CreationTimestamp.Before(&since)
}

// annotationProvisioned marks dynamically provisioned volumes.
const annotationProvisioned = "pv.kubernetes.io/provisioned-by"
