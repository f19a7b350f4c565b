package mover

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Workers normally mount a member's PVCs read-only, so that the kubelet changes neither the SELinux labels nor the group of the files. Where each
// pod has its own SELinux level, as on Bottlerocket, a worker then cannot read the files. Relabelling them would lock out a running member.
// So such a volume is treated like one that allows no second mount, and only the last pass lets the kubelet relabel the files.

const (
	// annotationReadDenied, on a temporary PVC, records that a copier could not read the member's files through a read-only PVC.
	annotationReadDenied = "etcdmember.github.io/read-denied"
	// oldVolumePrefix starts the names of a worker's volumes that have the member's data.
	oldVolumePrefix = "old-"
)

// needsWritableClaims reports whether a worker was denied a read that the kubelet would make possible if the member's PVCs were not read-only.
// Any other denial is final, because stopping the member would not help.
func needsWritableClaims(pod *corev1.Pod) bool {
	if pod == nil || !hasOldClaimMount(pod, true) {
		return false
	}
	security := ptr.Deref(pod.Spec.SecurityContext, corev1.PodSecurityContext{})
	changesGroup := security.FSGroup != nil && ptr.Deref(security.FSGroupChangePolicy, corev1.FSGroupChangeAlways) == corev1.FSGroupChangeAlways
	failure := lastFailure(pod)
	return isDeniedByOwnLevel(pod, failure) || (failure.DeniedRead != "" && changesGroup)
}

// lastFailure returns what a worker reported when it last exited. It returns an empty result if the worker reported nothing.
func lastFailure(pod *corev1.Pod) (result model.CopyResult) {
	if exit := worker.StateOf(pod).LastExit; exit != nil {
		_ = json.Unmarshal([]byte(exit.Message), &result) // After a crash, the message is the end of the log.
	}
	return result
}

// isDeniedByOwnLevel reports whether a worker was denied a read while it ran at an SELinux level that the container runtime chose. A level in the
// worker's spec comes from the members' template or from the namespace, so the member has the same level.
func isDeniedByOwnLevel(pod *corev1.Pod, failure model.CopyResult) bool {
	if failure.DeniedRead != model.DeniedUnderSELinux {
		return false
	}
	ofContainer := ptr.Deref(pod.Spec.Containers[0].SecurityContext, corev1.SecurityContext{}).SELinuxOptions
	ofPod := ptr.Deref(pod.Spec.SecurityContext, corev1.PodSecurityContext{}).SELinuxOptions
	return cmp.Or(ofContainer, ofPod, &corev1.SELinuxOptions{}).Level == ""
}

// hasOldClaimMount reports whether a worker mounts one of the member's PVCs with the given setting of readOnly.
func hasOldClaimMount(pod *corev1.Pod, readOnly bool) bool {
	return slices.ContainsFunc(pod.Spec.Volumes, func(v corev1.Volume) bool {
		return strings.HasPrefix(v.Name, oldVolumePrefix) && v.PersistentVolumeClaim != nil && v.PersistentVolumeClaim.ReadOnly == readOnly
	})
}

// recordDeniedRead reports whether any copier of a move has needed writable PVCs. It records that on the first temporary PVC, because the
// current copier is about to be replaced.
func (c *Client) recordDeniedRead(ctx context.Context, t *v1alpha1.EtcdMemberTask, m Move) (bool, error) {
	name := volumes.CopyStandIn(t, m.Claims[0].Name)
	claim, err := c.api.FindClaim(ctx, t.Namespace, name)
	if claim == nil || claim.Annotations[annotationReadDenied] != "" {
		return claim != nil, err
	}
	copier, err := c.api.FindPod(ctx, t.Namespace, copierName(t, m.Pod))
	if !needsWritableClaims(copier) {
		return false, err
	}
	patch := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:"true",%q:"true"}}}`, annotationReadDenied, worker.AnnotationSingleMount)
	if _, err := c.api.Core.PersistentVolumeClaims(t.Namespace).Patch(ctx, name, types.MergePatchType, patch, kubeclient.PatchOptions()); err != nil {
		return false, fmt.Errorf("recording a denied read on PVC %s/%s: %w", t.Namespace, name, err)
	}
	return true, nil
}

// stopRelabelling deletes a copier that mounts the member's PVCs writable. Each start of its container relabels the files, which would lock out
// the released member. The kubelet starts no container of a terminating pod, so the release does not wait until the pod is gone.
func (c *Client) stopRelabelling(ctx context.Context, t *v1alpha1.EtcdMemberTask, m Move) error {
	copier, err := c.api.FindPod(ctx, t.Namespace, copierName(t, m.Pod))
	if copier == nil || copier.DeletionTimestamp != nil || !hasOldClaimMount(copier, false) {
		return err
	}
	err = c.api.Core.Pods(t.Namespace).Delete(ctx, copier.Name, metav1.DeleteOptions{Preconditions: &metav1.Preconditions{UID: &copier.UID}})
	if err != nil && !apierrors.IsNotFound(err) {
		return fmt.Errorf("deleting pod %s/%s: %w", t.Namespace, copier.Name, err)
	}
	return nil
}
