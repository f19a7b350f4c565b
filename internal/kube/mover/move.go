package mover

import (
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Move describes how one member moves to new volumes by copying. Each call is idempotent, and the order is StartCopy, RetainCopy,
// HoldMember, an eviction, FinishCopy, BindVolumes, ReleaseMember and RestoreReclaimPolicy. ReadCopy shows when a step has taken effect.
//
// To roll back before ReleaseMember, call BindVolumes and ReleaseMember with OldVolumes, and then DiscardCopy.
type Move struct {
	// Pod is the name of the member's pod. PodUID is the UID of the pod that is or will be held, and is empty if the member has no pod.
	Pod, PodUID string
	// Claims lists all of the member's PVCs that move. The order must be the same in every call.
	Claims []ClaimMove
	// IsEarly is true if the copy begins before the member's turn. The copier then waits for SteerCopier before it reads from the disk.
	IsEarly bool
	// Join is set if nothing is copied, and the member joins with empty volumes.
	Join *Join
}

// ClaimMove describes the move of one PVC.
type ClaimMove struct {
	// Name and UID identify the PVC before the move.
	Name, UID string
	// StorageClass, AttributesClass and Size are the settings of the new volume. An empty or nil value keeps the setting of the old PVC.
	StorageClass, AttributesClass string
	Size                          *resource.Quantity
	// SizeImplied means that the user did not request Size, so a PVC that was expanded manually keeps its size.
	SizeImplied bool
	// OldVolume and NewVolume are required for RetainCopy and all later calls.
	OldVolume, NewVolume string
}

// Join turns a Move into a move to empty volumes. The member's PVCs may be missing or unbound. PrepareVolumes replaces StartCopy and
// FinishCopy, and ReadCopy reports the pod of PrepareVolumes as the copier.
type Join struct {
	// Intent is how the new PVCs differ from their templates.
	Intent model.ClaimIntent
}

// Volumes selects the volumes that a member should use.
type Volumes string

// The volumes of a move.
const (
	OldVolumes Volumes = "old"
	NewVolumes Volumes = "new"
	// AnyVolumes makes ReleaseMember skip its check. Use AnyVolumes only for a cluster that is being deleted, because a member without a
	// PVC would start without data.
	AnyVolumes Volumes = "any"
)

// volumes returns the volume that the PVC should be bound to, and the other volume of the move.
func (m ClaimMove) volumes(to Volumes) (wanted, other string) {
	if to == NewVolumes {
		return m.NewVolume, m.OldVolume
	}
	return m.OldVolume, m.NewVolume
}

func copierName(t *v1alpha1.EtcdMemberTask, pod string) string {
	return kubeclient.TaskName(t, pod, "copy", "pod")
}

func copyMeta(t *v1alpha1.EtcdMemberTask, name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{
		Name: name, Namespace: t.Namespace, OwnerReferences: []metav1.OwnerReference{kubeclient.OwnerOf(t)},
		Labels: map[string]string{v1alpha1.LabelManagedBy: v1alpha1.ManagedBy, v1alpha1.LabelComponent: v1alpha1.ComponentCopy, v1alpha1.LabelCopyOf: string(t.UID)},
	}
}

// moveOrigins returns the sources from which each of a move's new PVCs is derived.
func (c *Client) moveOrigins(ctx context.Context, t *v1alpha1.EtcdMemberTask, m Move) (set *appsv1.StatefulSet, all []safety.ClaimOrigin, err error) {
	found, err := c.sets.SetOrManifest(ctx, &model.Cluster{Key: model.Key{Namespace: t.Namespace, Name: t.Spec.ClusterRef.Name}}, t)
	if err != nil {
		return nil, nil, err
	}
	claims, err := c.volumes.ClaimsIn(ctx, t.Namespace)
	if err != nil {
		return nil, nil, err
	}
	for _, move := range m.Claims {
		o := volumes.ClaimOrigin(&found.Set, claims, m.Pod, move.Name, ptr.Deref(m.Join, Join{}).Intent)
		o.Asked = model.ClaimIntent{StorageClass: move.StorageClass, AttributesClass: move.AttributesClass}
		switch {
		case m.Join != nil && o.Template == nil:
			return nil, nil, fmt.Errorf("etcd uses no volume claim template of StatefulSet %s/%s that matches PVC %s", t.Namespace, found.Set.Name, move.Name)
		case move.Size != nil && move.SizeImplied:
			o.Intent.Size = move.Size.Value()
		case move.Size != nil:
			o.Asked.Size = move.Size.Value()
		case m.Join == nil:
			o.Peers = 0 // A copy contains only the member's own data.
		}
		all = append(all, o)
	}
	return &found.Set, all, nil
}
