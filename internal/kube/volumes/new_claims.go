package volumes

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/statefulset"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// This file reads the facts for safety rule 16, and derives new PVCs from these facts.

// annotationSucceeds, on a temporary PVC, names the old volume that the new volume will replace.
const annotationSucceeds = "etcdmember.github.io/succeeds"

// ClaimOrigin returns the sources from which the replacement for a pod's PVC is derived. claims must include the PVCs of all members, and
// may include other PVCs.
func ClaimOrigin(set *appsv1.StatefulSet, claims []corev1.PersistentVolumeClaim, pod, name string, intent model.ClaimIntent) safety.ClaimOrigin {
	o, templates := safety.ClaimOrigin{Intent: intent, Old: ClaimNamed(claims, name)}, statefulset.ClaimTemplates(set)
	i := slices.IndexFunc(templates, func(t corev1.PersistentVolumeClaim) bool { return model.ClaimName(t.Name, pod) == name })
	if i != 0 {
		o.Intent.Size = 0 // The size applies only to the database's PVC.
	}
	if i < 0 {
		return o
	}
	o.Template = templates[i].DeepCopy()
	o.Template.Labels = labels.Merge(o.Template.Labels, statefulset.MemberLabels(set))
	for k := range claims {
		ordinal, ours := strings.CutPrefix(claims[k].Name, model.ClaimName(o.Template.Name, set.Name)+"-")
		if ours && strings.Trim(ordinal, "0123456789") == "" && claims[k].Status.Phase != corev1.ClaimPending {
			o.Peers = max(o.Peers, safety.KindOf(&claims[k]).Size)
		}
	}
	return o
}

// NewStandIn builds the temporary PVC that a new volume is bound to until the member gets the volume.
func NewStandIn(set *appsv1.StatefulSet, o safety.ClaimOrigin, meta metav1.ObjectMeta) *corev1.PersistentVolumeClaim {
	claim := safety.StandIn(o.Derive(), meta, statefulset.MemberLabels(set))
	if o.Old != nil && o.Old.Spec.VolumeName != "" {
		claim.Annotations[annotationSucceeds] = o.Old.Spec.VolumeName
	}
	return claim
}

// SucceededVolume returns the old volume that the volume of a temporary PVC will replace, or an empty string.
func SucceededVolume(stand *corev1.PersistentVolumeClaim) string {
	return stand.Annotations[annotationSucceeds]
}

// CreateStandIn creates a temporary PVC for a volume that the given node can mount. It does nothing if the PVC exists.
func (c *Client) CreateStandIn(ctx context.Context, claim *corev1.PersistentVolumeClaim, node string) error {
	if there, err := c.api.FindClaim(ctx, claim.Namespace, claim.Name); err != nil || there != nil {
		return err
	}
	var created *corev1.PersistentVolumeClaim
	selected, err := c.selectNode(ctx, claim, node)
	if err == nil {
		created, err = c.api.Core.PersistentVolumeClaims(claim.Namespace).Create(ctx, claim, kubeclient.CreateOptions())
	}
	if err == nil && selected {
		err = c.unselectUnreadableNode(ctx, created)
	}
	if err != nil && !apierrors.IsAlreadyExists(err) {
		return fmt.Errorf("creating PVC %s/%s for a new volume: %w", claim.Namespace, claim.Name, err)
	}
	return nil
}

// sharedStorage returns the names of both volumes if they refer to the same storage. Otherwise it returns an empty string.
func (c *Client) sharedStorage(ctx context.Context, old, fresh string) (string, error) {
	if old == "" || fresh == "" || old == fresh {
		return "", nil
	}
	a, errOld := c.api.VisibleVolume(ctx, old)
	b, errFresh := c.api.VisibleVolume(ctx, fresh)
	if !safety.SameStorage(a, b) {
		return "", errors.Join(errOld, errFresh)
	}
	return old + " and " + fresh, nil
}

// SharedByStandIn calls sharedStorage for the volume of a temporary PVC and the volume to be replaced. stand may be nil.
func (c *Client) SharedByStandIn(ctx context.Context, stand *corev1.PersistentVolumeClaim) (string, error) {
	if stand == nil {
		return "", nil
	}
	return c.sharedStorage(ctx, stand.Annotations[annotationSucceeds], stand.Spec.VolumeName)
}

// ReadNewVolumes adds the facts that decide whether the task or the StatefulSet creates the new PVCs. Once the task has begun with a
// member, ReadNewVolumes instead checks the PVCs that the StatefulSet creates for shared storage.
func (c *Client) ReadNewVolumes(ctx context.Context, w *model.Workload, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, set *appsv1.StatefulSet) error {
	if slices.ContainsFunc(t.Status.Members, func(m v1alpha1.TaskMemberStatus) bool { return m.StartedAt != nil }) {
		return c.readSharedStorage(ctx, w, cluster, t)
	}
	request := ptr.Deref(t.Spec.Config.RollVolumes, v1alpha1.RollVolumes{})
	if name := request.VolumeAttributesClassName; name != "" {
		var err error
		if w.AttributesClass, err = c.readAttributesClass(ctx, name); err != nil {
			return err
		}
		w.NoAttributesClasses = c.isAttributesClassDropped(ctx, set, name)
	}
	claims, err := c.ClaimsIn(ctx, set.Namespace)
	if apierrors.IsForbidden(err) {
		return nil // The cluster's PVCs are then unknown too, which the task reports.
	} else if err != nil {
		return err
	}
	for i := range cluster.Members {
		for _, template := range w.ClaimTemplates {
			name := model.ClaimName(template.Name, cluster.Members[i].Pod)
			o := ClaimOrigin(set, claims, cluster.Members[i].Pod, name, cluster.ClaimIntent)
			o.Asked.StorageClass = request.StorageClassName
			if why, err := c.templateClaimProblem(ctx, set, o); err != nil {
				return err
			} else if why != "" {
				w.Undone = labels.Merge(w.Undone, labels.Set{name: why})
			}
		}
	}
	return nil
}

// templateClaimProblem explains what would go wrong if the StatefulSet created a PVC. It returns an empty string if no problem is known.
func (c *Client) templateClaimProblem(ctx context.Context, set *appsv1.StatefulSet, o safety.ClaimOrigin) (string, error) {
	old, err := c.api.VisibleVolume(ctx, ptr.Deref(o.Old, corev1.PersistentVolumeClaim{}).Spec.VolumeName)
	if why := o.Undone(old); err != nil || why != "" {
		return why, err
	}
	if anywhere := old != nil && old.Spec.NodeAffinity == nil; anywhere || !hasRequiredSpread(&set.Spec.Template.Spec) {
		return "", nil
	}
	class, err := c.immediateClass(ctx, safety.KindOf(o.Derive()).StorageClass)
	if class == nil {
		return "", err
	}
	return "may be bound immediately by StorageClass " + class.Name + " in a zone or on a node where the member must not run", nil
}

func (c *Client) readSharedStorage(ctx context.Context, w *model.Workload, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) (err error) {
	for _, record := range t.Status.Members {
		m := cluster.Member(record.Name)
		if m == nil || record.Phase != v1alpha1.TaskMemberInProgress {
			continue
		}
		for _, now := range append([]model.Claim{m.Claim.Value}, m.OtherClaims...) {
			// Skip a recorded new volume, which came from a temporary PVC and was already compared by ReadCopy.
			i := slices.IndexFunc(record.Claims, func(was v1alpha1.TaskClaim) bool { return was.Name == now.Name && was.NewVolume == "" })
			if i < 0 {
				continue
			}
			if w.SharedStorage, err = c.sharedStorage(ctx, record.Claims[i].OldVolume, now.Volume); err != nil || w.SharedStorage != "" {
				return err
			}
		}
	}
	return nil
}

// hasRequiredSpread reports whether a pod has a required anti-affinity or topology spread constraint.
func hasRequiredSpread(pod *corev1.PodSpec) bool {
	apart := ptr.Deref(ptr.Deref(pod.Affinity, corev1.Affinity{}).PodAntiAffinity, corev1.PodAntiAffinity{})
	return len(apart.RequiredDuringSchedulingIgnoredDuringExecution) > 0 ||
		slices.ContainsFunc(pod.TopologySpreadConstraints, func(c corev1.TopologySpreadConstraint) bool { return c.WhenUnsatisfiable == corev1.DoNotSchedule })
}

// CopyStandIn returns the name of the temporary PVC for a member's PVC in a copy or a join.
func CopyStandIn(t *v1alpha1.EtcdMemberTask, claim string) string {
	return kubeclient.TaskName(t, claim, "copy", "claim")
}

// RestoreStandIn returns the name of the temporary PVC for a member's PVC in a restore.
func RestoreStandIn(t *v1alpha1.EtcdMemberTask, claim string) string {
	return kubeclient.RestoreName(t, claim, "claim")
}
