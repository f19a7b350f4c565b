package canary

import (
	"cmp"
	"context"
	"fmt"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func canaryListOptions(t *v1alpha1.EtcdMemberTask) metav1.ListOptions {
	return metav1.ListOptions{LabelSelector: v1alpha1.LabelComponent + "=" + v1alpha1.ComponentProof + "," + v1alpha1.LabelProofOf + "=" + string(t.UID)}
}

// listCanary lists the PVCs and pods of a task's canary.
func (c *Client) listCanary(ctx context.Context, t *v1alpha1.EtcdMemberTask) ([]corev1.PersistentVolumeClaim, []corev1.Pod, error) {
	claims, err := c.api.Core.PersistentVolumeClaims(t.Namespace).List(ctx, canaryListOptions(t))
	if err != nil {
		return nil, nil, fmt.Errorf("listing the canary PVCs: %w", err)
	}
	pods, err := c.api.Core.Pods(t.Namespace).List(ctx, canaryListOptions(t))
	if err != nil {
		return nil, nil, fmt.Errorf("listing the canary pods: %w", err)
	}
	return claims.Items, pods.Items, nil
}

// Read reads the progress of the canary.
func (c *Client) Read(ctx context.Context, t *v1alpha1.EtcdMemberTask) (model.Proof, error) {
	claims, pods, err := c.listCanary(ctx, t)
	if err != nil || len(claims)+len(pods) == 0 {
		return model.Proof{}, err
	}
	p := model.Proof{Left: true}
	for i := range claims {
		p.Pods = max(p.Pods, canaryPodCount(&claims[i]))
	}
	there := 0
	var waiting []string
	var warnings map[types.UID]string
	for i := range pods {
		pod := &pods[i]
		p.Pods = max(p.Pods, canaryPodCount(pod))
		where := pod.Annotations[v1alpha1.AnnotationProofPlace]
		switch {
		case worker.Mounted(pod):
			p.Mounted++
			there++
		case kubeclient.PodFinished(pod) || pod.DeletionTimestamp != nil:
			waiting = append(waiting, fmt.Sprintf("in %s, pod %s has failed: %s %s", where, pod.Name, pod.Status.Reason, pod.Status.Message))
		default:
			there++
			if warnings == nil {
				if warnings, err = c.api.Warnings(ctx, t.Namespace); err != nil {
					return model.Proof{}, err
				}
			}
			pending := c.workers.ReadPending(ctx, pod, warnings)
			p.Late = p.Late || pending.IsOverdue(time.Now())
			waiting = append(waiting, fmt.Sprintf("in %s, %s", where, pending.Message))
		}
	}
	p.Incomplete = there < p.Pods
	if p.Incomplete && len(claims) > 0 { // Pods that fail are created again, so the PVCs show how long that has lasted.
		p.Late = p.Late || model.PodStart{Since: claims[0].CreationTimestamp.Time}.IsOverdue(time.Now())
	}
	if p.Incomplete && len(waiting) == 0 {
		waiting = append(waiting, fmt.Sprintf("%d of %d pods exist", there, p.Pods))
	}
	p.Message = strings.Join(waiting, "; ")
	if left := describeTerminating(claims, pods); left != "" {
		p.Leaving, p.Message = true, left
	}
	return p, nil
}

// describeTerminating lists the PVCs and pods of a canary if all of them are terminating. Otherwise it returns an empty string.
func describeTerminating(claims []corev1.PersistentVolumeClaim, pods []corev1.Pod) string {
	var left []string
	for i := range pods {
		if pods[i].DeletionTimestamp == nil {
			return ""
		}
		left = append(left, fmt.Sprintf("pod %s on node %s", pods[i].Name, cmp.Or(pods[i].Spec.NodeName, "none")))
	}
	for i := range claims {
		if claims[i].DeletionTimestamp == nil {
			return ""
		}
		left = append(left, "PVC "+claims[i].Name)
	}
	return strings.Join(left, ", ")
}

// canaryPodCount returns the total number of pods in the canary.
func canaryPodCount(o metav1.Object) int {
	n, err := strconv.Atoi(o.GetAnnotations()[v1alpha1.AnnotationProofPods])
	if err != nil {
		return 1
	}
	return n
}
