package taskcmd

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/following"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/repeat"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/taskclient"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// SameTaskFinder finds the task of an earlier or concurrent run of the same command. A nil finder finds nothing.
type SameTaskFinder struct {
	Tasks     taskclient.Client
	Namespace string
	Cluster   sharedflags.ClusterArg
	// IsSame compares a task's request with the command's request.
	IsSame func(context.Context, *v1alpha1.EtcdMemberTask) bool
	// running has the tasks that the command has seen unfinished before the first search.
	running []model.MemberTask
	// ended has the tasks that had ended before the command began. It is nil until the first search.
	ended map[types.UID]bool
}

// Find returns a task with the same request that had not ended when the command began, or nil. If the tasks cannot be listed, the command
// continues as if there were no such task, and the controller still rejects a second task.
func (s *SameTaskFinder) Find(ctx context.Context) *v1alpha1.EtcdMemberTask {
	if s == nil {
		return nil
	}
	all, err := s.Tasks.List(ctx, s.Namespace, func(error) {})
	if err != nil {
		return nil
	}
	all = task.On(all, s.Cluster.Kind, s.Cluster.Name)
	if s.ended == nil {
		s.ended = map[types.UID]bool{}
		for _, t := range all {
			wasRunning := slices.ContainsFunc(s.running, func(seen model.MemberTask) bool { return seen.Name == t.Name })
			s.ended[t.UID] = t.Status.Phase.Finished() && !wasRunning
		}
	}
	all = slices.DeleteFunc(all, func(t v1alpha1.EtcdMemberTask) bool {
		return s.ended[t.UID] || !repeat.MayFollow(&t) || !s.IsSame(ctx, &t)
	})
	if len(all) == 0 {
		return nil
	}
	return cmp.Or(task.Holder(all), &all[len(all)-1])
}

// findSucceeded returns the last task that has worked on the same request, if that task has succeeded. Otherwise it returns nil.
func (s *SameTaskFinder) findSucceeded(ctx context.Context) *v1alpha1.EtcdMemberTask {
	if s == nil {
		return nil
	}
	all, err := s.Tasks.List(ctx, s.Namespace, func(error) {})
	if err != nil {
		return nil
	}
	for _, t := range slices.Backward(task.On(all, s.Cluster.Kind, s.Cluster.Name)) {
		if t.Status.Phase == v1alpha1.TaskRejected || !s.IsSame(ctx, &t) {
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
func (o *Command) newSameTaskFinder(c *model.Cluster) *SameTaskFinder {
	return &SameTaskFinder{
		Tasks: o.Tasks(), Namespace: c.Key.Namespace, Cluster: sharedflags.ClusterArg{Kind: c.Key.Kind, Name: c.Key.Name}, running: c.MemberTasks,
		IsSame: func(ctx context.Context, t *v1alpha1.EtcdMemberTask) bool {
			if o.savedPlan != nil {
				return repeat.IsSameTask(o.savedPlan.Task, t)
			}
			return o.Planner.Repeats(ctx, c, o.Request(), t)
		},
	}
}

// AnnounceSameTask says that the command follows a task which it has not created.
func (o *Command) AnnounceSameTask(t *v1alpha1.EtcdMemberTask) {
	text := "task/" + t.Name + " already has the same request, so this command follows that task and changes nothing"
	if t.Spec.Desired == v1alpha1.DesiredPaused {
		text += ". The task is paused until you run " + advice.Plugin("rollout resume").ForTask(t.Namespace, t.Name).Quoted()
	}
	o.PrintMessage(o.ErrOut, text)
}

// FollowSameTask ends the command with the result of a task that the command has not created. It never changes that task.
func (o *Command) FollowSameTask(ctx context.Context, t *v1alpha1.EtcdMemberTask) error {
	if o.AnnounceSameTask(t); !o.Wait {
		obj, err := taskclient.Object(t)
		if err != nil {
			return err
		}
		return errors.Join(o.Results.Changed(obj, "unchanged"), o.Results.Flush())
	}
	if o.Follower.Warnings == nil && t.Spec.Config.Restore == nil {
		o.Follower.Warnings = &following.ShownWarnings{} // The command has shown no plan.
	}
	return o.followToResult(ctx, t)
}

// followToResult follows a task to its end, and prints the result. If the controller has preferred the task of a concurrent run of the same
// command, that task is followed next.
func (o *Command) followToResult(ctx context.Context, t *v1alpha1.EtcdMemberTask) error {
	t, err := o.Follow(ctx, o.Factory, o.Client, o.Results, t, following.IsFinished)
	if err != nil {
		return err
	}
	if same := o.Same.FindInPlaceOf(ctx, t); same != nil {
		return o.FollowSameTask(ctx, same)
	}
	return o.PrintEnd(o.Factory, o.Results, t)
}

// FindInPlaceOf is like find, but returns nil unless a task was rejected because of another task.
func (s *SameTaskFinder) FindInPlaceOf(ctx context.Context, t *v1alpha1.EtcdMemberTask) *v1alpha1.EtcdMemberTask {
	if !isRejectedForOtherTask(t) {
		return nil
	}
	return s.Find(ctx)
}
