package statefulset

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// AnnotationPolicy stores the original reclaim policy of a volume that RetainVolumes has changed. The admission policy etcdmember-volumes
// permits only annotations with this prefix.
const AnnotationPolicy = "etcdmember.github.io/archive-reclaim-policy"

// RetainVolumes sets the volumes of a StatefulSet to Retain, because a GitOps tool may prune the PVCs while the StatefulSet is missing
// (safety rule 18).
func RetainVolumes(ctx context.Context, core corev1client.CoreV1Interface, set *appsv1.StatefulSet) error {
	return changePolicies(ctx, core, set, func(v *corev1.PersistentVolume) (string, *string) {
		if own := v.Spec.PersistentVolumeReclaimPolicy; own != corev1.PersistentVolumeReclaimRetain {
			return string(corev1.PersistentVolumeReclaimRetain), new(string(own))
		}
		return "", nil
	})
}

// ReleaseVolumes undoes RetainVolumes for the volumes that are still bound to their PVCs.
func ReleaseVolumes(ctx context.Context, core corev1client.CoreV1Interface, set *appsv1.StatefulSet) error {
	return changePolicies(ctx, core, set, func(v *corev1.PersistentVolume) (string, *string) { return v.Annotations[AnnotationPolicy], nil })
}

// changePolicies sets the reclaim policy and the annotation that change returns on each volume, unless the returned policy is empty. It
// does nothing without permission to read volumes, because a controller that only expands volumes does not need that permission.
func changePolicies(ctx context.Context, core corev1client.CoreV1Interface, set *appsv1.StatefulSet, change func(*corev1.PersistentVolume) (string, *string)) error {
	claims, err := core.PersistentVolumeClaims(set.Namespace).List(ctx, metav1.ListOptions{})
	if err != nil {
		return fmt.Errorf("listing the PVCs of StatefulSet %s/%s: %w", set.Namespace, set.Name, err)
	}
	for _, claim := range claims.Items {
		if !isClaimOfSet(set, claim.Name) || claim.Status.Phase != corev1.ClaimBound || claim.DeletionTimestamp != nil {
			continue
		}
		v, err := core.PersistentVolumes().Get(ctx, claim.Spec.VolumeName, metav1.GetOptions{})
		if apierrors.IsForbidden(err) || apierrors.IsNotFound(err) {
			continue
		}
		if err != nil {
			return fmt.Errorf("reading volume %s: %w", claim.Spec.VolumeName, err)
		}
		policy, own := change(v)
		if policy == "" || v.Status.Phase == corev1.VolumeReleased {
			continue
		}
		patch, err := json.Marshal(map[string]any{
			"metadata": map[string]any{"resourceVersion": v.ResourceVersion, "annotations": map[string]any{AnnotationPolicy: own}},
			"spec":     map[string]any{"persistentVolumeReclaimPolicy": policy},
		})
		if err == nil {
			_, err = core.PersistentVolumes().Patch(ctx, v.Name, types.MergePatchType, patch, metav1.PatchOptions{FieldManager: v1alpha1.FieldManagerController})
		}
		if err != nil {
			return fmt.Errorf("setting volume %s to %s: %w", v.Name, policy, err)
		}
	}
	return nil
}

func isClaimOfSet(set *appsv1.StatefulSet, claim string) bool {
	return slices.ContainsFunc(set.Spec.VolumeClaimTemplates, func(t corev1.PersistentVolumeClaim) bool {
		ordinal, found := strings.CutPrefix(claim, t.Name+"-"+set.Name+"-")
		_, err := strconv.ParseUint(ordinal, 10, 32)
		return found && err == nil
	})
}
