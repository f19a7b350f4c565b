package restorepods

import (
	"context"
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A StatefulSet finds a member's PVC by name, and the volume of a bound PVC cannot be changed. To place a new volume, a restore therefore deletes
// the member's PVC and the temporary PVC, and creates the member's PVC again for the new volume. Both volumes are retained, so that they survive
// the deletions.

// RetainRestored retains the volumes with the new data, because their temporary PVCs are deleted together with the task.
func (c *Client) RetainRestored(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) error {
	r, err := c.readObjects(ctx, cluster, t)
	if err != nil {
		return err
	}
	for i := range r.claims {
		claim := &r.claims[i]
		// Skip the PVCs of members that step RecordMembers has dropped. No member will use their volumes.
		if claim.Labels[v1alpha1.LabelRestoreRole] == roleVolume && slices.Contains(r.members, claim.Labels[v1alpha1.LabelRestoreMember]) {
			if err := c.volumes.RetainLeft(ctx, claim); err != nil {
				return err
			}
		}
	}
	return nil
}

// PlaceVolumes binds the PVCs of stopped members to the volumes with the restored data. The old volumes are retained.
func (c *Client) PlaceVolumes(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, members ...string) error {
	r := &objects{cluster: cluster, t: t}
	var err error
	if r.set, err = c.sets.ReadSet(ctx, t.Namespace, cluster.Key.Name); err != nil {
		return err
	}
	if r.set == nil {
		return fmt.Errorf("placing the restored data: there is no StatefulSet %s/%s", t.Namespace, cluster.Key.Name)
	}
	// Kubernetes deletes and binds PVCs asynchronously. If the swaps are not complete in time, the task repeats this step.
	_, err = kubeclient.Settle(ctx, func() (bool, error) {
		all := true
		for _, member := range members {
			for _, template := range r.templates() {
				placed, err := c.advanceSwap(ctx, r, member, model.ClaimName(template.Name, r.podName(member)))
				if err != nil {
					return false, err
				}
				all = all && placed
			}
		}
		return all, nil
	})
	return err
}

// advanceSwap takes the next step that binds one PVC of a member to its new volume.
func (c *Client) advanceSwap(ctx context.Context, r *objects, member, name string) (placed bool, err error) {
	standIn := volumes.RestoreStandIn(r.t, name)
	if err := errors.Join(c.readClaim(ctx, r, name), c.readClaim(ctx, r, standIn)); err != nil {
		return false, err
	}
	record, err := c.recordRestoredClaim(ctx, r, member, name)
	if err != nil {
		return false, err
	}
	s := volumes.Swap{
		Namespace: r.t.Namespace, Name: name, Volume: r.newVolume(member, name), StandIn: standIn, Now: r.claim(name), Stand: r.claim(standIn),
		Vacate: func(claim *corev1.PersistentVolumeClaim) error { return c.volumes.Vacate(ctx, claim) },
		Claim: func(pv *corev1.PersistentVolume) (*corev1.PersistentVolumeClaim, error) {
			return record.ClaimFor(pv), nil
		},
	}
	if s.Volume == "" {
		return false, fmt.Errorf("placing the restored data of %s: the new volume for PVC %s/%s is unknown", member, r.t.Namespace, name)
	}
	return c.volumes.AdvanceSwap(ctx, s)
}

// HoldUnplaced keeps a member stopped while the other members start. That is needed only if the task gives up after the point of no return, and the
// member's PVC cannot be replaced. The other members may then form a quorum, but this member must not run with the old cluster's data.
// HoldUnplaced adds a finalizer to the member's pod, and deletes the pod. The terminating pod keeps its name, so no replacement pod is created. The
// pod must belong to the StatefulSet, because a foreign pod with that name would make the StatefulSet controller fail before it creates the other
// pods.
func (c *Client) HoldUnplaced(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, member string) error {
	r, err := c.readObjects(ctx, cluster, t)
	if err != nil {
		return err
	}
	name := r.podName(member)
	switch pod := r.pod(name); {
	case r.set == nil:
		err = errors.New("there is no StatefulSet")
	case pod == nil:
		// At zero replicas, there is no pod to hold. Create a pod that can never be scheduled.
		err = c.members.CreatePodOf(ctx, &r.set.Set, name, r.set.Set.Status.UpdateRevision, func(pod *unstructured.Unstructured) error {
			pod.SetFinalizers([]string{v1alpha1.FinalizerHold})
			return unstructured.SetNestedSlice(pod.Object, []any{map[string]any{"name": gate.Name}}, "spec", "schedulingGates")
		})
	case !slices.Contains(pod.Spec.SchedulingGates, gate):
		err = errors.New("the pod was not stopped")
	default:
		// Someone has scaled the StatefulSet up, so a pod with the gate exists. This patch key adds the finalizer.
		err = c.members.PatchFinalizer(ctx, pod, "finalizers")
	}
	if err == nil {
		err = c.api.Core.Pods(t.Namespace).Delete(ctx, name, metav1.DeleteOptions{})
	}
	if err != nil {
		return fmt.Errorf("holding pod %s/%s: %w", t.Namespace, name, err)
	}
	return nil
}

// ReleasePlaced undoes HoldUnplaced. It fails unless each PVC of the member is bound to its new volume (safety.RuleOneHistory).
func (c *Client) ReleasePlaced(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, member string) error {
	r, err := c.readObjects(ctx, cluster, t)
	if err != nil {
		return err
	}
	pod := r.pod(r.podName(member))
	if pod == nil {
		return nil
	}
	for _, claim := range r.member(member).Claims {
		if !volumes.HasVolume(r.claim(claim.Name), claim.NewVolume) {
			return fmt.Errorf("pod %s/%s is not released, because PVC %s is not bound to volume %s", t.Namespace, pod.Name, claim.Name, claim.NewVolume)
		}
	}
	// This patch key removes the finalizer. The pod then disappears, and the StatefulSet controller creates the replacement pod.
	return c.members.PatchFinalizer(ctx, pod, "$deleteFromPrimitiveList/finalizers")
}
