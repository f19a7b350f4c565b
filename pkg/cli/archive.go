package cli

import (
	"context"
	"fmt"
	"slices"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"k8s.io/cli-runtime/pkg/printers"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/pkg/printer"
	"github.com/etcdmember/kubectl-etcdmember/pkg/task"
)

func newArchiveType() *taskType {
	class := ""
	return &taskType{
		typ:   task.Archive,
		short: "Keep the data of members as it is now; list, verify and delete what is kept",
		long: `'archive CLUSTER' keeps the data of members as it is now, as an archive. Nothing deletes it by itself, not even the task. The subcommands
list, show, verify, delete and prune work on archives that exist.

Of stopped members, the volumes are set to Retain and labelled. Of running members, CSI VolumeSnapshots are taken, if this Kubernetes has them. Otherwise
the command refuses: save a snapshot file with 'kubectl etcdmember snapshot CLUSTER --to FILE'.

The old volumes that roll-volumes, replace and restore leave are archives, too. A cluster that is named like a subcommand is sts/list, for example.`,
		example: `  # What is kept of all clusters
  kubectl etcdmember archive list -A

  # Take VolumeSnapshots of all members
  kubectl etcdmember archive main`,
		planSample: "kubectl etcdmember plan archive main",
		staticPods: "save a snapshot file with " + advice.Plugin("snapshot --endpoints URL --to FILE").Quoted(),
		add: func(cmd *cobra.Command, _ *Factory) {
			cmd.Flags().StringVar(&class, "volume-snapshot-class", "", "VolumeSnapshotClass of the snapshots; default: the one of the storage driver")
		},
		config: func(*pflag.FlagSet) (v1alpha1.TaskConfig, error) {
			return v1alpha1.TaskConfig{Archive: &v1alpha1.Archive{Mode: v1alpha1.ArchiveVolumeSnapshot, VolumeSnapshotClassName: class}}, nil
		},
		adjust: func(c *model.Cluster, t *v1alpha1.EtcdMemberTask) {
			runs := slices.ContainsFunc(c.Members, func(m model.Member) bool {
				return m.PodState.Known() && slices.ContainsFunc(t.Spec.Members, func(named v1alpha1.TaskMember) bool { return named.Name == m.Name })
			})
			if !runs && class == "" {
				t.Spec.Config.Archive = &v1alpha1.Archive{Mode: v1alpha1.ArchiveRetainVolume}
			}
		},
		subcommands: func(f *Factory) []*cobra.Command {
			return []*cobra.Command{
				newArchiveListCommand(f), newArchiveShowCommand(f), newArchiveVerifyCommand(f), newArchiveDeleteCommand(f), newArchivePruneCommand(f),
			}
		},
	}
}

// archiveOptions are the options that all subcommands of archive share.
type archiveOptions struct {
	readOptions
	// deletedNamespaces is a person's word that data without a successor is not needed. Only prune has the flag.
	deletedNamespaces bool
}

func newArchiveOptions(f *Factory) archiveOptions {
	return archiveOptions{readOptions: newReadOptions(f)}
}

// archives returns those in the namespace. Of named clusters, which may not exist any more, only theirs.
func (o *archiveOptions) archives(ctx context.Context) ([]model.Archive, error) {
	o.allPods = true
	clusters, _, err := o.observe(ctx)
	if err != nil {
		return nil, err
	}
	return o.archivesOf(ctx, clusters)
}

// archivesOf is archives for clusters that were read.
func (o *archiveOptions) archivesOf(ctx context.Context, clusters []model.Cluster) ([]model.Archive, error) {
	all, problems, err := o.server.Archives(ctx, o.namespace, clusters)
	if err != nil {
		return nil, err
	}
	for _, p := range problems {
		o.warn("%s %v%s", p.Subject, p.Err, kubeapi.Hint(p.Err))
	}
	return slices.DeleteFunc(all, func(a model.Archive) bool {
		return len(o.clusters) > 0 && !slices.ContainsFunc(o.clusters, func(c clusterArg) bool { return c.matches(foundCluster{key: a.Cluster, set: true}) })
	}), nil
}

// find returns the archive of that name.
func (o *archiveOptions) find(ctx context.Context, name string) (model.Archive, error) {
	all, err := o.archives(ctx)
	if err != nil {
		return model.Archive{}, err
	}
	if i := slices.IndexFunc(all, func(a model.Archive) bool { return a.Name == name }); i >= 0 {
		return all[i], nil
	}
	return model.Archive{}, fmt.Errorf("no archive %s%s; see '%s'", name, o.where(), advice.Plugin("archive list -A"))
}

func exactlyOneArchive(cmd *cobra.Command, args []string) error {
	if len(args) != 1 {
		return fmt.Errorf("name exactly one archive; see '%s --help'", cmd.CommandPath())
	}
	return nil
}

type archiveListOptions struct {
	archiveOptions
	output    outputFlags
	noHeaders bool
}

func newArchiveListCommand(f *Factory) *cobra.Command {
	o := &archiveListOptions{archiveOptions: newArchiveOptions(f)}
	cmd := &cobra.Command{
		Use:   "list [CLUSTER...]",
		Short: "List the data that tasks have kept, oldest first",
		Long: `List the data of members that tasks have kept, oldest first in each cluster.

REVISION is that of the member when its data was kept, and AGE the time since. STATE is Kept, InUse (a claim uses the volume), Deleting, Failed, or
Unknown, for example if the node no longer exists on whose disk the data is: 'archive show' says why. This requires the right to list
PersistentVolumes. Without it only the volumes are listed that a task of the last week has kept.

With -o wide, KEPT BECAUSE says why 'archive prune' keeps an archive. It is <none> if that command deletes the archive once it is old enough.

Exit codes: 0 also if there are none; 2 an error.`,
		Example: `  kubectl etcdmember archive list main

  # All namespaces, also with the PVCs, the tasks, and why prune keeps each archive
  kubectl etcdmember archive list -A -o wide`,
		ValidArgsFunction: validClusterArgs(f),
		RunE: func(cmd *cobra.Command, args []string) error {
			document, err := o.output.printer(o.noHeaders)
			if err != nil {
				return err
			}
			if err := o.complete(args); err != nil {
				return err
			}
			return o.run(cmd.Context(), document)
		},
	}
	o.flags = cmd.Flags()
	o.output.add(cmd)
	o.output.jsonYAML.AddFlags(cmd)
	o.flags.BoolVar(&o.noHeaders, "no-headers", false, "don't print headers")
	o.flags.BoolVarP(&o.AllNamespaces, "all-namespaces", "A", false, "list the archives in all namespaces, and ignore --namespace")
	return cmd
}

// explainedArchives returns the archives together with the reasons why pruning keeps them.
func (o *archiveListOptions) explainedArchives(ctx context.Context) ([]model.Archive, error) {
	o.allPods = true
	clusters, judgement, err := o.observe(ctx)
	if err != nil {
		return nil, err
	}
	all, err := o.archivesOf(ctx, clusters)
	if err != nil {
		return nil, err
	}
	client, err := o.Dynamic()
	if err != nil {
		return nil, err
	}
	reports := map[model.Key]*health.Report{}
	for _, c := range clusters {
		reports[c.Key] = new(health.Judge(c, judgement))
	}
	o.explainKept(ctx, client, all, reports, o.serverNow())
	return all, ctx.Err()
}

func (o *archiveListOptions) run(ctx context.Context, document printers.ResourcePrinter) error {
	read := o.archives
	if o.output.is("wide") {
		read = o.explainedArchives
	}
	all, err := read(ctx)
	if err != nil {
		return err
	}
	switch {
	case document != nil:
		object, err := printer.Object(printer.NewArchiveList(all))
		if err != nil {
			return err
		}
		return printDocument(document, object, o.Out)
	case o.output.is("name"):
		for _, a := range all {
			fmt.Fprintln(o.Out, printer.Sanitize(a.Name))
		}
		return nil
	case len(all) == 0:
		fmt.Fprintln(o.ErrOut, o.nothing())
		return nil
	}
	return printer.WriteArchives(o.Out, all, o.serverNow(), o.output.is("wide"), printer.StatusOptions{NoHeaders: o.noHeaders, Namespaces: o.namespace == ""})
}

func newArchiveShowCommand(f *Factory) *cobra.Command {
	o := newArchiveOptions(f)
	cmd := &cobra.Command{
		Use:     "show NAME",
		Short:   "Show all that is known of an archive",
		Long:    "Show whose data an archive has, from when it is, and whether a task needs it.",
		Example: "  kubectl etcdmember archive show pvc-0a1b2c3d",
		Args:    exactlyOneArchive,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := o.complete(nil); err != nil {
				return err
			}
			a, err := o.find(cmd.Context(), args[0])
			if err != nil {
				return err
			}
			return printer.WriteArchive(o.Out, a, o.serverNow())
		},
	}
	o.flags = cmd.Flags()
	return cmd
}
