package reading

import (
	"cmp"
	"context"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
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

// tryNextStep plans the task that a report advises next, tests a password that only logs blame, and evaluates the cluster again.
func (o *Reader) tryNextStep(ctx context.Context, c model.Cluster, r health.Report, j health.Options) health.Report {
	if o.isQueryDeclined() {
		return r
	}
	if r.BlamesPassword && c.TestedLogin() == "" { // An accepted login can make a task the next step.
		j.Tried = o.TryAdvised(ctx, o, c.Key, advice.Task{})
		r = health.Judge(c, j)
	}
	if t := r.NextTask(); t.Verb != "" {
		login := j.Tried.Login
		j.Tried = o.TryAdvised(ctx, o, c.Key, t)
		j.Tried.Login = cmp.Or(j.Tried.Login, login)
		r = health.Judge(c, j)
	}
	return r
}
