package mover

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// RetainCopy sets the old and the new volume of each PVC to Retain (safety rule 4). The caller must first record the reclaim policies, for
// RestoreReclaimPolicy.
func (c *Client) RetainCopy(ctx context.Context, t *v1alpha1.EtcdMemberTask, m Move) error {
	for _, move := range m.Claims {
		for _, pair := range [][2]string{{move.Name, move.OldVolume}, {volumes.CopyStandIn(t, move.Name), move.NewVolume}} {
			if m.Join != nil && pair[0] == move.Name {
				continue // The old PVC may be missing or terminating. Retain handles existing PVCs.
			}
			if err := c.volumes.RestoreReclaimPolicy(ctx, t.Namespace, pair[0], pair[1], string(corev1.PersistentVolumeReclaimRetain)); err != nil {
				return err
			}
		}
	}
	return nil
}

// BindVolumes binds the PVCs of a held, stopped member to the new volumes, or back to the old volumes. It reports whether all PVCs are
// bound. If not, the next call continues. The PVCs keep their labels, annotations and owners.
//
// Both volumes of each PVC must be retained. For the new volumes, the last pass must also be complete. These preconditions do not apply if
// the PVCs already have the wanted volumes.
func (c *Client) BindVolumes(ctx context.Context, t *v1alpha1.EtcdMemberTask, m Move, to Volumes) (bool, error) {
	var records volumes.ClaimRecords
	return kubeclient.Settle(ctx, func() (bool, error) {
		var swaps []volumes.Swap
		for _, move := range m.Claims {
			s, err := c.readSwap(ctx, t, m, move, to)
			if err != nil {
				return false, err
			}
			s.Claim = func(pv *corev1.PersistentVolume) (*corev1.PersistentVolumeClaim, error) {
				claim, err := recordedClaim(records, move, pv)
				if err == nil && m.Join == nil {
					records[move.Name].MarkCopy(claim, t, move.OldVolume, pv.Name)
				}
				return claim, err
			}
			swaps = append(swaps, s)
		}
		if records == nil && slices.ContainsFunc(swaps, func(s volumes.Swap) bool { return !volumes.HasVolume(s.Now, s.Volume) }) {
			var err error
			if records, err = c.beginSwaps(ctx, t, m, to, swaps); err != nil || records == nil {
				return false, err
			}
		}
		all := true
		for _, s := range swaps {
			bound, err := c.volumes.AdvanceSwap(ctx, s)
			if err != nil {
				return false, err
			}
			all = all && bound
		}
		for i := 0; all && i < len(m.Claims); i++ {
			_, other := m.Claims[i].volumes(to)
			if _, err := c.volumes.Unreserve(ctx, t, m.Claims[i].Name, other); err != nil {
				return false, err
			}
		}
		return all, nil
	})
}

func (c *Client) readSwap(ctx context.Context, t *v1alpha1.EtcdMemberTask, m Move, move ClaimMove, to Volumes) (s volumes.Swap, err error) {
	wanted, other := move.volumes(to)
	if wanted == "" || to == AnyVolumes {
		return s, fmt.Errorf("binding PVC %s/%s: the %s volume is unknown", t.Namespace, move.Name, to)
	}
	s = volumes.Swap{Namespace: t.Namespace, Name: move.Name, Volume: wanted, StandIn: volumes.CopyStandIn(t, move.Name)}
	s.Vacate = func(claim *corev1.PersistentVolumeClaim) error {
		// Delete only the PVC from before the move, a PVC that an earlier call created, or a PVC without data.
		if has := claim.Spec.VolumeName; string(claim.UID) != move.UID && has != "" && has != other && has != wanted {
			return fmt.Errorf("PVC %s/%s was not deleted, because another client has recreated the PVC with volume %s", t.Namespace, move.Name, has)
		}
		return c.deleteHeldClaim(ctx, t, m, claim)
	}
	if s.Now, err = c.api.FindClaim(ctx, t.Namespace, move.Name); err == nil && to == NewVolumes {
		s.Stand, err = c.api.FindClaim(ctx, t.Namespace, s.StandIn)
	}
	return s, err
}

// beginSwaps runs the final checks, records the PVCs, and removes the copier. It returns nil records if the copier has not finished or is
// not gone yet.
func (c *Client) beginSwaps(ctx context.Context, t *v1alpha1.EtcdMemberTask, m Move, to Volumes, swaps []volumes.Swap) (volumes.ClaimRecords, error) {
	member, copier, err := c.findCopyPods(ctx, t, m)
	if err != nil {
		return nil, err
	}
	for _, move := range m.Claims {
		for _, name := range []string{move.OldVolume, move.NewVolume} {
			pv, err := c.api.FindVolume(ctx, name)
			if err != nil {
				return nil, err
			}
			abandonedCopy := to == OldVolumes && name == move.NewVolume
			replacedByJoin := m.Join != nil && name == move.OldVolume
			if pv == nil && (abandonedCopy || replacedByJoin) {
				continue
			}
			if pv == nil || pv.Spec.PersistentVolumeReclaimPolicy != corev1.PersistentVolumeReclaimRetain {
				return nil, fmt.Errorf("PVC %s/%s was not replaced, because volume %q is not retained or does not exist", t.Namespace, move.Name, name)
			}
		}
	}
	state, completed := c.readCopier(ctx, copier, member), ""
	if state.Completed != "" {
		completed = state.UID
	} else if to == NewVolumes && state.Requested != "" && !state.Stale && !state.Final {
		return nil, nil // ReadCopy may have seen the result in a log that is currently unreadable.
	}
	records, err := c.recordClaims(ctx, t, m, state.Completed)
	if err != nil {
		return nil, err
	}
	if to == NewVolumes {
		token := m.copiedAfter(records)
		// The member cannot have started while a PVC was missing, so a placeholder may safely have replaced its pod.
		begun := slices.ContainsFunc(swaps, func(s volumes.Swap) bool {
			return s.Now == nil || s.Now.DeletionTimestamp != nil || s.Now.Spec.VolumeName == s.Volume
		})
		forOtherPod := !begun && m.Join == nil && token != member.UID
		copierDisagrees := copier != nil && state.Completed != token
		if token == "" || forOtherPod || copierDisagrees {
			return nil, fmt.Errorf("the PVCs of pod %s/%s were not replaced, because no last pass of the copy has completed since the member stopped", t.Namespace, m.Pod)
		}
	}
	if gone, err := c.removeCopier(ctx, t, m, completed); !gone {
		return nil, err
	}
	return records, nil
}

// deleteHeldClaim deletes the PVC of a held member. The held pod would block the deletion forever, so the PVC's protection finalizer is removed,
// provided that no pod can be using the volume.
func (c *Client) deleteHeldClaim(ctx context.Context, t *v1alpha1.EtcdMemberTask, m Move, claim *corev1.PersistentVolumeClaim) error {
	if claim.DeletionTimestamp != nil && !slices.Contains(claim.Finalizers, volumes.ClaimProtection) {
		return nil
	}
	pods, err := c.api.Core.Pods(t.Namespace).List(ctx, metav1.ListOptions{})
	if err != nil {
		return fmt.Errorf("listing the pods that may use PVC %s/%s: %w", t.Namespace, claim.Name, err)
	}
	var member *corev1.Pod
	for i := range pods.Items {
		pod := &pods.Items[i]
		uses := slices.ContainsFunc(pod.Spec.Volumes, func(v corev1.Volume) bool {
			return v.PersistentVolumeClaim != nil && v.PersistentVolumeClaim.ClaimName == claim.Name
		})
		if pod.Name == m.Pod {
			member = pod
		} else if uses && !kubeclient.PodFinished(pod) {
			return fmt.Errorf("PVC %s/%s was not deleted, because pod %s uses the PVC. Delete that pod, or wait until that pod has finished", t.Namespace, claim.Name, pod.Name)
		}
	}
	if err := checkStopped(t, m, heldPod(t, member)); err != nil {
		return fmt.Errorf("PVC %s/%s was not deleted: %w", t.Namespace, claim.Name, err)
	}
	if err := c.volumes.DeleteClaim(ctx, t.Namespace, claim.Name, string(claim.UID)); err != nil {
		return err
	}
	patch := fmt.Appendf(nil, `{"metadata":{"uid":%q,"$deleteFromPrimitiveList/finalizers":[%q]}}`, claim.UID, volumes.ClaimProtection)
	_, err = c.api.Core.PersistentVolumeClaims(t.Namespace).Patch(ctx, claim.Name, types.StrategicMergePatchType, patch, kubeclient.PatchOptions())
	if err != nil && !apierrors.IsNotFound(err) {
		return fmt.Errorf("removing finalizer %s of PVC %s/%s: %w", volumes.ClaimProtection, t.Namespace, claim.Name, err)
	}
	return nil
}

// recordedClaim builds a member's PVC for the given volume from the task's record.
func recordedClaim(r volumes.ClaimRecords, move ClaimMove, pv *corev1.PersistentVolume) (*corev1.PersistentVolumeClaim, error) {
	record, ok := r[move.Name]
	if !ok {
		return nil, fmt.Errorf("recreating PVC %s: the PVC is not recorded in the task's annotation %s", move.Name, v1alpha1.AnnotationHeldClaimRecords)
	}
	switch {
	case pv.Name != move.NewVolume:
	case record.New != nil:
		record = *record.New
	default: // An earlier release wrote the record.
		record.Size, record.Selector, record.Annotations = *cmp.Or(move.Size, &record.Size), nil, maps.Clone(record.Annotations)
		delete(record.Annotations, volumes.AnnotationSelectedNode)
	}
	return record.ClaimFor(pv), nil
}

// DiscardCopy deletes the copier and the PVCs of the new volumes, and reports whether the copier is gone. If not, the next call continues.
// A new volume is deleted only if it was provisioned for the task and the member's PVC is bound to the old volume.
func (c *Client) DiscardCopy(ctx context.Context, t *v1alpha1.EtcdMemberTask, m Move) (bool, error) {
	gone, err := c.removeCopier(ctx, t, m, "")
	if err != nil {
		return false, err
	}
	if m.Join != nil {
		err = c.discardJoin(ctx, t, m)
		return gone && err == nil, err
	}
	for _, move := range m.Claims {
		err = errors.Join(err, c.discardVolume(ctx, t, move))
	}
	return gone && err == nil, err
}

func (c *Client) discardVolume(ctx context.Context, t *v1alpha1.EtcdMemberTask, move ClaimMove) error {
	own, err := c.api.FindClaim(ctx, t.Namespace, move.Name)
	stand, standErr := c.api.FindClaim(ctx, t.Namespace, volumes.CopyStandIn(t, move.Name))
	if err := errors.Join(err, standErr); err != nil {
		return err
	}
	untouched := own != nil && string(own.UID) == move.UID && volumes.HasVolume(own, own.Spec.VolumeName)
	unused := volumes.HasVolume(own, move.OldVolume) || untouched
	if stand != nil && stand.DeletionTimestamp == nil {
		if unused {
			return c.volumes.DeleteWithVolume(ctx, stand)
		}
		return c.volumes.Vacate(ctx, stand) // The copy may be the only remaining data.
	}
	if !unused {
		return nil
	}
	pv, err := c.volumes.Unreserve(ctx, t, move.Name, move.NewVolume)
	if err != nil || pv == nil || pv.Name == own.Spec.VolumeName || !volumes.ProvisionedSince(pv, t.CreationTimestamp) {
		return err
	}
	ref := pv.Spec.ClaimRef
	ofMove := ref != nil && ref.Namespace == t.Namespace && (ref.Name == move.Name || ref.Name == volumes.CopyStandIn(t, move.Name))
	if !ofMove {
		return nil // Someone has given the volume to another PVC.
	}
	former := &corev1.PersistentVolumeClaim{Namespace: ref.Namespace, Name: ref.Name, UID: ref.UID}
	former.Spec.VolumeName = pv.Name
	if shared, err := c.volumes.RetainShared(ctx, former); shared || err != nil {
		return err
	}
	if _, err := c.volumes.SetReclaimPolicy(ctx, former, corev1.PersistentVolumeReclaimDelete); !apierrors.IsNotFound(err) {
		return err
	}
	return nil
}
