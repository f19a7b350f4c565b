package volumes

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/statefulset"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// SettleVolumes cleans up the volumes of a task that ends early (safety rule 17). It returns the retained volumes that the task has touched
// and that no member uses, and ensures that no later PVC binds to them. Volumes in use get their original reclaim policy back. They stay
// retained if a member is left held, because a person may have to delete that member's PVC. The result is valid even if an error is
// returned.
func (c *Client) SettleVolumes(ctx context.Context, t *v1alpha1.EtcdMemberTask, namespaceDeleted, held bool) ([]v1alpha1.TaskArchive, error) {
	var unused []v1alpha1.TaskArchive
	touched, failed := c.touchedVolumes(ctx, t)
	for _, name := range slices.Sorted(maps.Keys(touched)) {
		v := touched[name]
		if held {
			v.policy = ""
		}
		pv, err := c.settleVolume(ctx, t, name, v.policy, namespaceDeleted)
		if pv != nil {
			unused = append(unused, v1alpha1.TaskArchive{Name: name, Member: v.member, Size: pv.Spec.Capacity.Storage()})
		}
		failed = cmp.Or(failed, err)
	}
	return unused, failed
}

// settleVolume returns the volume if it is retained and unused.
func (c *Client) settleVolume(ctx context.Context, t *v1alpha1.EtcdMemberTask, name, policy string, namespaceDeleted bool) (*corev1.PersistentVolume, error) {
	pv, err := c.api.FindVolume(ctx, name)
	if pv == nil || !isRetainedIn(pv, t.Namespace) {
		return nil, err
	}
	ref := pv.Spec.ClaimRef
	var claim *corev1.PersistentVolumeClaim
	if !namespaceDeleted {
		if claim, err = c.api.FindClaim(ctx, t.Namespace, ref.Name); err != nil {
			return nil, err
		}
	}
	switch stays := claim != nil && claim.DeletionTimestamp == nil && !metav1.IsControlledBy(claim, t); {
	case stays && ref.UID == claim.UID:
		if policy == string(corev1.PersistentVolumeReclaimDelete) {
			_, err = c.SetReclaimPolicy(ctx, claim, corev1.PersistentVolumeReclaimDelete)
		}
		return nil, err
	case stays && ref.UID == "" && claim.Spec.VolumeName == name:
		return nil, nil // Kubernetes is about to bind the PVC to the volume.
	}
	// An older volume was provisioned for another PVC, and may have that PVC's data. The name of a temporary PVC would mark the
	// volume as a work volume. Under the name of the member's PVC, the next restore reads the volume.
	isReused := pv.Annotations[annotationProvisioned] != "" && !ProvisionedSince(pv, t.CreationTimestamp)
	if isReused && memberOfTemporaryClaim(t, ref.Name) != "" {
		words := strings.Split(ref.Name, "-")
		return nil, c.setClaimRef(ctx, pv, strings.Join(words[:len(words)-2], "-"), t.UID)
	}
	_, err = c.Unreserve(ctx, t, ref.Name, name)
	return pv, err
}

func isRetainedIn(pv *corev1.PersistentVolume, namespace string) bool {
	ref := pv.Spec.ClaimRef
	return ref != nil && ref.Namespace == namespace && pv.Spec.PersistentVolumeReclaimPolicy == corev1.PersistentVolumeReclaimRetain
}

// touchedVolume has the member that a volume belongs to, and the reclaim policy from before the task. The policy is empty if none was
// recorded.
type touchedVolume struct{ member, policy string }

// touchedVolumes returns the old and new volumes of the members that a task has not finished, keyed by volume name. A new volume that is
// not recorded yet is recognized by the name of its PVC.
func (c *Client) touchedVolumes(ctx context.Context, t *v1alpha1.EtcdMemberTask) (map[string]touchedVolume, error) {
	touched := map[string]touchedVolume{}
	all, err := c.listVolumes(ctx)
	for i := range all {
		if pv := &all[i]; isRetainedIn(pv, t.Namespace) {
			if member := cmp.Or(memberOfTemporaryClaim(t, pv.Spec.ClaimRef.Name), memberOfOrphan(t, pv)); member != "" {
				touched[pv.Name] = touchedVolume{member: member}
			}
		}
	}
	for _, m := range t.Status.Members {
		if m.Phase != v1alpha1.TaskMemberInProgress {
			continue
		}
		for _, claim := range m.Claims {
			touched[claim.OldVolume], touched[claim.NewVolume] = touchedVolume{m.Name, claim.OldReclaimPolicy}, touchedVolume{m.Name, claim.NewReclaimPolicy}
		}
	}
	delete(touched, "")
	return touched, err
}

// memberOfTemporaryClaim returns the member for which a task has created the named temporary PVC. It returns an empty string for any other PVC.
func memberOfTemporaryClaim(t *v1alpha1.EtcdMemberTask, name string) string {
	words := strings.Split(name, "-")
	if len(words) < 4 {
		return ""
	}
	claim, ordinal := strings.Join(words[:len(words)-2], "-"), words[len(words)-3]
	for _, member := range t.MemberNames() {
		if strings.HasSuffix(member, "-"+ordinal) && (name == CopyStandIn(t, claim) || name == RestoreStandIn(t, claim)) {
			return member
		}
	}
	return ""
}

// memberOfOrphan returns the member whose volume was retained while the StatefulSet was missing. It returns an empty string for any other
// volume.
func memberOfOrphan(t *v1alpha1.EtcdMemberTask, pv *corev1.PersistentVolume) string {
	claim := pv.Spec.ClaimRef.Name
	ordinal, err := strconv.Atoi(claim[strings.LastIndexByte(claim, '-')+1:])
	pod := fmt.Sprintf("%s-%d", t.Spec.ClusterRef.Name, ordinal)
	archived := pv.Annotations[v1alpha1.AnnotationArchive] != ""
	if err != nil || archived || pv.Annotations[statefulset.AnnotationPolicy] == "" || !strings.HasSuffix(claim, "-"+pod) {
		return ""
	}
	return pod
}

// listVolumes returns all volumes. It returns nil without permission to list volumes, which the role for restores lacks.
func (c *Client) listVolumes(ctx context.Context) ([]corev1.PersistentVolume, error) {
	list, err := c.api.Core.PersistentVolumes().List(ctx, metav1.ListOptions{})
	switch {
	case apierrors.IsForbidden(err):
		return nil, nil
	case err != nil:
		return nil, fmt.Errorf("listing volumes: %w", err)
	}
	return list.Items, nil
}
