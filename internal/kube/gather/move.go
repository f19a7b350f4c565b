package gather

import (
	"cmp"
	"context"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/placement"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// readMove adds the facts about the node or zone that a task names for its member. It does nothing for other tasks.
func (c *Client) readMove(ctx context.Context, w *model.Workload, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask,
	set *appsv1.StatefulSet, pods []corev1.Pod,
) (err error) {
	if !task.IsMove(t.Spec.Config) || len(t.Spec.Members) != 1 {
		return nil
	}
	name := t.Spec.Members[0].Name
	move := placement.Move{
		Pod: cmp.Or(cluster.Member(name), &model.Member{Pod: name}).Pod, To: task.Destination(t.Spec.Config), IsPlanned: t.Status.StartedAt == nil,
	}
	if record := t.Status.RecordOf(name); record.Copy == nil || record.Copy.ReleasedAt == nil {
		move.NewVolumes, _ = newVolumesOf(t, name)
	}
	if move.IsPlanned {
		// Without permission, the check of the new volumes remains.
		if move.Supplies, err = c.readSupplies(ctx, w, cluster, t, set, move.Pod); err != nil && !apierrors.IsForbidden(err) {
			return err
		}
	}
	reader := placement.Reader{Core: c.api.Core, Set: set, Pods: pods}
	w.Move, err = reader.ReadMove(ctx, move)
	if facts, isRead := w.Restarts[move.Pod]; isRead && w.Move.Node != "" {
		facts.OtherNode = w.Move.Node // The images are tried on that node.
		w.Restarts[move.Pod] = facts
	}
	return err
}

// readSupplies returns where the StorageClasses of a pod's new PVCs have volumes. It omits a class that has volumes everywhere.
func (c *Client) readSupplies(ctx context.Context, w *model.Workload, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask,
	set *appsv1.StatefulSet, pod string,
) (supplies []safety.Supply, err error) {
	claims, err := c.volumes.ClaimsIn(ctx, set.Namespace)
	if err != nil {
		return nil, err
	}
	for _, template := range w.ClaimTemplates {
		origin := volumes.ClaimOrigin(set, claims, pod, model.ClaimName(template.Name, pod), cluster.ClaimIntent)
		origin.Asked.StorageClass = ptr.Deref(t.Spec.Config.RollVolumes, v1alpha1.RollVolumes{}).StorageClassName
		name := safety.KindOf(origin.Derive()).StorageClass
		if name == "" {
			continue
		}
		switch class, err := kubeclient.Find(ctx, c.api.Storage.StorageClasses().Get, "StorageClass", name); {
		case err != nil:
			return supplies, err
		case class == nil: // The check of the new volumes reports a missing class.
		case class.Provisioner == safety.NoProvisioner:
			unclaimed, err := c.volumes.Unclaimed(ctx, name)
			if err != nil {
				return supplies, err
			}
			// A volume can be reserved for another PVC, and still be in the phase Available.
			unclaimed = slices.DeleteFunc(unclaimed, func(v *corev1.PersistentVolume) bool { return v.Spec.ClaimRef != nil })
			supplies = append(supplies, safety.Supply{Class: name, Volumes: unclaimed})
		case len(class.AllowedTopologies) > 0:
			supplies = append(supplies, safety.Supply{Class: name, Volumes: []*corev1.PersistentVolume{placement.VolumeIn(class.AllowedTopologies)}})
		}
	}
	return supplies, nil
}
