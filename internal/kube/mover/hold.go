package mover

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/statefulset"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// holdGate keeps a placeholder from being scheduled.
var holdGate = corev1.PodSchedulingGate{Name: v1alpha1.FinalizerHold}

// HoldMember ensures that a member stays down after its pod is evicted, even if the controller crashes. HoldMember does not stop the
// member. It activates guardPolicy, confirms that the policy is in effect, and adds a finalizer to the pod with m.PodUID. If m.PodUID is
// empty, a placeholder pod with the same name is created. The result is the UID of the held pod.
//
// HoldMember fails before any change if a dry run shows that a PVC cannot be deleted. etcd-druid's webhook denies the deletion until
// Unprotect or Suspend is called.
func (c *Client) HoldMember(ctx context.Context, t *v1alpha1.EtcdMemberTask, m Move) (uid string, err error) {
	for _, move := range m.Claims {
		err := c.api.Core.PersistentVolumeClaims(t.Namespace).Delete(ctx, move.Name, metav1.DeleteOptions{DryRun: []string{metav1.DryRunAll}})
		if err != nil && !apierrors.IsNotFound(err) {
			return "", fmt.Errorf("PVC %s/%s cannot be replaced, because a dry run of the deletion failed: %w", t.Namespace, move.Name, err)
		}
	}
	records, err := c.recordClaims(ctx, t, m, "")
	if err != nil {
		return "", err
	}
	for _, move := range m.Claims {
		if _, recorded := records[move.Name]; !recorded {
			return "", fmt.Errorf("holding pod %s/%s: there is no PVC %s with UID %s", t.Namespace, m.Pod, move.Name, move.UID)
		}
	}
	if inForce, err := kubeclient.Settle(ctx, func() (bool, error) { return c.isGuardInEffect(ctx, t, m, records) }); err != nil {
		return "", err
	} else if !inForce {
		return "", fmt.Errorf("holding pod %s/%s: ValidatingAdmissionPolicy %s is not in force, so the member could start on an empty volume. %s",
			t.Namespace, m.Pod, guardPolicy, kubeclient.PolicyAdvice)
	}
	pod, err := c.api.FindPod(ctx, t.Namespace, m.Pod)
	if err == nil && pod == nil && m.PodUID == "" {
		pod, err = c.createPlaceholder(ctx, t, m.Pod)
	}
	if err != nil {
		return "", err
	}
	switch held := heldPod(t, pod); {
	case !isHeldPod(m, held):
		return "", fmt.Errorf("holding pod %s/%s: the pod was deleted or created meanwhile (found UID %q, expected %q)", t.Namespace, m.Pod, held.UID, m.PodUID)
	case held.Held:
		return held.UID, nil
	default:
		return held.UID, c.members.PatchFinalizer(ctx, pod, "finalizers")
	}
}

// isHeldPod reports whether a pod is the one that a move names. The UID of a placeholder may not have been recorded before a crash.
func isHeldPod(m Move, pod model.HeldPod) bool {
	if m.PodUID == "" {
		return pod.Placeholder
	}
	return pod.UID == m.PodUID
}

// checkStopped returns an error unless the member's pod is held and has terminated.
func checkStopped(t *v1alpha1.EtcdMemberTask, m Move, pod model.HeldPod) error {
	switch {
	case !isHeldPod(m, pod) || !pod.Held:
		return fmt.Errorf("pod %s/%s (UID %s) is not held", t.Namespace, m.Pod, m.PodUID)
	case !pod.Ended:
		return fmt.Errorf("pod %s/%s has not ended yet", t.Namespace, m.Pod)
	}
	return nil
}

// createPlaceholder creates a pod that reserves the name of a member's pod. The placeholder is never scheduled, and lacks the labels that
// would let the StatefulSet adopt it.
func (c *Client) createPlaceholder(ctx context.Context, t *v1alpha1.EtcdMemberTask, name string) (*corev1.Pod, error) {
	w, err := c.workers.BuilderFor(ctx, t)
	if err != nil {
		return nil, err
	}
	pod := worker.IdlePod(w, nil, copyMeta(t, name), model.Place{})
	pod.Finalizers, pod.Spec.SchedulingGates = []string{v1alpha1.FinalizerHold}, []corev1.PodSchedulingGate{holdGate}
	created, err := c.workers.Admit(ctx, w, pod, kubeclient.CreateOptions())
	if err != nil {
		return nil, fmt.Errorf("creating a placeholder for pod %s/%s: %w", t.Namespace, name, err)
	}
	return created, nil
}

// ReleaseMember undoes HoldMember, so that the member starts. It fails unless each PVC is bound to the given volume (safety rule 11),
// except in a terminating namespace. Releasing the member onto the new volumes is the point of no return.
func (c *Client) ReleaseMember(ctx context.Context, t *v1alpha1.EtcdMemberTask, m Move, on Volumes) error {
	if on != AnyVolumes {
		if err := c.checkBound(ctx, t, m, on); err != nil {
			return fmt.Errorf("pod %s/%s is not released: %w", t.Namespace, m.Pod, err)
		}
	}
	if on == OldVolumes {
		if err := c.stopRelabelling(ctx, t, m); err != nil {
			return err
		}
	}
	pod, err := c.api.FindPod(ctx, t.Namespace, m.Pod)
	if err != nil {
		return err
	}
	held := heldPod(t, pod)
	if held.Placeholder && !held.Deleting {
		err := c.api.Core.Pods(t.Namespace).Delete(ctx, m.Pod, metav1.DeleteOptions{Preconditions: &metav1.Preconditions{UID: &pod.UID}})
		if err != nil && !apierrors.IsNotFound(err) {
			return fmt.Errorf("deleting the placeholder for pod %s/%s: %w", t.Namespace, m.Pod, err)
		}
	}
	if held.Held && (held.Placeholder || isHeldPod(m, held)) {
		if err := c.members.PatchFinalizer(ctx, pod, "$deleteFromPrimitiveList/finalizers"); err != nil && !apierrors.IsNotFound(err) {
			return err
		}
	}
	if err := c.wakeSet(ctx, t, pod); err != nil {
		return err
	}
	// Delete the records last, so that ReadCopy detects an interrupted release.
	_, err = c.volumes.ChangeClaimRecords(ctx, t, func(records volumes.ClaimRecords) {
		for _, move := range m.Claims {
			delete(records, move.Name)
		}
	})
	return err
}

// checkBound returns an error unless the member would start on the given volumes.
func (c *Client) checkBound(ctx context.Context, t *v1alpha1.EtcdMemberTask, m Move, on Volumes) error {
	for _, move := range m.Claims {
		claim, err := c.api.FindClaim(ctx, t.Namespace, move.Name)
		if err != nil {
			return err
		}
		wanted, _ := move.volumes(on)
		untouched := claim != nil && claim.DeletionTimestamp == nil && string(claim.UID) == move.UID
		if volumes.HasVolume(claim, wanted) || (on == OldVolumes && untouched) {
			continue
		}
		if apierrors.HasStatusCause(c.tryEmptyClaim(ctx, t.Namespace, move.Name, nil), corev1.NamespaceTerminatingCause) {
			return nil // No pod can be created, and the finalizer would block the namespace's deletion.
		}
		return fmt.Errorf("PVC %s is not bound to the %s volume %s", move.Name, on, wanted)
	}
	return nil
}

// wakeSet makes the StatefulSet controller create the member's pod without delay. That controller is not notified when a pod that the
// StatefulSet does not own is deleted, and has backed off while the pod's name was taken.
func (c *Client) wakeSet(ctx context.Context, t *v1alpha1.EtcdMemberTask, released *corev1.Pod) error {
	set, err := c.sets.ReadSet(ctx, t.Namespace, t.Spec.ClusterRef.Name)
	if err != nil || set == nil {
		return err
	}
	foreign := released == nil || !metav1.IsControlledBy(released, &set.Set)
	if (foreign && ptr.Deref(set.Set.Spec.Replicas, 1) > 0) || statefulset.Waking(&set.Set) {
		err = statefulset.Wake(ctx, c.api.Dynamic, t.Namespace, set.Set.Name)
	}
	if kubeclient.IsDenied(err) || apierrors.IsNotFound(err) {
		return nil // The StatefulSet controller retries after its backoff.
	}
	return err
}
