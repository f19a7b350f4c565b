package volumes

import (
	"context"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
)

// Kubernetes' binder has one worker for PVCs and one for volumes. If a new PVC names its volume, both workers update
// that volume, and the worker for PVCs often loses the race. Kubernetes 1.37 then retries. In 1.34, the PVC stays Pending
// until it changes, or until the binder's next resync. That takes up to 15 seconds, during which a member may be down.

const (
	// The wait before a touch doubles, because a touch can itself conflict with the writes of a slow binder.
	firstBindingWait, lastBindingWait = 50 * time.Millisecond, 800 * time.Millisecond
	bindingPollInterval               = 25 * time.Millisecond
)

// HastenBinding touches a PVC that names its volume while the PVC stays Pending, for less than two seconds. Errors are
// ignored, because the resync binds the PVC anyway.
func (c *Client) HastenBinding(ctx context.Context, namespace, name string) {
	hasLeftPending := func(context.Context) (bool, error) {
		claim, err := c.api.FindClaim(ctx, namespace, name)
		return claim == nil || claim.Status.Phase != corev1.ClaimPending, err
	}
	for within := firstBindingWait; within <= lastBindingWait; within *= 2 {
		if err := wait.PollUntilContextTimeout(ctx, bindingPollInterval, within, true, hasLeftPending); !wait.Interrupted(err) {
			return
		}
		claims := c.api.Dynamic.Resource(corev1.SchemeGroupVersion.WithResource("persistentvolumeclaims"))
		_ = kubeclient.Touch(ctx, claims.Namespace(namespace), name)
	}
}

// isBindingUnfinished reports whether a PVC is Pending although its volume is already Bound.
func (c *Client) isBindingUnfinished(ctx context.Context, claim *corev1.PersistentVolumeClaim) bool {
	if claim.Status.Phase != corev1.ClaimPending {
		return false
	}
	pv, _ := c.api.FindVolume(ctx, claim.Spec.VolumeName)
	return pv != nil && pv.Status.Phase == corev1.VolumeBound
}
