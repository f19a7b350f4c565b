package restorepods

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// An archived volume is an old volume that a task or a StorageClass has retained. A user can restore its data with --from archive=VOLUME. A pod can mount a volume
// only through a PVC, so this file checks the volume, and binds the volume to a temporary PVC.

// explainUnusableArchive says why the requested archived volume cannot be restored. The text is empty if the volume is usable, is already in use
// by the task, or was not requested. The result other is true if the only reason is that the data belongs to another cluster.
func (c *Client) explainUnusableArchive(ctx context.Context, r *objects) (why string, other bool, err error) {
	volume := r.t.Spec.Config.Restore.ArchiveName
	stopBegun := r.t.Status.Restore != nil && r.t.Status.Restore.Replicas != nil
	if a := r.requestedArchive(); restore.IsTrue(a.VolumeSnapshot) && !stopBegun {
		if a.Cluster != r.cluster.Key.Name {
			return fmt.Sprintf("VolumeSnapshot %s has data of another cluster, %s", a.Name, a.Cluster), true, nil
		}
		return "", false, nil
	}
	// The task's own PVC makes the volume Bound, so the checks below would reject a volume that they have already accepted.
	if volume == "" || stopBegun || r.hasArchiveClaim(volume, false) {
		return "", false, nil
	}
	pv, err := c.api.Core.PersistentVolumes().Get(ctx, volume, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return fmt.Sprintf("there is no volume %s, and no ready VolumeSnapshot of that name that a task has made", volume), false, nil
	}
	if err != nil {
		return "", false, fmt.Errorf("reading the kept volume %s: %w", volume, err)
	}
	record, key := recordOf(pv), r.cluster.Key
	former, _ := safety.FormerClaimOf(pv.Annotations, ptr.Deref(pv.Spec.ClaimRef, corev1.ObjectReference{}).Name)
	// Volumes have no namespace. Without this check, a user who may restore in one namespace could read the data of another namespace.
	if ref := pv.Spec.ClaimRef; ref == nil || ref.Namespace != key.Namespace {
		return fmt.Sprintf("volume %s was not used in namespace %s", volume, key.Namespace), false, nil
	}
	switch forbidden, err := c.explainForbiddenVolume(ctx, r.t, pv); {
	case err != nil:
		return "", false, err
	case forbidden != "":
		return fmt.Sprintf("volume %s cannot be restored: %s", volume, forbidden), false, nil
	case pv.Status.Phase == corev1.VolumeBound:
		return fmt.Sprintf("PVC %s uses volume %s, and only a volume that no PVC uses can be restored", pv.Spec.ClaimRef.Name, volume), false, nil
	case !isRetainedAndUnused(pv):
		return fmt.Sprintf("volume %s is %s with reclaim policy %s. Only a retained volume that no PVC uses can be restored", volume, pv.Status.Phase, pv.Spec.PersistentVolumeReclaimPolicy), false, nil
	case record.Cluster.Name != "" && record.Cluster.Name != key.Name:
		return fmt.Sprintf("volume %s has data of another cluster, %s %s", volume, record.Cluster.Kind, record.Cluster.Name), true, nil
	case former.Cluster != "" && former.Cluster != key.Name:
		return fmt.Sprintf("volume %s has data of another cluster, %s", volume, former.Cluster), true, nil
	}
	return "", false, nil
}

// recordOf returns the archive record of a volume. An invalid record is ignored, because the data itself is checked too.
func recordOf(pv *corev1.PersistentVolume) (record v1alpha1.ArchiveRecord) {
	if json.Unmarshal([]byte(pv.Annotations[v1alpha1.AnnotationArchive]), &record) != nil {
		return v1alpha1.ArchiveRecord{}
	}
	return record
}

// isRetainedAndUnused reports whether a volume is retained, and is not used by any PVC.
// Without the policy Retain, deleting the temporary PVC would delete the archive.
func isRetainedAndUnused(pv *corev1.PersistentVolume) bool {
	return (pv.Status.Phase == corev1.VolumeReleased || pv.Status.Phase == corev1.VolumeAvailable) && pv.Spec.PersistentVolumeReclaimPolicy == corev1.PersistentVolumeReclaimRetain
}

// claimArchive creates a temporary PVC for an archived volume of this namespace, so that a worker can read the volume. The volume stays retained.
func (c *Client) claimArchive(ctx context.Context, r *objects, a *v1alpha1.RestoreArchive, volume string) (claim string, err error) {
	meta := ArchiveClaimMeta(r.t, volume)
	name := meta.Name
	if r.hasArchiveClaim(volume, restore.IsTrue(a.VolumeSnapshot)) {
		return name, nil
	}
	pv, err := c.api.Core.PersistentVolumes().Get(ctx, volume, metav1.GetOptions{})
	if err != nil {
		return "", fmt.Errorf("reading the kept volume %s: %w", volume, err)
	}
	if !isRetainedAndUnused(pv) {
		return "", kubeclient.Refuse(fmt.Errorf("volume %s is %s with reclaim policy %s. Only a retained volume that no PVC uses can be restored",
			volume, pv.Status.Phase, pv.Spec.PersistentVolumeReclaimPolicy))
	}
	if forbidden, err := c.explainForbiddenVolume(ctx, r.t, pv); err != nil || forbidden != "" {
		return "", cmp.Or(err, kubeclient.Refuse(fmt.Errorf("volume %s cannot be read: %s", volume, forbidden)))
	}
	made := &corev1.PersistentVolumeClaim{
		ObjectMeta: meta,
		Spec: corev1.PersistentVolumeClaimSpec{
			AccessModes: pv.Spec.AccessModes, VolumeMode: pv.Spec.VolumeMode, VolumeName: pv.Name, StorageClassName: &pv.Spec.StorageClassName,
			VolumeAttributesClassName: pv.Spec.VolumeAttributesClassName, Resources: corev1.VolumeResourceRequirements{Requests: pv.Spec.Capacity},
		},
	}
	// The admission policy lets no later task take a volume that is reserved for a PVC which was never created.
	if _, err := c.api.Core.PersistentVolumeClaims(r.t.Namespace).Create(ctx, made, metav1.CreateOptions{DryRun: []string{metav1.DryRunAll}}); kubeclient.IsRefusal(err) {
		return "", fmt.Errorf("trying PVC %s/%s for the kept volume %s: %w", r.t.Namespace, name, volume, err)
	}
	// A released volume still refers to its deleted PVC, and cannot be bound until that reference is changed.
	if err := c.volumes.ReserveArchive(ctx, pv, r.t.Namespace, name, a.Cluster); err != nil {
		return "", err
	}
	if _, err := c.api.Core.PersistentVolumeClaims(r.t.Namespace).Create(ctx, made, kubeclient.CreateOptions()); err != nil {
		return "", fmt.Errorf("creating PVC %s/%s for the kept volume %s: %w", r.t.Namespace, name, volume, err)
	}
	c.volumes.HastenBinding(ctx, r.t.Namespace, name)
	return name, nil
}

// ArchiveClaimMeta returns the metadata of the temporary PVC through which a task reads an archive.
func ArchiveClaimMeta(t *v1alpha1.EtcdMemberTask, archive string) metav1.ObjectMeta {
	return restoreMeta(t, kubeclient.RestoreName(t, archive, roleArchive), roleArchive, "")
}

// hasArchiveClaim reports whether the temporary PVC of an archive exists, and refers to that archive. A user may have created the PVC, and must
// not make a worker read other data.
func (r *objects) hasArchiveClaim(archive string, isSnapshot bool) bool {
	claim := r.claim(ArchiveClaimMeta(r.t, archive).Name)
	if claim == nil || !isSnapshot {
		return claim != nil && claim.Spec.VolumeName == archive
	}
	return volumes.IsFromSnapshot(claim, archive)
}

// mountArchive mounts an archive and its companions in a worker.
func (c *Client) mountArchive(ctx context.Context, r *objects, pod *corev1.Pod, a *v1alpha1.RestoreArchive) error {
	for i, volume := range restore.VolumesOf(a) {
		claim, err := c.claimArchive(ctx, r, a, volume)
		if err != nil {
			return c.withTotalNeed(ctx, r, err)
		}
		worker.MountClaim(pod, restore.ArchiveDirOf(i), claim, worker.OldDir)
	}
	return nil
}

// requestedArchive returns the record of the requested archive. Only the name is set if there is no record, as in a task of an earlier release.
func (r *objects) requestedArchive() *v1alpha1.RestoreArchive {
	name := r.t.Spec.Config.Restore.ArchiveName
	return cmp.Or(restore.ArchiveNamed(r.archives(), name), &v1alpha1.RestoreArchive{Name: name})
}

func (r *objects) archives() []v1alpha1.RestoreArchive {
	return ptr.Deref(r.t.Status.Restore, v1alpha1.TaskRestore{}).Archives
}
