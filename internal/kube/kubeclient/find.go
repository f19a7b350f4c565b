package kubeclient

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// Find reads an object. It returns nil if name is empty or the object does not exist.
func Find[T any](ctx context.Context, get func(context.Context, string, metav1.GetOptions) (*T, error), kind, name string) (*T, error) {
	if name == "" {
		return nil, nil
	}
	object, err := get(ctx, name, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("reading %s %s: %w", kind, name, err)
	}
	return object, nil
}

// FindPod reads a pod. It returns nil if the pod does not exist.
func (c *Clients) FindPod(ctx context.Context, namespace, name string) (*corev1.Pod, error) {
	return Find(ctx, c.Core.Pods(namespace).Get, "pod", name)
}

// FindClaim reads a PVC. It returns nil if the PVC does not exist.
func (c *Clients) FindClaim(ctx context.Context, namespace, name string) (*corev1.PersistentVolumeClaim, error) {
	return Find(ctx, c.Core.PersistentVolumeClaims(namespace).Get, "PVC", name)
}

// FindVolume reads a PersistentVolume. It returns nil if the volume does not exist.
func (c *Clients) FindVolume(ctx context.Context, name string) (*corev1.PersistentVolume, error) {
	return Find(ctx, c.Core.PersistentVolumes().Get, "volume", name)
}

// VisibleVolume is like FindVolume, but also returns nil without permission to read the volume. Use VisibleVolume for optional facts.
func (c *Clients) VisibleVolume(ctx context.Context, name string) (*corev1.PersistentVolume, error) {
	pv, err := c.FindVolume(ctx, name)
	if apierrors.IsForbidden(err) {
		return nil, nil
	}
	return pv, err
}

// Warnings returns the latest warning Event of each object in the namespace, keyed by the object's UID. The result is empty without
// permission to read Events.
func (c *Clients) Warnings(ctx context.Context, namespace string) (map[types.UID]string, error) {
	last, at := map[types.UID]string{}, map[types.UID]time.Time{}
	events, err := c.Core.Events(namespace).List(ctx, metav1.ListOptions{FieldSelector: "type=" + corev1.EventTypeWarning})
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
