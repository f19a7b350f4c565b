package volumes

import (
	"context"
	"fmt"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
)

// AnnotationSelectedNode tells a provisioner on which node a volume will be used.
const AnnotationSelectedNode = "volume.kubernetes.io/selected-node"

const (
	// minikubeProvisioner has no permission to read nodes, and therefore never provisions a PVC that selects a node.
	minikubeProvisioner = "k8s.io/minikube-hostpath"
	// provisionerRespondsWithin limits the wait for a provisioner's first event about a new PVC. That event usually arrives within milliseconds.
	provisionerRespondsWithin, provisionerPollInterval = 3 * time.Second, 200 * time.Millisecond
)

// selectNode requests the volume of a new PVC for the given node, if the StorageClass does not wait for a pod. Otherwise the volume could
// be created in any zone. The result reports whether the PVC was annotated.
func (c *Client) selectNode(ctx context.Context, claim *corev1.PersistentVolumeClaim, node string) (bool, error) {
	if node == "" {
		return false, nil
	}
	class, err := c.ImmediateClassOf(ctx, claim)
	if class == nil || class.Provisioner == minikubeProvisioner {
		return false, err
	}
	metav1.SetMetaDataAnnotation(&claim.ObjectMeta, AnnotationSelectedNode, node)
	return true, nil
}

// unselectUnreadableNode removes the selected node from a new PVC if the provisioner reports that it may not read that node. Provisioners for
// storage without a topology often lack that permission. The provisioner then tries again, as it would for a PVC of the StatefulSet.
func (c *Client) unselectUnreadableNode(ctx context.Context, claim *corev1.PersistentVolumeClaim) error {
	unreadable := false
	// The requests do not get the deadline, because a request that is cut off would look like a failure.
	err := wait.PollUntilContextTimeout(ctx, provisionerPollInterval, provisionerRespondsWithin, true, func(context.Context) (responded bool, err error) {
		responded, unreadable, err = c.readProvisionerResponse(ctx, claim)
		return responded, err
	})
	if wait.Interrupted(err) || apierrors.IsForbidden(err) {
		return ctx.Err() // The pod that mounts the PVC shows whether the provisioner works.
	}
	if err != nil || !unreadable {
		return err
	}
	patch := fmt.Appendf(nil, `{"metadata":{"uid":%q,"annotations":{%q:null}}}`, claim.UID, AnnotationSelectedNode)
	_, err = c.api.Core.PersistentVolumeClaims(claim.Namespace).Patch(ctx, claim.Name, types.MergePatchType, patch, kubeclient.PatchOptions())
	return err
}

// readProvisionerResponse reports whether the provisioner has started to work on a PVC, and whether reading the selected node was
// forbidden. The reasons and the message come from sig-storage-lib-external-provisioner, which reads the node before reporting
// Provisioning.
func (c *Client) readProvisionerResponse(ctx context.Context, claim *corev1.PersistentVolumeClaim) (responded, unreadable bool, err error) {
	events, err := c.api.Core.Events(claim.Namespace).List(ctx, metav1.ListOptions{FieldSelector: "involvedObject.uid=" + string(claim.UID)})
	if err != nil {
		return false, false, err
	}
	for i := range events.Items {
		event := &events.Items[i]
		responded = responded || strings.HasPrefix(event.Reason, "Provisioning")
		unreadable = unreadable || (strings.Contains(event.Message, "failed to get target node") && strings.Contains(event.Message, "forbidden"))
	}
	return responded, unreadable, nil
}
