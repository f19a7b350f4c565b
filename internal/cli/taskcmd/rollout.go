package taskcmd

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	apivalidation "k8s.io/apimachinery/pkg/api/validation"
	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/printing"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/taskclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func NewRolloutCommand(f *invocation.Factory) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "rollout",
		Short: "Follow, list, pause, resume, finish and abort tasks",
		Long: `Follow, list, pause, resume, finish and abort the tasks that commands such as roll-volumes and upgrade create.

Specify a task as task/NAME, or by the name of the cluster. A cluster name selects the cluster's unfinished task, or the most
recent task if all tasks have ended.`,
		Example: `  # Follow the current task of a cluster
  kubectl etcdmember rollout status main

  # Pause the task before the next member, and resume the task later
  kubectl etcdmember rollout pause main
  kubectl etcdmember rollout resume main

  # List the tasks in the namespace
  kubectl etcdmember rollout history`,
		Args: sharedflags.KnownCommand,
		RunE: func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	cmd.AddCommand(newRolloutStatusCommand(f), newRolloutHistoryCommand(f), newRolloutPauseCommand(f), newRolloutResumeCommand(f), newRolloutAbortCommand(f),
		newRolloutFinishCommand(f))
	return cmd
}

// taskKinds are the words that may precede the slash in a task argument, in lower case.
var taskKinds = []string{"task", "tasks", "edmt", "etcdmembertask", "etcdmembertasks", "etcdmembertask.druid.gardener.cloud",
	"etcdmembertasks.druid.gardener.cloud"}

// taskArg is an argument that names a task, either directly or by its cluster.
type taskArg struct {
	task    string
	cluster sharedflags.ClusterArg
}

func parseTaskArg(arg string) (taskArg, error) {
	if typ, name, ok := strings.Cut(arg, "/"); ok && slices.Contains(taskKinds, strings.ToLower(typ)) {
		if problems := apivalidation.NameIsDNSSubdomain(name, false); len(problems) > 0 {
			return taskArg{}, fmt.Errorf("%q does not name a task: %s", arg, strings.Join(problems, ", "))
		}
		return taskArg{task: name}, nil
	}
	kind, name, err := sharedflags.ParseClusterArg(arg)
	if err != nil {
		return taskArg{}, fmt.Errorf("%w, or task/NAME for a task", err)
	}
	return taskArg{cluster: sharedflags.ClusterArg{Kind: kind, Name: name}}, nil
}

// rolloutOptions are the options that all subcommands of rollout share.
type rolloutOptions struct {
	*invocation.Factory
	results   *printing.Results
	namespace string
	client    dynamic.Interface
	// skipsVerifications is true if a cluster's name does not even select an unfinished task that only verifies a backup.
	skipsVerifications bool
}

func newRolloutOptions(f *invocation.Factory) rolloutOptions {
	return rolloutOptions{Factory: f, results: printing.NewCommandResults(f)}
}

func (o *rolloutOptions) complete() (err error) {
	if err := o.results.Validate(); err != nil {
		return err
	}
	if o.namespace, err = o.Namespace(); err != nil {
		return err
	}
	o.client, err = o.Dynamic()
	return err
}

// list returns the tasks in the namespace, oldest first. An empty namespace means all namespaces.
func (o *rolloutOptions) list(ctx context.Context) ([]v1alpha1.EtcdMemberTask, error) {
	return taskclient.Client{Dynamic: o.client}.List(ctx, o.namespace, func(err error) { o.results.Printf("warning: %v", err) })
}

// find returns the task that an argument names.
func (o *rolloutOptions) find(ctx context.Context, arg taskArg) (*v1alpha1.EtcdMemberTask, error) {
	if arg.task != "" {
		return taskclient.Client{Dynamic: o.client}.Get(ctx, o.namespace, arg.task)
	}
	tasks, err := o.list(ctx)
	if err != nil {
		return nil, err
	}
	on := task.On(tasks, arg.cluster.Kind, arg.cluster.Name)
	if len(on) == 0 {
		// Do not fall back to the task with this name. Which task is aborted must not depend on whether a cluster with the same name has
		// tasks.
		if name := arg.cluster.Name; arg.cluster.Kind == "" && slices.ContainsFunc(tasks, func(t v1alpha1.EtcdMemberTask) bool { return t.Name == name }) {
			return nil, fmt.Errorf("%s is a task, not a cluster: use task/%s", name, name)
		}
		return nil, failure.Unknownf(failure.Cluster, arg.cluster.Name, nil, "no task on %s in namespace %s; finished tasks are kept for a week",
			model.Key{Kind: arg.cluster.Kind, Name: arg.cluster.Name}.Argument(), o.namespace)
	}
	// The nightly check of a backup must not hide the result of a roll.
	changes := task.WithoutVerifications(on)
	if holder := task.Holder(changes); holder != nil {
		return holder, nil
	}
	if running := task.Holder(on); running != nil && !o.skipsVerifications {
		return running, nil
	}
	if len(changes) == 0 {
		last := &on[len(on)-1]
		return nil, failure.Unknownf(failure.Cluster, arg.cluster.Name, nil, "the tasks on %s in namespace %s only verify backups. To see the last one, run %s",
			task.Key(last).Argument(), o.namespace, advice.Plugin("rollout status").ForTask(last.Namespace, last.Name).Quoted())
	}
	return lastRelevant(changes), nil
}

// lastRelevant returns the last of a cluster's finished tasks, which are sorted by age. If that task was rejected because another task was running,
// it returns the other task. So two jobs that were started together both report the task that did the work.
func lastRelevant(tasks []v1alpha1.EtcdMemberTask) *v1alpha1.EtcdMemberTask {
	last := &tasks[len(tasks)-1]
	if !isRejectedForOtherTask(last) {
		return last
	}
	for i := len(tasks) - 2; i >= 0; i-- {
		// Skip tasks that ended earlier. They cannot have caused the rejection, so their result would be misleading.
		if t := &tasks[i]; !isRejectedForOtherTask(t) && !t.Status.FinishedAt.Before(&last.CreationTimestamp) {
			return t
		}
	}
	return last
}

func isRejectedForOtherTask(t *v1alpha1.EtcdMemberTask) bool {
	return t.Status.Phase == v1alpha1.TaskRejected && t.Status.Reason == v1alpha1.TaskReasonOtherTask
}

var exactlyOneTask = sharedflags.ExactlyOne(failure.Task, "cluster or task")
