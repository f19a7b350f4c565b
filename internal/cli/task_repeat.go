package cli

import (
	"context"
	"errors"
	"slices"

	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/repeat"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/taskclient"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// sameTaskFinder finds the task of an earlier or concurrent run of the same command. A nil finder finds nothing.
type sameTaskFinder struct {
	tasks     taskclient.Client
	namespace string
	cluster   clusterArg
	// isSame compares a task's request with the command's request.
	isSame func(context.Context, *v1alpha1.EtcdMemberTask) bool
	// running has the tasks that the command has seen unfinished before the first search.
	running []model.MemberTask
	// ended has the tasks that had ended before the command began. It is nil until the first search.
	ended map[types.UID]bool
}

// find returns a task with the same request that had not ended when the command began, or nil. If the tasks cannot be listed, the command
// continues as if there were no such task, and the controller still rejects a second task.
func (s *sameTaskFinder) find(ctx context.Context) *v1alpha1.EtcdMemberTask {
	if s == nil {
		return nil
	}
	all, err := s.tasks.List(ctx, s.namespace, func(error) {})
	if err != nil {
		return nil
	}
	all = task.On(all, s.cluster.kind, s.cluster.name)
	if s.ended == nil {
		s.ended = map[types.UID]bool{}
		for _, t := range all {
			wasRunning := slices.ContainsFunc(s.running, func(seen model.MemberTask) bool { return seen.Name == t.Name })
			s.ended[t.UID] = t.Status.Phase.Finished() && !wasRunning
		}
	}
	all = slices.DeleteFunc(all, func(t v1alpha1.EtcdMemberTask) bool {
		return s.ended[t.UID] || !repeat.MayFollow(&t) || !s.isSame(ctx, &t)
	})
	if len(all) == 0 {
		return nil
	}
	if holder := task.Holder(all); holder != nil {
		return holder
	}
	return &all[len(all)-1]
}

// findSucceeded returns the last task that has worked on the same request, if that task has succeeded. Otherwise it returns nil.
func (s *sameTaskFinder) findSucceeded(ctx context.Context) *v1alpha1.EtcdMemberTask {
	if s == nil {
		return nil
	}
	all, err := s.tasks.List(ctx, s.namespace, func(error) {})
	if err != nil {
		return nil
	}
	for _, t := range slices.Backward(task.On(all, s.cluster.kind, s.cluster.name)) {
		if t.Status.Phase == v1alpha1.TaskRejected || !s.isSame(ctx, &t) {
			continue
		}
		if t.Status.Phase != v1alpha1.TaskSucceeded {
			return nil
		}
		return &t
	}
	return nil
}

// newSameTaskFinder returns the finder for a command that has read its cluster.
func (o *taskCommand) newSameTaskFinder(c *model.Cluster) *sameTaskFinder {
	return &sameTaskFinder{
		tasks: o.tasks(), namespace: c.Key.Namespace, cluster: clusterArg{c.Key.Kind, c.Key.Name}, running: c.MemberTasks,
		isSame: func(ctx context.Context, t *v1alpha1.EtcdMemberTask) bool {
			if o.savedPlan != nil {
				return repeat.IsSameTask(o.savedPlan.Task, t)
			}
			return o.planner.Repeats(ctx, c, o.request(), t)
		},
	}
}

// announceSameTask says that the command follows a task which it has not created.
func (o *taskCommand) announceSameTask(t *v1alpha1.EtcdMemberTask) {
	text := "task/" + t.Name + " already has the same request, so this command follows that task and changes nothing"
	if t.Spec.Desired == v1alpha1.DesiredPaused {
		text += ". The task is paused until you run " + advice.Plugin("rollout resume").ForTask(t.Namespace, t.Name).Quoted()
	}
	o.printMessage(o.ErrOut, text)
}

// followSameTask ends the command with the result of a task that the command has not created. It never changes that task.
func (o *taskCommand) followSameTask(ctx context.Context, t *v1alpha1.EtcdMemberTask) error {
	if o.announceSameTask(t); !o.wait {
		obj, err := taskclient.Object(t)
		if err != nil {
			return err
		}
		return errors.Join(o.results.Changed(obj, "unchanged"), o.results.flush())
	}
	if o.followOptions.warnings == nil && t.Spec.Config.Restore == nil {
		o.followOptions.warnings = &shownWarnings{} // The command has shown no plan.
	}
	return o.followToResult(ctx, t)
}

// followToResult follows a task to its end, and prints the result. If the controller has preferred the task of a concurrent run of the same
// command, that task is followed next.
func (o *taskCommand) followToResult(ctx context.Context, t *v1alpha1.EtcdMemberTask) error {
	t, err := o.follow(ctx, o.Factory, o.client, o.results, t, isFinished)
	if err != nil {
		return err
	}
	if same := o.same.findInPlaceOf(ctx, t); same != nil {
		return o.followSameTask(ctx, same)
	}
	return o.printEnd(o.Factory, o.results, t)
}

// findInPlaceOf is like find, but returns nil unless a task was rejected because of another task.
func (s *sameTaskFinder) findInPlaceOf(ctx context.Context, t *v1alpha1.EtcdMemberTask) *v1alpha1.EtcdMemberTask {
	if !isRejectedForOtherTask(t) {
		return nil
	}
	return s.find(ctx)
}
