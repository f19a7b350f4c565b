package restorepods

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/statefulset"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// RetainRestored retains the volumes with the new data. Their claims belong to the task, and are deleted with it.
func (c *Client) RetainRestored(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) error {
	r, err := c.readObjects(ctx, cluster, t)
	if err != nil {
		return err
	}
	for i := range r.claims {
		claim := &r.claims[i]
		if claim.Labels[v1alpha1.LabelRestoreRole] == roleVolume && slices.Contains(r.members, claim.Labels[v1alpha1.LabelRestoreMember]) {
			if err := c.volumes.RetainLeft(ctx, claim); err != nil {
				return err
			}
		}
	}
	return nil
}

// PlaceVolumes gives the claims of a stopped member the volumes with its restored data. The old volumes are retained.
func (c *Client) PlaceVolumes(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, member string) error {
	r := &objects{cluster: cluster, t: t}
	var err error
	if r.set, err = c.sets.ReadSet(ctx, t.Namespace, cluster.Key.Name); err != nil {
		return err
	}
	if r.set == nil {
		return fmt.Errorf("placing the restored data of %s: there is no StatefulSet %s/%s", member, t.Namespace, cluster.Key.Name)
	}
	_, err = kubeclient.Settle(ctx, func() (bool, error) {
		all := true
		for _, template := range r.templates() {
			name := model.ClaimName(template.Name, r.podName(member))
			if err := errors.Join(c.readClaim(ctx, r, name), c.readClaim(ctx, r, volumes.RestoreStandIn(t, name))); err != nil {
				return false, err
			}
			record, err := c.restoredClaim(ctx, r, member, name)
			if err != nil {
				return false, err
			}
			s := volumes.Swap{
				Namespace: t.Namespace, Name: name, Volume: r.newVolume(member, name), StandIn: volumes.RestoreStandIn(t, name),
				Now: r.claim(name), Stand: r.claim(volumes.RestoreStandIn(t, name)),
				Vacate: func(claim *corev1.PersistentVolumeClaim) error { return c.volumes.Vacate(ctx, claim) },
				Claim: func(pv *corev1.PersistentVolume) (*corev1.PersistentVolumeClaim, error) {
					return record.ClaimFor(pv), nil
				},
			}
			if s.Volume == "" {
				return false, fmt.Errorf("placing the restored data of %s: the new volume for PVC %s/%s is unknown", member, t.Namespace, name)
			}
			placed, err := c.volumes.AdvanceSwap(ctx, s)
			if err != nil {
				return false, err
			}
			all = all && placed
		}
		return all, nil
	})
	return err
}

// unusableArchive says why the kept volume that the task names can't be restored. Empty: it can, or the task has it already, or names none.
// other: only because its data is another cluster's.
func (c *Client) unusableArchive(ctx context.Context, r *objects) (why string, other bool, err error) {
	volume := r.t.Spec.Config.Restore.ArchiveName
	stopBegun := r.t.Status.Restore != nil && r.t.Status.Restore.Replicas != nil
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
		record = v1alpha1.ArchiveRecord{} // it tells nothing, and the data itself is checked, too
	}
	key := r.cluster.Key
	switch ref := pv.Spec.ClaimRef; {
	case ref == nil || ref.Namespace != key.Namespace:
		return fmt.Sprintf("volume %s was not used in namespace %s", volume, key.Namespace), false, nil
	case !released(pv):
		return fmt.Sprintf("volume %s is %s with reclaim policy %s. Only a retained volume that no PVC uses can be restored", volume, pv.Status.Phase, pv.Spec.PersistentVolumeReclaimPolicy), false, nil
	case record.Cluster.Name != "" && record.Cluster.Name != key.Name:
		return fmt.Sprintf("volume %s has data of another cluster, %s %s", volume, record.Cluster.Kind, record.Cluster.Name), true, nil
	}
	return "", false, nil
}

// released says that no claim uses a volume, and that it is retained.
func released(pv *corev1.PersistentVolume) bool {
	return (pv.Status.Phase == corev1.VolumeReleased || pv.Status.Phase == corev1.VolumeAvailable) && pv.Spec.PersistentVolumeReclaimPolicy == corev1.PersistentVolumeReclaimRetain
}

// borrow creates a claim for a kept volume of this namespace, so that a pod can read it. The volume stays retained.
func (c *Client) borrow(ctx context.Context, r *objects, volume string) (claim string, err error) {
	name := kubeclient.RestoreName(r.t, volume, "archive")
	if r.claim(name) != nil {
		return name, nil
	}
	pv, err := c.api.Core.PersistentVolumes().Get(ctx, volume, metav1.GetOptions{})
	if err != nil {
		return "", fmt.Errorf("reading the kept volume %s: %w", volume, err)
	}
	if !released(pv) {
		return "", fmt.Errorf("volume %s is %s with reclaim policy %s. Only a retained volume that no PVC uses can be restored", volume, pv.Status.Phase, pv.Spec.PersistentVolumeReclaimPolicy)
	}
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

// RemoveWorkers deletes the pods of a restore. With all, the claims that no member has got are deleted, too, with their volumes. The Secret
// goes with the task: deleting it would take a right to delete any.
func (c *Client) RemoveWorkers(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, all bool) error {
	r, err := c.readObjects(ctx, cluster, t)
	if err == nil {
		err = c.endTransfer(ctx, t)
	}
	if err != nil {
		return err
	}
	for i := range r.workers {
		if p := &r.workers[i]; p.DeletionTimestamp == nil {
			options := metav1.DeleteOptions{Preconditions: &metav1.Preconditions{UID: &p.UID}}
			if p.Labels[v1alpha1.LabelRestoreRole] == roleSurvey && r.worker(p).Done {
				options.GracePeriodSeconds = new(int64) // it has only read, and has ended: the cluster need not wait for its kubelet
			}
			if err := c.api.Core.Pods(p.Namespace).Delete(ctx, p.Name, options); err != nil && !apierrors.IsNotFound(err) {
				return fmt.Errorf("deleting pod %s/%s: %w", p.Namespace, p.Name, err)
			}
		}
	}
	if !all {
		return nil
	}
	for i := range r.claims {
		if p := &r.claims[i]; p.Labels[v1alpha1.LabelRestoreOf] == string(t.UID) && p.DeletionTimestamp == nil {
			if _, err := c.volumes.RetainShared(ctx, p); err != nil {
				return err
			}
			if err := c.api.Core.PersistentVolumeClaims(p.Namespace).Delete(ctx, p.Name, metav1.DeleteOptions{Preconditions: &metav1.Preconditions{UID: &p.UID}}); err != nil && !apierrors.IsNotFound(err) {
				return fmt.Errorf("deleting PVC %s/%s: %w", p.Namespace, p.Name, err)
			}
		}
	}
	return nil
}

// ReleaseVolumes gives the volumes that the task has made the reclaim policy of their storage class again. Others keep theirs.
func (c *Client) ReleaseVolumes(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) error {
	r, err := c.readObjects(ctx, cluster, t)
	if err != nil || r.set == nil {
		return err
	}
	policies := map[string]corev1.PersistentVolumeReclaimPolicy{}
	for _, member := range r.members {
		for _, template := range statefulset.ClaimTemplates(&r.set.Set) {
			name := model.ClaimName(template.Name, r.podName(member))
			claim := r.claim(name)
			if claim == nil || claim.Spec.VolumeName == "" || claim.Spec.VolumeName != r.newVolume(member, name) || claim.Spec.StorageClassName == nil {
				continue
			}
			class := *claim.Spec.StorageClassName
			policy, known := policies[class]
			if !known {
				if policy, err = c.reclaimPolicy(ctx, class); err != nil {
					return err
				}
				policies[class] = policy
			}
			if policy == corev1.PersistentVolumeReclaimDelete {
				if _, err := c.volumes.SetReclaimPolicy(ctx, claim, policy); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

// reclaimPolicy is that of a class's volumes. Retain, if they have none or it is gone.
func (c *Client) reclaimPolicy(ctx context.Context, class string) (corev1.PersistentVolumeReclaimPolicy, error) {
	if class == "" {
		return corev1.PersistentVolumeReclaimRetain, nil
	}
	found, err := c.api.Storage.StorageClasses().Get(ctx, class, metav1.GetOptions{})
	switch {
	case apierrors.IsNotFound(err):
		return corev1.PersistentVolumeReclaimRetain, nil
	case err != nil:
		return "", fmt.Errorf("reading StorageClass %s: %w", class, err)
	case found.ReclaimPolicy == nil:
		return corev1.PersistentVolumeReclaimDelete, nil
	}
	return *found.ReclaimPolicy, nil
}

// HoldUnplaced keeps a member stopped when the others start: its pod has a finalizer, and is being deleted. It is one of the StatefulSet's own, because a
// foreign pod with that name would make the StatefulSet's controller fail before it creates the other pods.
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
		err = c.members.CreatePodOf(ctx, &r.set.Set, name, r.set.Set.Status.UpdateRevision, func(pod *unstructured.Unstructured) error {
			pod.SetFinalizers([]string{v1alpha1.FinalizerHold})
			return unstructured.SetNestedSlice(pod.Object, []any{map[string]any{"name": gate.Name}}, "spec", "schedulingGates")
		})
	case !slices.Contains(pod.Spec.SchedulingGates, gate):
		err = errors.New("the pod was not stopped")
	default:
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

// ReleasePlaced undoes HoldUnplaced. It fails unless each claim of the member is bound to its new volume (safety rule 11).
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
	return c.members.PatchFinalizer(ctx, pod, "$deleteFromPrimitiveList/finalizers")
}
