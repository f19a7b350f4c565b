package workload

import (
	"cmp"
	"context"
	"fmt"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func canaryOf(t *v1alpha1.EtcdMemberTask) metav1.ListOptions {
	return metav1.ListOptions{LabelSelector: v1alpha1.LabelComponent + "=" + v1alpha1.ComponentProof + "," + v1alpha1.LabelProofOf + "=" + string(t.UID)}
}

// listCanary lists the claims and pods of a task's canary.
func (c *Clients) listCanary(ctx context.Context, t *v1alpha1.EtcdMemberTask) ([]corev1.PersistentVolumeClaim, []corev1.Pod, error) {
	claims, err := c.core.PersistentVolumeClaims(t.Namespace).List(ctx, canaryOf(t))
	if err != nil {
		return nil, nil, fmt.Errorf("listing the canary claims: %w", err)
	}
	pods, err := c.core.Pods(t.Namespace).List(ctx, canaryOf(t))
	if err != nil {
		return nil, nil, fmt.Errorf("listing the canary pods: %w", err)
	}
	return claims.Items, pods.Items, nil
}

// readCanary reads the progress of the canary.
func (c *Clients) readCanary(ctx context.Context, t *v1alpha1.EtcdMemberTask) (model.Proof, error) {
	claims, pods, err := c.listCanary(ctx, t)
	if err != nil || len(claims)+len(pods) == 0 {
		return model.Proof{}, err
	}
	p := model.Proof{Left: true}
	volumes := map[string]*corev1.PersistentVolumeClaim{}
	for i := range claims {
		p.Pods = max(p.Pods, canaryPods(&claims[i]))
		p.Late = p.Late || time.Since(claims[i].CreationTimestamp.Time) > mountWithin
		if claims[i].Status.Phase != corev1.ClaimBound {
			volumes[claims[i].Labels[v1alpha1.LabelProofPod]] = &claims[i]
		}
	}
	there := 0
	var waiting []string
	var warnings map[types.UID]string
	for i := range pods {
		pod := &pods[i]
		p.Pods = max(p.Pods, canaryPods(pod))
		where := pod.Annotations[v1alpha1.AnnotationProofPlace]
		switch {
		case mounted(pod):
			p.Mounted++
			there++
		case finished(pod) || pod.DeletionTimestamp != nil:
			waiting = append(waiting, fmt.Sprintf("in %s pod %s has failed: %s %s", where, pod.Name, pod.Status.Reason, pod.Status.Message))
		default:
			there++
			if warnings == nil {
				if warnings, err = c.warnings(ctx, t.Namespace); err != nil {
					return model.Proof{}, err
				}
			}
			waiting = append(waiting, fmt.Sprintf("in %s %s", where, pending(pod, volumes[pod.Name], warnings)))
		}
	}
	p.Incomplete = there < p.Pods
	if p.Incomplete && len(waiting) == 0 {
		waiting = append(waiting, fmt.Sprintf("%d of %d pods exist", there, p.Pods))
	}
	p.Message = strings.Join(waiting, "; ")
	if left := canaryLeaving(claims, pods); left != "" {
		p.Leaving, p.Message = true, left
	}
	return p, nil
}

// canaryLeaving names the claims and pods of a canary, if all of them are being deleted.
func canaryLeaving(claims []corev1.PersistentVolumeClaim, pods []corev1.Pod) string {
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
		left = append(left, "claim "+claims[i].Name)
	}
	return strings.Join(left, ", ")
}

// canaryPods is how many pods the canary has in total.
func canaryPods(o metav1.Object) int {
	n, err := strconv.Atoi(o.GetAnnotations()[v1alpha1.AnnotationProofPods])
	if err != nil {
		return 1
	}
	return n
}

// warnings are the last warnings in the namespace, by the UID of their object. None without the right to read Events.
func (c *Clients) warnings(ctx context.Context, namespace string) (map[types.UID]string, error) {
	last, at := map[types.UID]string{}, map[types.UID]time.Time{}
	events, err := c.core.Events(namespace).List(ctx, metav1.ListOptions{FieldSelector: "type=" + corev1.EventTypeWarning})
	if apierrors.IsForbidden(err) {
		return last, nil
	}
	if err != nil {
		return nil, fmt.Errorf("listing warnings in namespace %s: %w", namespace, err)
	}
	for _, e := range events.Items {
		if when := e.LastTimestamp.Time; last[e.InvolvedObject.UID] == "" || when.After(at[e.InvolvedObject.UID]) {
			last[e.InvolvedObject.UID], at[e.InvolvedObject.UID] = e.Message, when
		}
	}
	return last, nil
}

// pending is what a pod waits for.
func pending(pod *corev1.Pod, unbound *corev1.PersistentVolumeClaim, warnings map[types.UID]string) string {
	if unbound != nil && warnings[unbound.UID] != "" {
		return fmt.Sprintf("claim %s has no volume yet: %s", unbound.Name, warnings[unbound.UID])
	}
	for _, c := range pod.Status.Conditions {
		if c.Type == corev1.PodScheduled && c.Status == corev1.ConditionFalse {
			return fmt.Sprintf("pod %s can't be scheduled: %s", pod.Name, c.Message)
		}
	}
	switch {
	case unbound != nil:
		return fmt.Sprintf("claim %s has no volume yet", unbound.Name)
	case warnings[pod.UID] != "":
		return fmt.Sprintf("pod %s has not mounted its volume yet: %s", pod.Name, warnings[pod.UID])
	}
	return fmt.Sprintf("pod %s has not mounted its volume yet", pod.Name)
}

// annotationProvisioned is on volumes that were provisioned for their claim.
const annotationProvisioned = "pv.kubernetes.io/provisioned-by"
