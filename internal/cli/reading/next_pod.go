package reading

import (
	"context"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/facts"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A task tries a member's replacement pod before it stops the member. Advice that lets the user stop a member needs the same trial
// (safety rule 23), because a deleted ConfigMap or a new policy does not show while the pods run.

const nextPodTimeout = 5 * time.Second

// advisesManualStop reports whether a report lets the user stop a member without a task.
func advisesManualStop(r health.Report) bool {
	return slices.ContainsFunc(r.Findings, func(f health.Finding) bool {
		stops := func(s advice.Step) bool { return s.Needs&advice.PodsStart != 0 || s.Effect&advice.ChangesPods != 0 }
		return f.Severity != finding.Notice && f.Steps != nil && slices.ContainsFunc(*f.Steps, stops)
	})
}

// tryNextPod returns nil if the trial was not possible. The advice then treats the result as unknown.
func (o *Reader) tryNextPod(ctx context.Context, c *model.Cluster) *model.NextPod {
	ctx, cancel := context.WithTimeout(ctx, nextPodTimeout)
	defer cancel()
	api, _, err := o.Clients()
	if err != nil {
		return nil
	}
	next, _ := facts.New(api).TryNextPod(ctx, c)
	return next
}
