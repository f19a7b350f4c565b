package taskcmd

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/cli-runtime/pkg/printers"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/printing"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/reading"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/taskclient"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

type rolloutHistoryOptions struct {
	rolloutOptions
	read      reading.Reader
	output    printing.Flags
	noHeaders bool

	args     []string
	clusters []sharedflags.ClusterArg
	printer  printers.ResourcePrinter // nil for table or name output
}

func newRolloutHistoryCommand(f *invocation.Factory) *cobra.Command {
	o := &rolloutHistoryOptions{rolloutOptions: newRolloutOptions(f), read: reading.NewReader(f)}
	cmd := &cobra.Command{
		Use:   "history [CLUSTER...]",
		Short: "List the tasks of clusters, newest last",
		Long: `List the tasks of clusters, newest last. By default, all tasks in the namespace are listed. Finished tasks are kept for a week.

Exit codes:
  0  The command succeeded, even if there are no tasks.
  2  An error occurred, or the cluster does not exist.`,
		Example: `  kubectl etcdmember rollout history main

  # Show the result and the evidence of the most recent task
  kubectl etcdmember rollout status main`,
		ValidArgsFunction: reading.CompleteTasks(f, false, false),
		RunE: func(cmd *cobra.Command, args []string) error {
			o.read.Flags, o.read.DeferWarnings = cmd.Flags(), true
			if err := o.complete(args); err != nil {
				return err
			}
			return o.run(cmd.Context())
		},
	}
	o.output.Add(cmd)
	o.output.JSONYAML.AddFlags(cmd)
	cmd.Flags().BoolVar(&o.noHeaders, "no-headers", false, "Do not print headers.")
	cmd.Flags().BoolVarP(&o.read.AllNamespaces, "all-namespaces", "A", false, "List the tasks in all namespaces, and ignore --namespace.")
	return cmd
}

func (o *rolloutHistoryOptions) complete(args []string) (err error) {
	o.args = args
	for _, arg := range args {
		kind, name, err := sharedflags.ParseClusterArg(arg)
		if err != nil {
			return err
		}
		o.clusters = append(o.clusters, sharedflags.ClusterArg{Kind: kind, Name: name})
	}
	if o.printer, err = o.output.Printer(o.noHeaders); err != nil {
		return err
	}
	if err := o.rolloutOptions.complete(); err != nil {
		return err
	}
	if o.read.AllNamespaces {
		o.namespace = ""
	}
	return nil
}

func (o *rolloutHistoryOptions) run(ctx context.Context) error {
	tasks, err := o.list(ctx)
	if err != nil {
		return err
	}
	if len(o.clusters) > 0 {
		tasks = slices.DeleteFunc(tasks, func(t v1alpha1.EtcdMemberTask) bool { return !o.isSelected(t) })
	}
	// A deleted cluster can still have tasks, so check the existence only of clusters that have no tasks.
	without := slices.DeleteFunc(slices.Clone(o.args), func(arg string) bool {
		kind, name, _ := sharedflags.ParseClusterArg(arg)
		return len(task.On(tasks, kind, name)) > 0
	})
	if len(without) > 0 {
		err = o.read.CheckClustersExist(ctx, without)
	}
	if err != nil && len(tasks) == 0 && o.printer == nil {
		return err
	}
	return errors.Join(o.print(tasks), err)
}

// isSelected reports whether a task belongs to one of the named clusters.
func (o *rolloutHistoryOptions) isSelected(t v1alpha1.EtcdMemberTask) bool {
	return slices.ContainsFunc(o.clusters, func(c sharedflags.ClusterArg) bool {
		return len(task.On([]v1alpha1.EtcdMemberTask{t}, c.Kind, c.Name)) > 0
	})
}

// print prints the tasks. A document is always a list, even for a single task, like in kubectl.
func (o *rolloutHistoryOptions) print(tasks []v1alpha1.EtcdMemberTask) error {
	if len(tasks) == 0 && o.printer == nil {
		o.PrintEmpty((&reading.Reader{InNamespace: o.namespace}).NoResourcesMessage())
		return nil
	}
	if o.output.IsTable() {
		return printer.WriteTasks(o.Out, tasks, o.Now(), printer.StatusOptions{
			Wide: o.output.Is("wide"), NoHeaders: o.noHeaders, Namespaces: o.namespace == "",
		})
	}
	list := &unstructured.UnstructuredList{Object: map[string]any{"apiVersion": "v1", "kind": "List", "metadata": map[string]any{}}}
	for i := range tasks {
		obj, err := taskclient.Object(&tasks[i])
		if err != nil {
			return err
		}
		list.Items = append(list.Items, *obj)
		if o.printer == nil {
			fmt.Fprintln(o.Out, screen.Sanitize(kubeapi.ObjectName(obj)))
		}
	}
	if o.printer == nil {
		return nil
	}
	return printing.PrintDocument(o.printer, list, o.Out)
}
