package volumes

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// ClaimRecord has the fields from which a held member's PVC is recreated.
type ClaimRecord struct {
	Labels      map[string]string                   `json:"labels,omitempty"`
	Annotations map[string]string                   `json:"annotations,omitempty"`
	Owners      []metav1.OwnerReference             `json:"owners,omitempty"`
	AccessModes []corev1.PersistentVolumeAccessMode `json:"accessModes,omitempty"`
	Size        resource.Quantity                   `json:"size"`
	Selector    *metav1.LabelSelector               `json:"selector,omitempty"`
	// New describes the PVC for the new volume. It is nil in the records of earlier releases.
	New *ClaimRecord `json:"new,omitempty"`
	// Unguarded exempts the PVC from the admission policy for held PVCs. A restore sets Unguarded, because it keeps the members down in
	// another way.
	Unguarded bool `json:"unguarded,omitempty"`
	// Created is the creation time of the recorded PVC.
	Created metav1.Time `json:"created,omitzero"`
	// CopiedAfter is the token of the completed last pass. Only the copier reports the token, so the token is recorded before the copier is
	// deleted.
	CopiedAfter string `json:"copiedAfter,omitempty"`
}

// ClaimRecords has the records of a task, keyed by PVC name. The admission policy guards every recorded PVC that is not Unguarded.
type ClaimRecords map[string]ClaimRecord

// bindingPrefixes lists the prefixes of the annotations in which Kubernetes records how a PVC was provisioned and bound.
var bindingPrefixes = []string{"pv.kubernetes.io/", "volume.kubernetes.io/", "volume.beta.kubernetes.io/"}

// RecordOf returns the record of a PVC, without the binding to a volume.
func RecordOf(claim *corev1.PersistentVolumeClaim) ClaimRecord {
	claim = claim.DeepCopy()
	maps.DeleteFunc(claim.Annotations, func(key, _ string) bool {
		return key != AnnotationSelectedNode && slices.ContainsFunc(bindingPrefixes, func(p string) bool { return strings.HasPrefix(key, p) })
	})
	for i := range claim.OwnerReferences {
		claim.OwnerReferences[i].BlockOwnerDeletion = nil // The field may require a permission on the owner.
	}
	return ClaimRecord{
		Labels: claim.Labels, Annotations: claim.Annotations, Owners: claim.OwnerReferences, Created: claim.CreationTimestamp,
		AccessModes: claim.Spec.AccessModes, Size: *claim.Spec.Resources.Requests.Storage(), Selector: claim.Spec.Selector,
	}
}

// ProvisionedFor returns the record with the volume settings of a temporary PVC, which may be nil. The selected node is included, because
// some drivers use that annotation to clean up after a node is deleted.
func (r ClaimRecord) ProvisionedFor(stand *corev1.PersistentVolumeClaim) ClaimRecord {
	if stand == nil {
		return r
	}
	r.Size, r.Selector, r.AccessModes = *stand.Spec.Resources.Requests.Storage(), stand.Spec.Selector, stand.Spec.AccessModes
	if node := stand.Annotations[AnnotationSelectedNode]; node != "" {
		r.Annotations = labels.Merge(r.Annotations, labels.Set{AnnotationSelectedNode: node})
	}
	return r
}

// ClaimFor builds the recorded PVC for the given volume.
func (r ClaimRecord) ClaimFor(pv *corev1.PersistentVolume) *corev1.PersistentVolumeClaim {
	// A PVC that requests more than the volume's capacity is never bound. The old PVC may have had a pending expansion.
	requests := kubeclient.AtMost(corev1.ResourceList{corev1.ResourceStorage: r.Size}, pv.Spec.Capacity)
	return &corev1.PersistentVolumeClaim{
		Labels: r.Labels, Annotations: r.Annotations, OwnerReferences: r.Owners,
		Spec: corev1.PersistentVolumeClaimSpec{AccessModes: r.AccessModes, Selector: r.Selector, Resources: corev1.VolumeResourceRequirements{Requests: requests}},
	}
}

// MarkCopy annotates the PVC that replaces the recorded PVC with the age of the data.
func (r ClaimRecord) MarkCopy(claim *corev1.PersistentVolumeClaim, t *v1alpha1.EtcdMemberTask, oldVolume, volume string) {
	filled := safety.Filled{Volume: volume, Task: t.Name, Since: r.Created.Time}
	if before, ok := safety.FilledOf(r.Annotations, oldVolume); ok {
		filled.Since = before.Since
	}
	claim.Annotations = maps.Clone(claim.Annotations)
	metav1.SetMetaDataAnnotation(&claim.ObjectMeta, v1alpha1.AnnotationFilled, filled.String())
}

// readTask reads a task and its records from the API server. The returned task is nil if the task is gone.
func (c *Client) readTask(ctx context.Context, t *v1alpha1.EtcdMemberTask) (*unstructured.Unstructured, ClaimRecords, error) {
	records := ClaimRecords{}
	now, err := c.api.Dynamic.Resource(v1alpha1.EtcdMemberTaskResource).Namespace(t.Namespace).Get(ctx, t.Name, metav1.GetOptions{})
	if replaced := err == nil && now.GetUID() != t.UID; replaced || apierrors.IsNotFound(err) {
		return nil, records, nil
	}
	if err != nil {
		return nil, nil, fmt.Errorf("reading task %s/%s: %w", t.Namespace, t.Name, err)
	}
	if text := now.GetAnnotations()[v1alpha1.AnnotationHeldClaimRecords]; text != "" && text != "null" {
		if err := json.Unmarshal([]byte(text), &records); err != nil {
			return nil, nil, fmt.Errorf("parsing annotation %s of task %s/%s: %w", v1alpha1.AnnotationHeldClaimRecords, t.Namespace, t.Name, err)
		}
	}
	return now, records, nil
}

// ReadClaimRecords reads a task's records from the API server.
func (c *Client) ReadClaimRecords(ctx context.Context, t *v1alpha1.EtcdMemberTask) (ClaimRecords, error) {
	_, records, err := c.readTask(ctx, t)
	return records, err
}

// ChangeClaimRecords changes a task's records, and updates the list of guarded PVCs to match. If t was up to date, t gets the new
// resourceVersion, so that the caller can still write the status.
func (c *Client) ChangeClaimRecords(ctx context.Context, t *v1alpha1.EtcdMemberTask, change func(ClaimRecords)) (records ClaimRecords, err error) {
	err = kubeclient.OnConflict(func() error {
		var now *unstructured.Unstructured
		if now, records, err = c.readTask(ctx, t); err != nil {
			return err
		}
		change(records)
		if now == nil && len(records) == 0 {
			return nil
		}
		if now == nil {
			return fmt.Errorf("the task with UID %s is gone", t.UID)
		}
		annotations := map[string]any{v1alpha1.AnnotationHeldClaims: nil, v1alpha1.AnnotationHeldClaimRecords: nil}
		guarded := slices.DeleteFunc(slices.Sorted(maps.Keys(records)), func(name string) bool { return records[name].Unguarded })
		names, text := strings.Join(guarded, ","), []byte(nil)
		if len(records) > 0 {
			if text, err = json.Marshal(records); err != nil {
				return err
			}
			annotations[v1alpha1.AnnotationHeldClaims], annotations[v1alpha1.AnnotationHeldClaimRecords] = names, string(text)
		}
		if has := now.GetAnnotations(); has[v1alpha1.AnnotationHeldClaims] == names && has[v1alpha1.AnnotationHeldClaimRecords] == string(text) {
			return nil
		}
		patch, err := json.Marshal(map[string]any{"metadata": map[string]any{"resourceVersion": now.GetResourceVersion(), "annotations": annotations}})
		if err != nil {
			return err
		}
		after, err := c.api.Dynamic.Resource(v1alpha1.EtcdMemberTaskResource).Namespace(t.Namespace).Patch(ctx, t.Name, types.MergePatchType, patch, kubeclient.PatchOptions())
		if err == nil && t.ResourceVersion == now.GetResourceVersion() {
			t.ResourceVersion, t.Annotations = after.GetResourceVersion(), after.GetAnnotations()
		}
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("recording the PVCs of the held member in task %s/%s: %w", t.Namespace, t.Name, err)
	}
	return records, nil
}
