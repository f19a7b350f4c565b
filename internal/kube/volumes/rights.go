package volumes

import (
	"context"
	"fmt"

	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// MayRetain uses a dry run to check that the controller has permission to retain the members' volumes. Without this check, the task would
// fail much later.
func (c *Client) MayRetain(ctx context.Context, cluster *model.Cluster) error {
	options := kubeclient.PatchOptions()
	options.DryRun = []string{metav1.DryRunAll}
	patch := kubeclient.JSONPatch(kubeclient.Op("add", "/spec/persistentVolumeReclaimPolicy", string(corev1.PersistentVolumeReclaimRetain)))
	for i := range cluster.Members {
		name := cluster.Members[i].Claim.Value.Volume
		if name == "" {
			continue
		}
		if _, err := c.api.Core.PersistentVolumes().Patch(ctx, name, types.JSONPatchType, patch, options); apierrors.IsForbidden(err) {
			return fmt.Errorf("volume %s cannot be retained: %w. Bind ClusterRole etcdmember-controller-volumes to the controller", name, err)
		}
	}
	return nil
}

// MayRebind checks the permissions that a task first uses while the member is down (safety rule 13).
func (c *Client) MayRebind(ctx context.Context, namespace string) error {
	for _, right := range []struct{ role, verb, resource, namespace string }{
		{"etcdmember-controller-restore", "rebind", "persistentvolumes", ""},
		{"etcdmember-controller", "patch", "pods", namespace},
	} {
		review, err := c.api.Authorization.SelfSubjectAccessReviews().Create(ctx, &authorizationv1.SelfSubjectAccessReview{Spec: authorizationv1.SelfSubjectAccessReviewSpec{
			ResourceAttributes: &authorizationv1.ResourceAttributes{Verb: right.verb, Resource: right.resource, Namespace: right.namespace},
		}}, metav1.CreateOptions{})
		if err != nil {
			return fmt.Errorf("checking the permission to %s %s: %w", right.verb, right.resource, err)
		}
		if !review.Status.Allowed {
			return apierrors.NewForbidden(corev1.Resource(right.resource), "",
				fmt.Errorf("a copy requires permission for the verb %s. Run '%s', or bind ClusterRole %s to the controller", right.verb, advice.Plugin("install"), right.role))
		}
	}
	return nil
}
