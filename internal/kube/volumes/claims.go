package volumes

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
)

// Retain makes a volume outlive its PVC (safety rule 4), and returns the volume's name and size. On success, the API server has confirmed
// that the volume is bound to that PVC and has the reclaim policy Retain. The call fails if the PVC is gone, has another UID or is unbound.
func (c *Client) Retain(ctx context.Context, namespace, name, uid string) (volume string, size resource.Quantity, err error) {
	claim, err := c.ClaimWithUID(ctx, namespace, name, uid)
	switch {
	case err != nil:
		return "", size, err
	case claim == nil:
		return "", size, fmt.Errorf("retaining the volume of PVC %s/%s: there is no PVC with UID %s", namespace, name, uid)
	case claim.Spec.VolumeName == "":
		return "", size, fmt.Errorf("retaining the volume of PVC %s/%s: the PVC is not bound to a volume", namespace, name)
	}
	pv, err := c.SetReclaimPolicy(ctx, claim, corev1.PersistentVolumeReclaimRetain)
	if err != nil {
		return "", size, err
	}
	return pv.Name, pv.Spec.Capacity[corev1.ResourceStorage], nil
}

// SetReclaimPolicy sets the reclaim policy of a PVC's volume. It fails unless the volume's claimRef has the PVC's UID.
func (c *Client) SetReclaimPolicy(ctx context.Context, claim *corev1.PersistentVolumeClaim, policy corev1.PersistentVolumeReclaimPolicy) (*corev1.PersistentVolume, error) {
	name := claim.Spec.VolumeName
	patch := kubeclient.JSONPatch(
		kubeclient.Op("test", "/spec/claimRef/uid", string(claim.UID)),
		kubeclient.Op("add", "/spec/persistentVolumeReclaimPolicy", string(policy)),
	)
	pv, err := c.api.Core.PersistentVolumes().Patch(ctx, name, types.JSONPatchType, patch, kubeclient.PatchOptions())
	switch {
	case apierrors.IsInvalid(err):
		return nil, fmt.Errorf("setting volume %s to %s, provided that the volume belongs to PVC %s/%s (UID %s): %w", name, policy, claim.Namespace, claim.Name, claim.UID, err)
	case err != nil:
		return nil, fmt.Errorf("setting volume %s to %s: %w", name, policy, err)
	}
	// An admission webhook may have changed the request.
	if pv.Spec.PersistentVolumeReclaimPolicy != policy || pv.Spec.ClaimRef == nil || pv.Spec.ClaimRef.UID != claim.UID {
		return nil, fmt.Errorf("setting volume %s to %s: the API server has stored %s instead. An admission webhook or policy may have changed the request", name, policy, pv.Spec.PersistentVolumeReclaimPolicy)
	}
	return pv, nil
}

// RetainLeft retains the volume of a PVC. It does nothing if the PVC is unbound or the volume no longer exists.
func (c *Client) RetainLeft(ctx context.Context, claim *corev1.PersistentVolumeClaim) error {
	if claim.Spec.VolumeName == "" {
		return nil
	}
	if _, err := c.SetReclaimPolicy(ctx, claim, corev1.PersistentVolumeReclaimRetain); !apierrors.IsNotFound(err) {
		return err
	}
	return nil
}

// DeleteClaim deletes a PVC, provided that the volume is retained. It does nothing if the PVC is gone, has another UID or is terminating.
// Kubernetes keeps the PVC as long as a pod uses it.
func (c *Client) DeleteClaim(ctx context.Context, namespace, name, uid string) error {
	return kubeclient.OnConflict(func() error {
		claim, err := c.ClaimWithUID(ctx, namespace, name, uid)
		if err != nil || claim == nil || claim.DeletionTimestamp != nil {
			return err
		}
		if err := c.checkRetained(ctx, claim); err != nil {
			return err
		}
		err = c.api.Core.PersistentVolumeClaims(namespace).Delete(ctx, name, kubeclient.Preconditions(claim.UID, claim.ResourceVersion))
		if err != nil && !apierrors.IsNotFound(err) {
			return fmt.Errorf("deleting PVC %s/%s (UID %s): %w", namespace, name, uid, err)
		}
		return nil
	})
}

// checkRetained returns an error if deleting the PVC would also delete the volume. This is the last check before an irreversible change.
func (c *Client) checkRetained(ctx context.Context, claim *corev1.PersistentVolumeClaim) error {
	name := claim.Spec.VolumeName
	if name == "" {
		return nil
	}
	pv, err := c.api.Core.PersistentVolumes().Get(ctx, name, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return nil // There is no volume to keep.
	}
	if err != nil {
		return fmt.Errorf("reading volume %s of PVC %s/%s: %w", name, claim.Namespace, claim.Name, err)
	}
	if policy := pv.Spec.PersistentVolumeReclaimPolicy; policy != corev1.PersistentVolumeReclaimRetain {
		return fmt.Errorf("PVC %s/%s was not deleted, because volume %s is not retained (the reclaim policy is %s)", claim.Namespace, claim.Name, name, policy)
	}
	return nil
}

// GrowClaim requests a larger size, another VolumeAttributesClass, or both. A nil size or an empty class leaves that setting unchanged.
// GrowClaim fails if the PVC has another UID, is terminating, or would have to shrink.
func (c *Client) GrowClaim(ctx context.Context, namespace, name, uid string, size *resource.Quantity, attributesClass string) error {
	return c.growClaim(ctx, namespace, name, uid, size, attributesClass, kubeclient.PatchOptions())
}

// TryGrowClaim is GrowClaim as a dry run. The admission webhooks of some storage drivers deny an expansion that the StorageClass allows.
func (c *Client) TryGrowClaim(ctx context.Context, namespace, name, uid string, size *resource.Quantity, attributesClass string) error {
	dry := kubeclient.PatchOptions()
	dry.DryRun = []string{metav1.DryRunAll}
	return c.growClaim(ctx, namespace, name, uid, size, attributesClass, dry)
}

func (c *Client) growClaim(ctx context.Context, namespace, name, uid string, size *resource.Quantity, attributesClass string, o metav1.PatchOptions) error {
	claim, err := c.ClaimWithUID(ctx, namespace, name, uid)
	switch {
	case err != nil:
		return err
	case claim == nil:
		return fmt.Errorf("expanding PVC %s/%s: there is no PVC with UID %s", namespace, name, uid)
	case claim.DeletionTimestamp != nil:
		return fmt.Errorf("expanding PVC %s/%s: the PVC is being deleted", namespace, name)
	}
	operations := []kubeclient.Operation{kubeclient.SameUID(uid)}
	if size != nil {
		switch has := claim.Spec.Resources.Requests[corev1.ResourceStorage]; size.Cmp(has) {
		case -1:
			return fmt.Errorf("expanding PVC %s/%s to %s: the PVC already requests %s, and a volume cannot shrink", namespace, name, size, &has)
		case 1:
			operations = append(operations, kubeclient.Op("replace", "/spec/resources/requests/storage", size.String()))
		}
	}
	if has := claim.Spec.VolumeAttributesClassName; attributesClass != "" && (has == nil || *has != attributesClass) {
		operations = append(operations, kubeclient.Op("add", "/spec/volumeAttributesClassName", attributesClass))
	}
	if len(operations) == 1 {
		return nil
	}
	if _, err := c.api.Core.PersistentVolumeClaims(namespace).Patch(ctx, name, types.JSONPatchType, kubeclient.JSONPatch(operations...), o); err != nil {
		return fmt.Errorf("expanding PVC %s/%s: %w", namespace, name, err)
	}
	return nil
}

// ClaimWithUID reads a PVC. It returns nil if no PVC has that name and UID.
func (c *Client) ClaimWithUID(ctx context.Context, namespace, name, uid string) (*corev1.PersistentVolumeClaim, error) {
	claim, err := c.api.Core.PersistentVolumeClaims(namespace).Get(ctx, name, metav1.GetOptions{})
	switch {
	case apierrors.IsNotFound(err):
		return nil, nil
	case err != nil:
		return nil, fmt.Errorf("reading PVC %s/%s: %w", namespace, name, err)
	case string(claim.UID) != uid:
		return nil, nil
	}
	return claim, nil
}

// ClaimNamed returns the PVC with the given name, or nil if there is none.
func ClaimNamed(claims []corev1.PersistentVolumeClaim, name string) *corev1.PersistentVolumeClaim {
	if i := slices.IndexFunc(claims, func(c corev1.PersistentVolumeClaim) bool { return c.Name == name }); i >= 0 {
		return &claims[i]
	}
	return nil
}

// ClaimsIn lists all PVCs in a namespace.
func (c *Client) ClaimsIn(ctx context.Context, namespace string) ([]corev1.PersistentVolumeClaim, error) {
	list, err := c.api.Core.PersistentVolumeClaims(namespace).List(ctx, metav1.ListOptions{})
	if err != nil {
		return nil, fmt.Errorf("listing PVCs in namespace %s: %w", namespace, err)
	}
	return list.Items, nil
}

// HasVolume reports whether a PVC is bound to the given volume and is not terminating.
func HasVolume(claim *corev1.PersistentVolumeClaim, volume string) bool {
	return claim != nil && claim.DeletionTimestamp == nil && claim.Status.Phase == corev1.ClaimBound && claim.Spec.VolumeName == volume
}

// ClaimProtection is the finalizer with which Kubernetes keeps a PVC that a pod refers to. A held pod that has terminated still counts.
const ClaimProtection = "kubernetes.io/pvc-protection"

// RestoreReclaimPolicy sets the reclaim policy of a PVC's volume, usually to the policy that ReadCopy reported before RetainCopy. It fails
// unless the PVC is bound to the given volume.
func (c *Client) RestoreReclaimPolicy(ctx context.Context, namespace, name, volume, policy string) error {
	claim, err := c.api.FindClaim(ctx, namespace, name)
	if err != nil {
		return err
	}
	if !HasVolume(claim, volume) {
		return fmt.Errorf("setting volume %s to %s: PVC %s/%s is not bound to that volume, or is being deleted", volume, policy, namespace, name)
	}
	_, err = c.SetReclaimPolicy(ctx, claim, corev1.PersistentVolumeReclaimPolicy(policy))
	return err
}
