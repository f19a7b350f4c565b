package reading

import (
	"context"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/gather"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A task tries a member's replacement pod before it stops the member. Advice that starts a pod needs the same trial
// (safety rule 23), because a deleted ConfigMap or a new policy does not show while the pods run.

const nextPodTimeout = 5 * time.Second

// tryNextPod returns nil if the trial was not possible. The advice then treats the result as unknown.
func (o *Reader) tryNextPod(ctx context.Context, c *model.Cluster, stopped []string) *model.NextPod {
	ctx, cancel := context.WithTimeout(ctx, nextPodTimeout)
	defer cancel()
	api, _, err := o.Clients()
	if err != nil {
		return nil
	}
	next, _ := gather.New(api).TryNextPod(ctx, c, stopped)
	return next
}
