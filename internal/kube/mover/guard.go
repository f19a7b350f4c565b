package mover

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// guardPolicy is the admission policy that denies creating a held member's PVC without a volume name. Without the policy, the StatefulSet
// controller would start the member on an empty volume if the StatefulSet were recreated or someone removed the pod's finalizer.
const guardPolicy = "etcdmember-claims"

// copiedAfter returns the token of the last pass that is recorded for all PVCs of a move. It returns an empty string if there is no common
// token.
func (m Move) copiedAfter(r volumes.ClaimRecords) (token string) {
	for i, move := range m.Claims {
		if i > 0 && r[move.Name].CopiedAfter != token {
			return ""
		}
		token = r[move.Name].CopiedAfter
	}
	return token
}

// recordClaims records the member's PVCs from before the move, and the PVCs that will replace them. token identifies a completed last pass,
// or is empty.
func (c *Client) recordClaims(ctx context.Context, t *v1alpha1.EtcdMemberTask, m Move, token string) (volumes.ClaimRecords, error) {
	found, err := c.volumes.ReadClaimRecords(ctx, t)
	if err != nil {
		return nil, err
	}
	for i, move := range m.Claims {
		old, err := c.volumes.ClaimWithUID(ctx, t.Namespace, move.Name, move.UID)
		stand, standErr := c.api.FindClaim(ctx, t.Namespace, volumes.CopyStandIn(t, move.Name))
		if err := errors.Join(err, standErr); err != nil {
			return nil, err
		}
		if old == nil && m.Join == nil {
			continue
		}
		was, recorded := found[move.Name]
		if !recorded {
			if was.New, err = c.newClaimRecord(ctx, t, m, i); err != nil {
				return nil, err
			}
		}
		record := was
		if m.Join == nil { // Only a copy can be rolled back.
			record = volumes.RecordOf(old)
		}
		if was.New != nil {
			record.New = new(was.New.ProvisionedFor(stand))
		}
		record.CopiedAfter = cmp.Or(token, was.CopiedAfter)
		found[move.Name] = record
	}
	return c.volumes.ChangeClaimRecords(ctx, t, func(records volumes.ClaimRecords) { maps.Copy(records, found) })
}

// newClaimRecord returns the record of one of a move's new PVCs.
func (c *Client) newClaimRecord(ctx context.Context, t *v1alpha1.EtcdMemberTask, m Move, i int) (*volumes.ClaimRecord, error) {
	_, origins, err := c.moveOrigins(ctx, t, m)
	if err != nil {
		return nil, err
	}
	claim := origins[i].Derive()
	if old := origins[i].Old; m.Join == nil && old != nil && old.Annotations[v1alpha1.AnnotationRestoredBy] != "" {
		claim.Annotations[v1alpha1.AnnotationRestoredBy] = old.Annotations[v1alpha1.AnnotationRestoredBy] // The annotation describes the data.
	}
	return new(volumes.RecordOf(claim)), nil
}

// tryEmptyClaim creates a PVC without a volume name as a dry run, and returns the API server's response. This also works for an existing
// PVC, because admission runs before the check for existence.
func (c *Client) tryEmptyClaim(ctx context.Context, namespace, name string, next *volumes.ClaimRecord) error {
	claim := &corev1.PersistentVolumeClaim{Name: name, Spec: corev1.PersistentVolumeClaimSpec{
		AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
	}}
	// Use the real size where known, so that a LimitRange does not reject the request first.
	claim.Spec.Resources.Requests = corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Gi")}
	if there, err := c.api.FindClaim(ctx, namespace, name); err == nil && there != nil {
		claim.Labels, claim.Spec.Resources, claim.Spec.StorageClassName = there.Labels, there.Spec.Resources, there.Spec.StorageClassName
	}
	if next != nil { // The old size may no longer be in range.
		claim.Spec.Resources = corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: next.Size}}
	}
	_, err := c.api.Core.PersistentVolumeClaims(namespace).Create(ctx, claim, metav1.CreateOptions{DryRun: []string{metav1.DryRunAll}})
	return err
}

// isGuardInEffect reports whether the policy denies creating each of a member's PVCs without a volume name.
func (c *Client) isGuardInEffect(ctx context.Context, t *v1alpha1.EtcdMemberTask, m Move, records volumes.ClaimRecords) (bool, error) {
	for _, move := range m.Claims {
		switch err := c.tryEmptyClaim(ctx, t.Namespace, move.Name, records[move.Name].New); {
		case kubeclient.IsDenied(err) && strings.Contains(err.Error(), "'"+guardPolicy+"'"):
		case err == nil, apierrors.IsAlreadyExists(err), apierrors.IsForbidden(err), kubeclient.IsDenied(err):
			return false, nil
		default:
			return false, fmt.Errorf("checking policy %s with a dry run for PVC %s/%s: %w", guardPolicy, t.Namespace, move.Name, err)
		}
	}
	return true, nil
}
