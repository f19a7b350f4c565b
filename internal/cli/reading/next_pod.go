package reading

import (
	"context"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/gather"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A task tries a member's replacement pod before it stops the member. Advice that lets the user stop a member needs the same trial
// (safety rule 23), because a deleted ConfigMap or a new policy does not show while the pods run.

const nextPodTimeout = 5 * time.Second

// listManualStops returns the members that a report lets the user stop without a task, and reports whether any advice starts a pod.
// The list leaves out the members that get another template, because the present template does not show where their pods will run.
func listManualStops(c *model.Cluster, r health.Report) (stopped []*model.Member, isAdvised bool) {
	for _, f := range r.Findings {
		if f.Severity == finding.Notice || f.Steps == nil {
			continue
		}
		for _, s := range *f.Steps {
			stopsAll, stopsSome := s.Needs&advice.PodsStart != 0 && len(s.Pods) == 0, s.Needs&advice.PodsStart != 0 || s.Effect&advice.ChangesPods != 0
			isAdvised = isAdvised || stopsSome || s.AddsPods(c.Set.Value.Replicas)
			for i := range c.Members {
				m := &c.Members[i]
				isStopped := stopsAll || (stopsSome && slices.Contains(s.Pods, m.Pod))
				if isStopped && !f.Steps.ChangeTemplate() && !slices.Contains(stopped, m) {
					stopped = append(stopped, m)
				}
			}
		}
	}
	return stopped, isAdvised
}

// tryNextPod returns nil if the trial was not possible. The advice then treats the result as unknown.
func (o *Reader) tryNextPod(ctx context.Context, c *model.Cluster, stopped []*model.Member) *model.NextPod {
	ctx, cancel := context.WithTimeout(ctx, nextPodTimeout)
	defer cancel()
	api, _, err := o.Clients()
	if err != nil {
		return nil
	}
	next, _ := gather.New(api).TryNextPod(ctx, c, stopped)
	return next
}
