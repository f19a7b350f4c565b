package volumes

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Swap binds a stopped member's PVC to another volume. The volume of a PVC is immutable, so the PVC is deleted and recreated.
type Swap struct {
	Namespace, Name, Volume string
	// StandIn is the name of the temporary PVC for which the volume was provisioned.
	StandIn string
	// Now is the member's PVC and Stand is the temporary PVC, both freshly read. Each is nil if the PVC does not exist.
	Now, Stand *corev1.PersistentVolumeClaim
	// Vacate deletes the member's PVC, and is called repeatedly until the PVC is gone.
	Vacate func(*corev1.PersistentVolumeClaim) error
	// Claim builds the new PVC. AdvanceSwap fills in the volume name and the classes.
	Claim func(*corev1.PersistentVolume) (*corev1.PersistentVolumeClaim, error)
}

// AdvanceSwap makes the next change of a swap, and reports whether the PVC is bound to the volume. Every volume is set to Retain before its
// PVC is deleted.
func (c *Client) AdvanceSwap(ctx context.Context, s Swap) (bool, error) {
	if s.Now != nil && s.Now.DeletionTimestamp == nil && s.Now.Spec.VolumeName == s.Volume {
		if c.isBindingUnfinished(ctx, s.Now) {
			c.HastenBinding(ctx, s.Namespace, s.Name)
		}
		return s.Now.Status.Phase == corev1.ClaimBound, nil
	}
	if s.Now != nil {
		if err := s.Vacate(s.Now); err != nil {
			return false, err
		}
	}
	if s.Stand != nil {
		return false, c.Vacate(ctx, s.Stand)
	}
	if s.Now != nil {
		return false, nil
	}
	pv, err := c.api.Core.PersistentVolumes().Get(ctx, s.Volume, metav1.GetOptions{})
	if err != nil {
		return false, fmt.Errorf("reading volume %s for PVC %s/%s: %w", s.Volume, s.Namespace, s.Name, err)
	}
	if ref := pv.Spec.ClaimRef; pv.Status.Phase == corev1.VolumeBound && ref != nil && (ref.Name == s.StandIn || ref.Name == s.Name) {
		return false, nil // The PVC is gone, but the admission policy allows reserving only a Released volume.
	}
	if err := c.reserve(ctx, pv, s.Namespace, s.Name, s.StandIn); err != nil || pv.Status.Phase == corev1.VolumeReleased {
		// Wait until Kubernetes has seen the reservation. Otherwise the PVC would be bound only at the next resync, up to 15 seconds later.
		return false, err
	}
	claim, err := s.Claim(pv)
	if err != nil {
		return false, err
	}
	claim.Namespace, claim.Name = s.Namespace, s.Name
	claim.Spec.VolumeName, claim.Spec.StorageClassName = pv.Name, &pv.Spec.StorageClassName
	claim.Spec.VolumeAttributesClassName = pv.Spec.VolumeAttributesClassName
	if _, err := c.api.Core.PersistentVolumeClaims(s.Namespace).Create(ctx, claim, kubeclient.CreateOptions()); err != nil && !apierrors.IsAlreadyExists(err) {
		return false, fmt.Errorf("creating PVC %s/%s for volume %s: %w", s.Namespace, s.Name, pv.Name, err)
	}
	return false, nil
}

// Vacate retains the volume of a PVC, and then deletes the PVC. An unbound PVC has no data, and is simply deleted.
func (c *Client) Vacate(ctx context.Context, claim *corev1.PersistentVolumeClaim) error {
	if claim.DeletionTimestamp != nil {
		return nil
	}
	if err := c.RetainLeft(ctx, claim); err != nil {
		return err
	}
	return c.DeleteClaim(ctx, claim.Namespace, claim.Name, string(claim.UID))
}

// reserve reserves a released volume for the named PVC, which does not exist yet. The volume must have belonged to the temporary PVC stand or
// to the named PVC.
func (c *Client) reserve(ctx context.Context, pv *corev1.PersistentVolume, namespace, name, stand string) error {
	if isReservedFor(pv, namespace, name) {
		return nil
	}
	ref := pv.Spec.ClaimRef
	inNamespace := ref != nil && ref.Namespace == namespace
	if ofClaim := inNamespace && (ref.Name == stand || ref.Name == name); !ofClaim {
		return fmt.Errorf("volume %s does not belong to PVC %s/%s", pv.Name, namespace, stand)
	}
	return c.setClaimRef(ctx, pv, name, "")
}

func isReservedFor(pv *corev1.PersistentVolume, namespace, name string) bool {
	ref := pv.Spec.ClaimRef
	return ref != nil && ref.Namespace == namespace && ref.Name == name && ref.UID == ""
}

// setClaimRef points a volume's claimRef to another PVC in the same namespace. It fails if the claimRef has changed since the volume was
// read. Further operations become part of the same request.
func (c *Client) setClaimRef(ctx context.Context, pv *corev1.PersistentVolume, name string, uid types.UID, more ...kubeclient.Operation) error {
	was := pv.Spec.ClaimRef
	to := corev1.ObjectReference{APIVersion: "v1", Kind: "PersistentVolumeClaim", Namespace: was.Namespace, Name: name, UID: uid}
	patch := kubeclient.JSONPatch(append(more, kubeclient.Op("test", "/spec/claimRef", was), kubeclient.Op("replace", "/spec/claimRef", to))...)
	if _, err := c.api.Core.PersistentVolumes().Patch(ctx, pv.Name, types.JSONPatchType, patch, kubeclient.PatchOptions()); err != nil {
		return fmt.Errorf("reserving volume %s for PVC %s/%s: %w. If the controller lacks permission, bind ClusterRole etcdmember-controller-restore to the controller", pv.Name, was.Namespace, name, err)
	}
	return nil
}

// Unreserve releases a volume that an interrupted call has reserved for a PVC, and returns the volume. Otherwise a later PVC with that name
// would get stale data.
func (c *Client) Unreserve(ctx context.Context, t *v1alpha1.EtcdMemberTask, claim, volume string) (*corev1.PersistentVolume, error) {
	pv, err := c.api.FindVolume(ctx, volume)
	if err != nil || pv == nil || !isReservedFor(pv, t.Namespace, claim) {
		return pv, err
	}
	// No PVC has the task's UID, so Kubernetes considers the volume's PVC deleted.
	if err := c.setClaimRef(ctx, pv, claim, t.UID); err != nil {
		return nil, err
	}
	return c.api.FindVolume(ctx, volume)
}
