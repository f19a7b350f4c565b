package worker

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
)

// Create creates a worker, unless it exists.
func (c *Client) Create(ctx context.Context, w Builder, pod *corev1.Pod) error {
	if _, err := c.Admit(ctx, w, pod, kubeclient.CreateOptions()); err != nil && !apierrors.IsAlreadyExists(err) {
		return fmt.Errorf("creating pod %s/%s: %w", pod.Namespace, pod.Name, err)
	}
	return nil
}

// Admit creates a worker in the first form that its namespace admits, and leaves that form in pod. The forms differ in their probes, their
// placement and their resources. If no form is admitted, Admit returns the last refusal.
func (c *Client) Admit(ctx context.Context, w Builder, pod *corev1.Pod, options metav1.CreateOptions) (*corev1.Pod, error) {
	if err := c.avoidReadOnlyDevices(ctx, pod); err != nil {
		return nil, err
	}
	placements := c.placementChoices(ctx, pod)
	*pod = *placements[0].DeepCopy()
	created, err := c.create(ctx, pod, options)
	if !isRejected(err) {
		return created, err
	}
	// A policy or a full quota refuses a pod before the API server notices that the pod exists.
	if _, err := c.api.Core.Pods(pod.Namespace).Get(ctx, pod.Name, metav1.GetOptions{}); err == nil {
		return nil, apierrors.NewAlreadyExists(corev1.Resource("pods"), pod.Name)
	}
	tried := []*corev1.Pod{placements[0]}
	for _, resources := range c.resourceChoices(ctx, w, pod) {
		for _, placement := range placements {
			form := withResources(withRequiredProbes(placement), resources)
			if !containsEqual(tried, form) {
				tried = append(tried, form)
				*pod = *form.DeepCopy()
				if created, err = c.create(ctx, pod, options); !isRejected(err) {
					return created, err
				}
			}
			if !kubeclient.IsDenied(err) {
				break // Only webhooks and policies look at the placement.
			}
		}
	}
	return nil, err
}

// isRejected reports whether admission has refused a pod. Webhooks and policies choose their own status code.
func isRejected(err error) bool { return apierrors.IsForbidden(err) || kubeclient.IsDenied(err) }

func containsEqual(pods []*corev1.Pod, pod *corev1.Pod) bool {
	return slices.ContainsFunc(pods, func(other *corev1.Pod) bool { return equality.Semantic.DeepEqual(other, pod) })
}
