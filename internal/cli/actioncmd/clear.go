package actioncmd

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/following"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/action"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/action/request"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func newActClearCommand(f *invocation.Factory) *cobra.Command {
	o := newActOptions(f, &actionType{name: "clear", does: "remove the action of"})
	cmd := &cobra.Command{
		Use:   "clear (MEMBER... | CLUSTER | -l SELECTOR)",
		Short: "Withdraw the actions of members, and release held members",
		Long: `Remove spec.action of EtcdMembers. An action that has not started is withdrawn, and a held member starts again. A task that has
already started continues, and the command prints how to abort that task.

The command asks you to type the name of the cluster. Without a terminal, --yes is required.

Exit codes:
  0    The actions were removed, or there were none.
  2    An error occurred.
  3    You did not confirm.
  130  The command was interrupted.`,
		Example: `  kubectl etcdmember act clear main-1`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := o.complete(cmd, args); err != nil {
				return err
			}
			return o.clear(cmd.Context())
		},
	}
	o.addFlags(cmd)
	cmd.Flags().Lookup("timeout").Usage = "How long to wait until the controller has deleted a task that has not started. Zero means " + answerTimeout.String() + "."
	return cmd
}

func (o *actOptions) clear(ctx context.Context) error {
	targets, err := o.selectTargets(ctx)
	if err != nil {
		return err
	}
	var selected []string
	for i := range targets {
		t := &targets[i]
		selected = append(selected, request.Names(t.Members)...)
		t.Members = slices.DeleteFunc(t.Members, func(m *v1alpha1.EtcdMember) bool { return m.Spec.Action == nil })
		for _, m := range t.Members {
			if request.IsHeld(m) {
				o.results.Printf("%s is held. Removing the action lets etcd start again.", m.Name)
			}
		}
	}
	if targets = slices.DeleteFunc(targets, func(t request.Target) bool { return len(t.Members) == 0 }); len(targets) == 0 {
		nothing := document.PlanEnd{Message: "there is no action to remove from " + plural.Enumerate(selected)}
		o.results.Outcome = document.NewOutcome(document.NothingToDo, nothing)
		o.results.Printf("%s", nothing.Message)
	}
	if err := o.tryAndConfirm(ctx, targets, nil); err != nil || o.dryRun != kubeapi.DryRunNone {
		return err
	}
	for _, t := range targets {
		for _, m := range t.Members {
			cleared, err := o.client.Set(ctx, m, nil, kubeapi.DryRunNone)
			if err == nil {
				err = o.printObject(cleared, "cleared")
			}
			if err != nil {
				return err
			}
		}
	}
	if err := o.results.Flush(); err != nil {
		return err
	}
	return o.reportTasks(ctx, selected)
}

// reportTasks names the tasks that continue although their actions were removed. It first lets the controller delete the tasks that have not started.
func (o *actOptions) reportTasks(ctx context.Context, members []string) error {
	var tasks map[string]bool
	var readErr error
	// A timeout is no error, because the tasks that are left are reported.
	_ = wait.PollUntilContextTimeout(ctx, following.Interval/2, cmp.Or(o.timeout, answerTimeout), true, func(context.Context) (bool, error) {
		if tasks, readErr = o.findOpenTasks(ctx, members); readErr != nil {
			return false, readErr
		}
		return !slices.Contains(slices.Collect(maps.Values(tasks)), false), nil
	})
	if err := cmp.Or(ctx.Err(), readErr); err != nil {
		return err
	}
	for _, name := range slices.Sorted(maps.Keys(tasks)) {
		abort := advice.Plugin("rollout abort").ForTask(o.client.Namespace, name)
		if tasks[name] {
			o.results.Printf("task/%s has already started, and continues for all of its members. To abort the task: %s", name, abort)
		} else {
			o.results.Printf("warning: the controller has not withdrawn task/%s, so the task may continue. If the task exists, abort it: %s", name, abort)
		}
	}
	return nil
}

// findOpenTasks returns the tasks of the members' unfinished actions, and whether each task is known to have started.
func (o *actOptions) findOpenTasks(ctx context.Context, members []string) (map[string]bool, error) {
	all, err := o.client.List(ctx)
	tasks := map[string]bool{}
	for _, m := range all {
		s := m.Status.Action
		if !slices.Contains(members, m.Name) || s == nil || s.State != v1alpha1.OutcomeInProgress || s.Task == "" {
			continue
		}
		switch t := o.readTask(ctx, s); {
		case t == nil && action.IsWaiting(s), t != nil && t.Status.Phase.Finished():
		default:
			tasks[s.Task] = t != nil && t.Status.StartedAt != nil
		}
	}
	return tasks, err
}
