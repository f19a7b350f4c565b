package preflight

import (
	"context"
	"fmt"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// holdsPolicy lets the controller change only a pod's finalizer. The policy sees the pod after all mutating webhooks have changed the pod.
const holdsPolicy = "etcdmember-holds"

// TryHolds adds the finalizer to the pods of these members as a dry run. Like Try, it returns only a refusal.
func (c *Client) TryHolds(ctx context.Context, cluster *model.Cluster, members []string) error {
	var mutated []string
	var denial error
	for _, name := range members {
		m := cluster.Member(name)
		if m == nil || m.PodState.Value.UID == "" {
			continue
		}
		switch err := c.members.TryFinalizer(ctx, cluster.Key.Namespace, m.Pod); {
		case kubeclient.IsDenied(err) && strings.Contains(err.Error(), holdsPolicy):
			mutated, denial = append(mutated, m.Pod), err
		case kubeclient.IsDenied(err), apierrors.IsForbidden(err):
			return fmt.Errorf("the task must add a finalizer to pod %s/%s: %w", cluster.Key.Namespace, m.Pod, err)
		}
	}
	if denial == nil {
		return nil
	}
	update := advice.Kubectl("patch pod", mutated...).In(cluster.Key.Namespace).With("-p", "{}")
	return fmt.Errorf("the task cannot add its finalizer to %s, because a mutating webhook or policy makes another change in the same request (%w). "+
		"If the webhook changes a pod at every update, exempt the controller's ServiceAccount from the webhook. "+
		"Otherwise, let the webhook make its change now, which restarts no pod: %s", strings.Join(mutated, ", "), denial, update)
}
