package cli

import (
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/printer"
	"github.com/etcdmember/kubectl-etcdmember/pkg/task"
)

// finishOptions are the options of rollout finish, which sets spec.finish.
type finishOptions struct{ taskChange }

func newRolloutFinishCommand(f *Factory) *cobra.Command {
	o := &finishOptions{newTaskChange(f)}
	cmd := &cobra.Command{
		Use:   "finish CLUSTER|task/NAME",
		Short: "Confirm the last part of an upgrade, or a restore",
		Long: `Confirm a task that waits before a step that can't be undone, and follow it until it ends.

An upgrade to the next minor version changes its last member: after that the old image of etcd no longer starts, so test the cluster first.
A restore stops all members, and restores the data that it has named.

Exit codes: 0 the task succeeded; 1 it failed or was aborted; 2 an error; 3 it was rejected; 124 --timeout expired, and the task
continues; 130 interrupted, and the task continues.`,
		Example: `  kubectl etcdmember rollout finish main`,
	}
	o.addTo(cmd, o.run)
	o.following.addFlags(cmd.Flags())
	return cmd
}

func (o *finishOptions) run(ctx context.Context, arg taskArg) error {
	o.results.suffix = o.dryRun.suffix()
	t, err := o.find(ctx, arg)
	if err != nil {
		return err
	}
	t, err = o.patchSpec(ctx, t, specPatch{field: "finish", value: "true", needed: finishNeeded, set: setFinish})
	if err != nil {
		return err
	}
	if o.dryRun != dryRunNone || !o.wait {
		obj, err := taskObject(t)
		if err != nil {
			return err
		}
		return errors.Join(o.results.add(obj, "confirmed"), o.results.flush())
	}
	fmt.Fprintln(o.ErrOut, printer.Sanitize("task/"+t.Name+" continues"))
	return o.followToEnd(ctx, o.Factory, o.client, o.results, t)
}

func finishNeeded(t *v1alpha1.EtcdMemberTask) (bool, error) {
	typ, _ := task.TypeOf(t.Spec.Config)
	switch {
	case typ != task.Upgrade && typ != task.Restore:
		return false, fmt.Errorf("task/%s in namespace %s is neither an upgrade nor a restore, and needs no confirmation", t.Name, t.Namespace)
	case t.Status.Phase.Finished():
		return false, exitWith(ExitFindings, fmt.Errorf("task/%s in namespace %s has ended: %s", t.Name, t.Namespace, printer.PhaseLine(t)))
	case t.Spec.Desired == v1alpha1.DesiredAborted:
		return false, fmt.Errorf("task/%s in namespace %s is being aborted; create another task when it has ended", t.Name, t.Namespace)
	}
	return t.Spec.Finish == nil || !*t.Spec.Finish, nil
}

func setFinish(t *v1alpha1.EtcdMemberTask) { t.Spec.Finish = new(true) }
