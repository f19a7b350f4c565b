package restorepods

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/component-helpers/scheduling/corev1/nodeaffinity"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/snapshotjob"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A rehearsal runs every night without anybody watching. So it must not use up volumes that an administrator has made, must not leave volumes
// behind, and must not depend on the zone that a provisioner happens to choose.

// annotationEmptyDir marks a Maker that builds the data in an emptyDir.
const annotationEmptyDir = "etcdmember.github.io/empty-dir"

// addSchedule adds the CronJob that saves to the directory in which the sender's Maker has chosen a snapshot.
func (c *Client) addSchedule(ctx context.Context, r *objects, o *restore.Objects) (err error) {
	if i := slices.IndexFunc(o.Members, func(m restore.Member) bool { return m.Maker.Made.Choice != nil }); i >= 0 {
		from := r.t.Spec.Config.Restore
		o.Schedule, err = snapshotjob.New(c.api).ReadScheduleOnClaim(ctx, r.cluster.Key, from.ClaimName, from.Path, o.Members[i].Maker.Made.Choice)
	}
	return err
}

// prepareRehearsal creates the temporary PVCs of the one member whose data a rehearsal builds, unless their volumes cannot be provisioned.
func (c *Client) prepareRehearsal(ctx context.Context, r *objects, job restore.Job) (err error) {
	m := r.member(job.Member.Name)
	for _, own := range m.Claims {
		if r.usesEmptyDir, err = c.lacksProvisioner(ctx, r.origin(m.Name, own.Name).Derive()); r.usesEmptyDir || err != nil {
			return err
		}
	}
	node := ""
	if job.Snapshot || job.Archive {
		if node, err = c.findNodeFor(ctx, r, cmp.Or(r.t.Spec.Config.Restore.ClaimName, backupClaimName(r.cluster, r.t))); err != nil {
			return err
		}
	}
	return c.createClaimsOf(ctx, r, m, node)
}

// lacksProvisioner reports whether a new PVC is known to bind only to a volume that an administrator has made.
func (c *Client) lacksProvisioner(ctx context.Context, claim *corev1.PersistentVolumeClaim) (bool, error) {
	name := claim.Spec.StorageClassName
	if name == nil || *name == "" {
		return name != nil, nil // Without the field, the default class applies.
	}
	classes, err := c.volumes.ReadClasses(ctx, []string{*name})
	class, exists := classes.Value[*name]
	return classes.Known() && (!exists || class.Static), err
}

// findNodeFor returns a node that can mount the volume of a PVC. It returns an empty string if every node can, or if no such node is known.
func (c *Client) findNodeFor(ctx context.Context, r *objects, name string) (string, error) {
	claim, err := c.api.FindClaim(ctx, r.t.Namespace, name)
	if err != nil || claim == nil || claim.Spec.VolumeName == "" {
		return "", err
	}
	pv, err := c.api.VisibleVolume(ctx, claim.Spec.VolumeName)
	if err != nil || pv == nil || pv.Spec.NodeAffinity == nil || pv.Spec.NodeAffinity.Required == nil {
		return "", err
	}
	// The controller may lack permission to list nodes. The members' nodes come first, because the pod has the members' scheduling rules.
	names := append(slices.Sorted(maps.Keys(r.nodes)), claim.Annotations[volumes.AnnotationSelectedNode])
	for _, pod := range r.neighbours {
		names = append(names, pod.Spec.NodeName)
	}
	reach, tried := nodeaffinity.NewLazyErrorNodeSelector(pv.Spec.NodeAffinity.Required), map[string]bool{"": true}
	for _, name := range names {
		if tried[name] {
			continue
		}
		tried[name] = true
		node, err := c.api.Core.Nodes().Get(ctx, name, metav1.GetOptions{})
		switch {
		case apierrors.IsNotFound(err):
			continue
		case apierrors.IsForbidden(err):
			return "", nil
		case err != nil:
			return "", fmt.Errorf("reading node %s: %w", name, err)
		}
		if fits, _ := reach.Match(node); fits { // An invalid term matches no node.
			return name, nil
		}
	}
	return "", nil
}

// mountEmptyDir is like worker.MountClaim, but mounts an emptyDir that may grow to the size of a PVC.
func (r *objects) mountEmptyDir(pod *corev1.Pod, as string, like *corev1.PersistentVolumeClaim, dir string) {
	worker.MountClaim(pod, as, "", dir)
	pod.Spec.Volumes[len(pod.Spec.Volumes)-1].VolumeSource = corev1.VolumeSource{
		EmptyDir: &corev1.EmptyDirVolumeSource{SizeLimit: like.Spec.Resources.Requests.Storage()},
	}
	r.builder.KeepStorageRequest(pod)
}

// mountEmptyDirs takes the place of mountNew.
func (r *objects) mountEmptyDirs(pod *corev1.Pod, member string) {
	pod.Annotations[annotationEmptyDir] = "true"
	for _, template := range r.templates() {
		r.mountEmptyDir(pod, template.Name, r.origin(member, model.ClaimName(template.Name, r.podName(member))).Derive(), worker.NewDir)
	}
}

// noteKeptVolume adds a warning to the task's status if the volume of a deleted PVC stays. The caller's step saves the status.
func (c *Client) noteKeptVolume(ctx context.Context, r *objects, claim *corev1.PersistentVolumeClaim) error {
	if claim.Spec.VolumeName == "" {
		return nil
	}
	pv, err := c.api.VisibleVolume(ctx, claim.Spec.VolumeName)
	if err != nil || pv == nil || pv.Spec.PersistentVolumeReclaimPolicy != corev1.PersistentVolumeReclaimRetain {
		return err
	}
	const maxWarnings = 16
	warning := "PersistentVolume " + pv.Name + " is kept, and may have a copy of the backup. The controller may not delete that volume, or cannot " +
		"rule out that the volume shares its storage. Check the volume, and delete it and its storage yourself"
	if all := &r.t.Status.Warnings; !slices.Contains(*all, warning) && len(*all) < maxWarnings {
		*all = append(*all, warning)
	}
	return nil
}
