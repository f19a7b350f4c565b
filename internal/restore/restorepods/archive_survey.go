package restorepods

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func archiveReaderName(t *v1alpha1.EtcdMemberTask, archive string) string {
	return kubeclient.RestoreName(t, archive, roleSurvey)
}

// SurveyArchive creates a worker that reads an archive in the same way as a member's volumes.
func (c *Client) SurveyArchive(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, a *v1alpha1.RestoreArchive) error {
	r, err := c.readObjects(ctx, cluster, t)
	if err != nil {
		return err
	}
	pod, err := r.newPod(r.members[0], roleSurvey)
	if err != nil {
		return err
	}
	pod.Name, pod.Labels[v1alpha1.LabelRestoreMember] = archiveReaderName(t, a.Name), ""
	if pod.Spec.Affinity != nil {
		pod.Spec.Affinity.PodAntiAffinity = nil // Several archives can be on one node.
	}
	if err := c.mountArchive(ctx, r, pod, a); err != nil {
		return err
	}
	giveJob(pod, questionAbout(&a.Data))
	return c.withTotalNeed(ctx, r, c.workers.Create(ctx, r.builder, pod))
}

// ReleaseArchives deletes the workers, and the temporary PVCs of the archives that are not the source. The new volumes may need their quota.
func (c *Client) ReleaseArchives(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) error {
	r, err := c.readObjects(ctx, cluster, t)
	if err != nil {
		return err
	}
	for _, claim := range r.claims {
		isOfSource := func(volume string) bool { return ArchiveClaimMeta(t, volume).Name == claim.Name }
		// Deleting a PVC that is not bound yet would leave the archive reserved. Step CleanUp deletes such a PVC.
		if claim.Labels[v1alpha1.LabelRestoreRole] != roleArchive || claim.Status.Phase == corev1.ClaimPending || slices.ContainsFunc(restore.VolumesOf(r.requestedArchive()), isOfSource) {
			continue
		}
		err := c.api.Core.PersistentVolumeClaims(t.Namespace).Delete(ctx, claim.Name, *metav1.NewPreconditionDeleteOptions(string(claim.UID)))
		if err != nil && !apierrors.IsNotFound(err) {
			return fmt.Errorf("deleting PVC %s/%s: %w", t.Namespace, claim.Name, err)
		}
	}
	return c.RemoveWorkers(ctx, cluster, t, false)
}

// addArchives adds the workers that read archives, and the PVC that the requested VolumeSnapshot lacks.
func (r *objects) addArchives(o *restore.Objects) {
	o.ArchiveReaders = map[string]restore.Worker{}
	for _, a := range r.archives() {
		for i := range r.workers {
			if r.workers[i].Name == archiveReaderName(r.t, a.Name) {
				o.ArchiveReaders[a.Name] = r.worker(&r.workers[i])
			}
		}
	}
	requested := r.requestedArchive()
	for _, name := range restore.VolumesOf(requested) {
		if restore.IsTrue(requested.VolumeSnapshot) && !r.hasArchiveClaim(name, true) {
			o.MissingSnapshotClaim = ArchiveClaimMeta(r.t, name).Name
		}
	}
}
