package campaign

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/planner"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/sleep"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	// pollEvery is the shortest interval for polling the tasks. Large campaigns are polled less often.
	pollEvery = 2 * time.Second
	// contextTimeout is how long a run waits for an unresponsive context. pickUpTimeout is how long a run waits for a controller to pick up a task.
	contextTimeout, pickUpTimeout = 2 * time.Minute, 2 * time.Minute
	// startWithin is the time from the creation of a task until its spec.notAfter.
	startWithin = 10 * time.Minute
	// taskTTL is the time to live of finished tasks. The tasks store the campaign's failures, pause and abort, so they must outlive the
	// campaign.
	taskTTL = 30 * 24 * time.Hour
	// ParallelReads is how many clusters of one context are planned at once.
	ParallelReads = 8
)

// Site is the Kubernetes cluster of one kubeconfig context.
type Site interface {
	// Now returns the time on the API server's clock.
	Now() time.Time
	// Tasks lists the tasks that match a label selector. An empty namespace means all namespaces.
	Tasks(ctx context.Context, namespace, selector string) ([]v1alpha1.EtcdMemberTask, error)
	// Observe reads a cluster, and plans a task for it.
	Observe(ctx context.Context, key model.Key, r planner.Request) Observation
	// Create creates any missing EtcdMembers, and then the planned task.
	Create(ctx context.Context, t *v1alpha1.EtcdMemberTask) (*v1alpha1.EtcdMemberTask, error)
	// Annotate sets an annotation. If from is not nil, the call fails unless the current value equals *from.
	Annotate(ctx context.Context, t *v1alpha1.EtcdMemberTask, key string, from *string, to string) error
	SetDesired(ctx context.Context, t *v1alpha1.EtcdMemberTask, desired v1alpha1.TaskDesired) error
	// Withdraw deletes a task, provided that the task has not changed since it was read.
	Withdraw(ctx context.Context, t *v1alpha1.EtcdMemberTask) error
}

// Campaign combines a plan with access to the plan's clusters.
type Campaign struct {
	progress
	sites map[string]Site
	// sleep waits, or returns the context's error.
	sleep func(context.Context, time.Duration) error
}

// New returns the campaign of a valid plan. sites must have an entry for each name that Contexts returns.
func New(plan *document.CampaignPlan, sites map[string]Site) *Campaign {
	window, _ := ParseWindow(plan.Limits.Window)
	wait := func(ctx context.Context, d time.Duration) error {
		sleep.For(ctx, d)
		return ctx.Err()
	}
	return &Campaign{plan: plan, window: window, turns: map[document.FleetCluster]turn{}, sites: sites, sleep: wait}
}

// now returns the time in the first cluster's context. The lock instead uses the clock of the context that stores the lock.
func (c *Campaign) now() time.Time {
	if len(c.plan.Clusters) == 0 {
		return time.Now()
	}
	return c.sites[c.plan.Clusters[0].Context].Now()
}

// list returns the campaign's tasks in the contexts that respond. unread and the error describe the contexts that do not respond.
func (c *Campaign) list(ctx context.Context) (_ []Task, unread map[string]error, _ error) {
	contexts := Contexts(c.plan)
	lists, errs := make([][]Task, len(contexts)), make([]error, len(contexts))
	var g sync.WaitGroup
	for i, name := range contexts {
		g.Go(func() {
			tasks, err := c.sites[name].Tasks(ctx, c.onlyNamespace(name), v1alpha1.LabelCampaign+"="+c.plan.Metadata.Name)
			for j := range tasks {
				lists[i] = append(lists[i], Task{name, &tasks[j]})
			}
			if errs[i] = err; err != nil && name != "" {
				errs[i] = fmt.Errorf("context %s: %w", name, err)
			}
		})
	}
	g.Wait()
	unread = map[string]error{}
	for i, err := range errs {
		if err != nil {
			unread[contexts[i]] = err
		}
	}
	return slices.Concat(lists...), unread, errors.Join(errs...)
}

// readResponding reads the tasks in the contexts that respond, and reports whether any context responded. The error describes the other
// contexts.
func (c *Campaign) readResponding(ctx context.Context) (answered bool, _ error) {
	tasks, unread, err := c.list(ctx)
	c.setTasks(tasks)
	c.unread = unread
	return err == nil || (ctx.Err() == nil && len(unread) < len(Contexts(c.plan))), err
}

// onlyNamespace returns the namespace that contains all clusters of a context, so that permissions in that namespace are enough. It returns
// an empty string if the clusters are in several namespaces.
func (c *Campaign) onlyNamespace(context string) (only string) {
	for _, cluster := range c.plan.Clusters {
		switch {
		case cluster.Context != context:
		case only != "" && only != cluster.Namespace:
			return ""
		default:
			only = cluster.Namespace
		}
	}
	return only
}

// Status returns the progress of the campaign. If recheck is true, each cluster without a task is planned again, as a run would do. The
// result is valid even with an error, unless Kind is empty.
func (c *Campaign) Status(ctx context.Context, recheck bool) (document.CampaignResult, error) {
	answered, unread := c.readResponding(ctx)
	if !answered {
		return document.CampaignResult{}, unread
	}
	found := make([]document.PlannedCluster, len(c.plan.Clusters))
	var g errgroup.Group
	g.SetLimit(ParallelReads)
	for i, row := range c.rows() {
		if planned := c.plan.Clusters[i]; recheck && row.State == document.StateWaiting {
			g.Go(func() error {
				found[i] = Assess(planned.FleetCluster, Type(c.plan), c.observe(ctx, planned))
				return ctx.Err()
			})
		}
	}
	if err := g.Wait(); err != nil {
		return document.CampaignResult{}, err
	}
	for _, entry := range found {
		c.turns[entry.FleetCluster] = turn{PlannedCluster: entry}
	}
	runner, _ := c.holder()
	return c.result(runner, c.now()), cmp.Or(unread, c.checkAnyFound(c.rows()))
}

func (c *Campaign) observe(ctx context.Context, planned document.PlannedCluster) Observation {
	return c.sites[planned.Context].Observe(ctx, planned.Key(), Request(c.plan.Task, planned.Method))
}

// RunOptions configure one run.
type RunOptions struct {
	// Identity distinguishes this command from all others.
	Identity string
	// RetryFailed creates a new task for each cluster whose task failed or was aborted before this run.
	RetryFailed bool
	// WaitForWindow makes the run wait whenever the window is closed, instead of ending.
	WaitForWindow bool
	// Show is called whenever the state may have changed. Warn is called for errors that do not end the run.
	Show func(document.CampaignResult)
	Warn func(error)
}

// run is a command that runs a campaign.
type run struct {
	*Campaign
	RunOptions
	// contested is the value of another command's lock when this command first saw that lock.
	contested  string
	lockErrors int
	// readAt is when the tasks were last read. pause is the time until the next read.
	readAt time.Time
	pause  time.Duration
}

// Run creates tasks for the clusters, until no cluster can get a task and no task is left to wait for. The result is valid even with an
// error, unless Kind is empty.
func (c *Campaign) Run(ctx context.Context, o RunOptions) (document.CampaignResult, error) {
	r := &run{Campaign: c, RunOptions: o}
	if err := r.refresh(ctx); err != nil {
		return document.CampaignResult{}, err
	}
	c.retried = map[string]bool{}
	for _, t := range c.tasks {
		phase := t.Status.Phase
		unsuccessful := phase == v1alpha1.TaskFailed || phase == v1alpha1.TaskAborted
		c.retried[string(t.UID)] = phase == v1alpha1.TaskRejected || (o.RetryFailed && unsuccessful)
	}
	err := r.loop(ctx)
	if failure.IsRefused(err) {
		return document.CampaignResult{}, err
	}
	r.unlock(ctx)
	return c.result("", c.now()), cmp.Or(err, c.checkAnyFound(c.rows()))
}

// refresh reads the tasks in all contexts. It fails if any context fails, because the limits cannot be enforced with an incomplete list.
func (r *run) refresh(ctx context.Context) error {
	began := r.now()
	tasks, _, err := r.list(ctx)
	if err != nil {
		return err
	}
	r.setTasks(tasks)
	r.readAt = r.now()
	r.pause = min(max(pollEvery, 4*r.readAt.Sub(began)), renewEvery)
	return nil
}

func (r *run) loop(ctx context.Context) error {
	for {
		wait, ended, err := r.step(ctx)
		if ended || err != nil {
			return err
		}
		if wait {
			if err := r.sleep(ctx, r.pause); err != nil {
				return err
			}
		}
		for wait || r.now().Sub(r.readAt) > r.pause {
			err := r.refresh(ctx)
			if err == nil {
				break
			}
			if ctx.Err() != nil || r.now().Sub(r.readAt) > contextTimeout {
				return cmp.Or(ctx.Err(), fmt.Errorf("the campaign's tasks could not be read for %s, so no further task starts: %w", contextTimeout, err))
			}
			r.Warn(fmt.Errorf("%w; retrying, and no task starts meanwhile", err))
			if err := r.sleep(ctx, pollEvery); err != nil {
				return err
			}
		}
	}
}

// step gives the next cluster a turn, if possible.
func (r *run) step(ctx context.Context) (wait, ended bool, err error) {
	if held, err := r.lock(ctx); !held {
		return true, false, err
	}
	r.Show(r.result(r.Identity, r.now()))
	rows, now := r.rows(), r.now()
	if i := r.next(rows, now); i >= 0 {
		return false, false, r.takeTurn(ctx, r.plan.Clusters[i])
	}
	if err := r.preventLateStarts(ctx, r.stopReason(rows, now) != ""); err != nil {
		return false, true, err
	}
	always := r.progress
	always.window = Window{}
	return true, !slices.ContainsFunc(r.tasks, Task.isProgressing) && (!r.WaitForWindow || always.next(rows, now) < 0), nil
}

// takeTurn plans a cluster again, and creates the task if the cluster is ready.
func (r *run) takeTurn(ctx context.Context, planned document.PlannedCluster) error {
	site, o := r.sites[planned.Context], r.observe(ctx, planned)
	others, err := site.Tasks(ctx, planned.Namespace, "")
	o.Err = cmp.Or(o.Err, err)
	found := turn{assessAtTurn(planned, Type(r.plan), o, others, site.Now()), r.now(), r.turns[planned.FleetCluster].count + 1}
	if ctx.Err() != nil {
		return ctx.Err()
	}
	if found.Action != document.ActionChange {
		r.turns[planned.FleetCluster] = found
		return nil
	}
	// Planning took time, in which the campaign may have been paused or taken over, or another task may have failed.
	if err := r.refresh(ctx); err != nil {
		r.readAt = r.readAt.Add(-r.pause) // Make the loop retry the read.
		return nil
	}
	if held, err := r.lock(ctx); !held {
		return err
	}
	if i := r.next(r.rows(), r.now()); i < 0 || r.plan.Clusters[i].FleetCluster != planned.FleetCluster {
		return nil
	}
	created, err := site.Create(ctx, r.newTask(planned, o.Plan.Task))
	if err != nil {
		found.Action, found.Reason, found.Message = document.ActionPostpone, ReasonNotCreated, err.Error()
		if apierrors.IsForbidden(err) {
			found.Reason = document.ReasonForbidden
		}
		r.readAt = r.readAt.Add(-2 * r.pause) // Read again, because the task may exist despite the error.
	} else {
		found.count-- // If the task is withdrawn later, this turn does not count.
		r.setTasks(append(r.tasks, Task{planned.Context, created}))
	}
	r.turns[planned.FleetCluster] = found
	return ctx.Err()
}

// newTask adds a planned task to the campaign. Each attempt on a cluster has a deterministic name, so that two commands cannot both create
// the task.
func (r *run) newTask(planned document.PlannedCluster, t *v1alpha1.EtcdMemberTask) *v1alpha1.EtcdMemberTask {
	occasion, now := r.plan.Metadata.Name, r.sites[planned.Context].Now()
	if last, has := r.latest()[planned.FleetCluster]; has {
		occasion += "/" + string(last.UID)
	}
	task.SetName(t, occasion)
	t.Labels[v1alpha1.LabelCampaign] = r.plan.Metadata.Name
	t.Annotations = map[string]string{v1alpha1.AnnotationCampaignRunner: lockValue(now, r.Identity)}
	t.Spec.TTLAfterFinished = &metav1.Duration{Duration: taskTTL}
	planner.SetNotAfter(t, now.Add(startWithin))
	return t
}

// preventLateStarts withdraws tasks that would otherwise start late, either after the campaign has stopped or when a controller is eventually
// installed. It also applies the campaign's pause or abort to a task that was created concurrently.
func (r *run) preventLateStarts(ctx context.Context, stopped bool) error {
	desired := r.desired()
	for _, t := range r.tasks {
		site := r.sites[t.Context]
		unseen := !task.PickedUp(t.EtcdMemberTask) && site.Now().Sub(t.CreationTimestamp.Time) > pickUpTimeout
		var err error
		switch {
		case t.Status.Phase.Finished() || t.DeletionTimestamp != nil:
		case unseen:
			return errors.Join(fmt.Errorf("no controller has picked up the task of %s for %s, so the task is withdrawn. "+
				"Check that etcdmember-controller is installed and running in that Kubernetes cluster", t.cluster(), pickUpTimeout), site.Withdraw(ctx, t.EtcdMemberTask))
		case desired != v1alpha1.DesiredRun && t.Spec.Desired == v1alpha1.DesiredRun:
			err = site.SetDesired(ctx, t.EtcdMemberTask, desired)
		case stopped && desired == v1alpha1.DesiredRun && t.Status.StartedAt == nil && t.isProgressing():
			err = site.Withdraw(ctx, t.EtcdMemberTask)
		}
		if err != nil {
			r.Warn(err)
		}
	}
	return nil
}
