package restorepods

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/statefulset"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Workers keep volumes attached and block the deletion of PVCs, so a restore deletes its workers between steps, and not only at the end. This file
// also deletes the temporary PVCs, and ends the retention that protected the new volumes while they moved between PVCs.

// RemoveWorkers deletes the workers and their NetworkPolicy. If all is true, the remaining temporary PVCs are deleted too, with those volumes that
// are not retained. Before the point of no return, the new volumes are deleted even if they are retained. So is the copy of a backup.
// AddPartition is undone as well.
// The Secret is garbage collected with the task, because deleting the Secret would require permission to delete any Secret.
func (c *Client) RemoveWorkers(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, all bool) error {
	r, err := c.readObjects(ctx, cluster, t)
	if err == nil {
		err = c.endTransfer(ctx, t)
	}
	if err == nil {
		err = c.deleteWorkers(ctx, r, func(*corev1.Pod) bool { return true })
	}
	if err != nil || !all {
		return err
	}
	if err := c.removeClaims(ctx, r); err != nil || r.set == nil {
		return err
	}
	return c.sets.RemovePartition(ctx, &r.set.Set)
}

func (c *Client) removeClaims(ctx context.Context, r *objects) error {
	for i := range r.claims {
		p := &r.claims[i]
		var err error
		switch {
		case p.Labels[v1alpha1.LabelRestoreOf] != string(r.t.UID):
			continue
		case p.Spec.DataSource != nil: // The volume is a copy of a VolumeSnapshot, which a StorageClass must not retain.
			err = c.volumes.DeleteWithVolume(ctx, p)
		case p.Labels[v1alpha1.LabelRestoreRole] == roleScratch, p.Labels[v1alpha1.LabelRestoreRole] == roleVolume && !r.isPastReturn():
			err = c.volumes.DeleteWithVolumeIfListable(ctx, p)
		default:
			err = c.volumes.DeleteByReclaimPolicy(ctx, p)
		}
		if err == nil && restore.IsTrue(r.t.Spec.Config.Restore.VerifyOnly) {
			err = c.noteKeptVolume(ctx, r, p)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// isPastReturn reports whether the task has recorded the new volumes.
func (r *objects) isPastReturn() bool {
	return slices.ContainsFunc(r.t.Status.Members, func(m v1alpha1.TaskMemberStatus) bool { return len(m.Claims) > 0 })
}

// RemoveReaders deletes the workers that have read the members' data.
func (c *Client) RemoveReaders(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) error {
	r, err := c.readObjects(ctx, cluster, t)
	if err != nil {
		return err
	}
	return c.deleteWorkers(ctx, r, func(p *corev1.Pod) bool { return hasRole(p, roleSurvey) && p.Labels[v1alpha1.LabelRestoreMember] != "" })
}

func (c *Client) deleteWorkers(ctx context.Context, r *objects, isSelected func(*corev1.Pod) bool) error {
	for i := range r.workers {
		p := &r.workers[i]
		if p.DeletionTimestamp != nil || !isSelected(p) {
			continue
		}
		options := metav1.DeleteOptions{Preconditions: &metav1.Preconditions{UID: &p.UID}}
		if w := r.worker(p); w.Done || (r.isPastReturn() && w.Ready) {
			options.GracePeriodSeconds = new(int64) // The pod no longer writes, so do not wait for its kubelet.
		}
		if err := c.api.Core.Pods(p.Namespace).Delete(ctx, p.Name, options); err != nil && !apierrors.IsNotFound(err) {
			return fmt.Errorf("deleting pod %s/%s: %w", p.Namespace, p.Name, err)
		}
	}
	return nil
}

func hasRole(pod *corev1.Pod, role string) bool { return pod.Labels[v1alpha1.LabelRestoreRole] == role }

// ReleaseVolumes resets the reclaim policy of the new volumes to the policy of their StorageClass. Other volumes are not changed.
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
			// Skip a PVC that did not get its new volume, because an old volume must stay retained.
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

// reclaimPolicy returns the reclaim policy of a StorageClass. It returns Retain if the name is empty or the class does not exist.
// No class then says that the volume may be deleted.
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
