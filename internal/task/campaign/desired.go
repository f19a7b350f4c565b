package campaign

import (
	"context"
	"errors"
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// SetDesired pauses, resumes or aborts the campaign and its unfinished tasks, and returns the changed tasks. If a kubeconfig context does
// not respond, SetDesired still changes the tasks in the other contexts, and returns an error.
func (c *Campaign) SetDesired(ctx context.Context, desired v1alpha1.TaskDesired) (changed []Task, err error) {
	var errs []error
	switch answered, err := c.readResponding(ctx); {
	case !answered:
		return nil, err
	case err != nil:
		errs = append(errs, fmt.Errorf("%w. The change applies only to the other contexts. Repeat the command when all contexts respond", err))
	case len(c.tasks) == 0 && desired != v1alpha1.DesiredRun:
		return nil, fmt.Errorf("campaign %s has no task yet in which to record a pause or an abort. To stop the campaign, interrupt the command that runs the campaign", c.plan.Metadata.Name)
	}
	// Write the annotation first, so that no new task is created after the existing tasks were changed. Annotate two tasks, because a
	// namespace may be deleted.
	for i, t := range c.tasks {
		mark, has := "", t.Annotations[v1alpha1.AnnotationCampaignDesired]
		if desired != v1alpha1.DesiredRun && (i == 0 || i == len(c.tasks)-1 || has != "") {
			mark = string(desired)
		}
		if mark != has && (has != string(v1alpha1.DesiredAborted) || desired == v1alpha1.DesiredRun) {
			errs = append(errs, c.sites[t.Context].Annotate(ctx, t.EtcdMemberTask, v1alpha1.AnnotationCampaignDesired, nil, mark))
		}
	}
	for _, t := range c.tasks {
		if t.Status.Phase.Finished() || t.Spec.Desired == desired || t.Spec.Desired == v1alpha1.DesiredAborted {
			continue
		}
		err := c.sites[t.Context].SetDesired(ctx, t.EtcdMemberTask, desired)
		if errs = append(errs, err); err == nil {
			changed = append(changed, t)
		}
	}
	return changed, errors.Join(errs...)
}
