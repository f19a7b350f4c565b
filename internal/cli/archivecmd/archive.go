// Package archivecmd implements archive and its subcommands.
package archivecmd

import (
	"context"
	"fmt"
	"slices"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"k8s.io/cli-runtime/pkg/printers"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/printing"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/reading"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/taskcmd"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/source"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/archives"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func NewType() *taskcmd.Type {
	class := ""
	return &taskcmd.Type{
		Task:  task.Archive,
		Short: "Manage the old volumes that tasks have kept, or archive data",
		Long: `An archive is a kept volume or a VolumeSnapshot with one member's data. ` + sharedflags.KeptDataHelp + `

'archive CLUSTER' keeps the current data of members as archives. Archives are never deleted automatically. The subcommands list,
show, verify, delete and prune work on existing archives.

For stopped members, the volumes are labelled and their reclaim policy is set to Retain. For running members, the task takes CSI
VolumeSnapshots. If the Kubernetes cluster does not support VolumeSnapshots, the command refuses. In that case, save a snapshot
file with 'kubectl etcdmember snapshot CLUSTER --to FILE', or retain the volumes with 'kubectl etcdmember act archive CLUSTER'.

The old volumes that roll-volumes, replace and restore leave behind are also archives. If a cluster has the same name as a
subcommand, add the kind, as in sts/list.`,
		Example: `  # List the archives of all clusters
  kubectl etcdmember archive list -A

  # Delete the archives that are older than a week, if the cluster still has their data
  kubectl etcdmember archive prune main --older-than 7d

  # Take VolumeSnapshots of all members
  kubectl etcdmember archive main`,
		PlanSample: "kubectl etcdmember plan archive main",
		StaticPods: "save a snapshot file with " + advice.Plugin("snapshot --endpoints URL --to FILE").Quoted(),
		Add: func(cmd *cobra.Command, _ *invocation.Factory) {
			cmd.Flags().StringVar(&class, "volume-snapshot-class", "", "VolumeSnapshotClass of the snapshots. Defaults to the storage driver's default class.")
		},
		Config: func(*pflag.FlagSet) (v1alpha1.TaskConfig, error) {
			return v1alpha1.TaskConfig{Archive: &v1alpha1.Archive{Mode: v1alpha1.ArchiveVolumeSnapshot, VolumeSnapshotClassName: class}}, nil
		},
		Adjust: func(c *model.Cluster, t *v1alpha1.EtcdMemberTask) {
			runs := slices.ContainsFunc(c.Members, func(m model.Member) bool {
				return m.PodState.Known() && slices.ContainsFunc(t.Spec.Members, func(named v1alpha1.TaskMember) bool { return named.Name == m.Name })
			})
			if !runs && class == "" {
				t.Spec.Config.Archive = &v1alpha1.Archive{Mode: v1alpha1.ArchiveRetainVolume}
			}
		},
		Subcommands: func(f *invocation.Factory) []*cobra.Command {
			return []*cobra.Command{
				newArchiveListCommand(f), newArchiveShowCommand(f), newArchiveVerifyCommand(f), newArchiveDeleteCommand(f), newArchivePruneCommand(f),
			}
		},
	}
}

// archiveOptions are the options that all subcommands of archive share.
type archiveOptions struct {
	reading.Reader
	// deletedNamespaces is the user's confirmation that the archives of deleted namespaces are no longer needed.
	deletedNamespaces bool
	// volumesUnlisted is true if PersistentVolumes could not be listed.
	volumesUnlisted bool
}

func newArchiveOptions(f *invocation.Factory) archiveOptions {
	return archiveOptions{Reader: reading.NewReader(f)}
}

// archives returns the archives in the namespace. If clusters are named, only their archives are returned. Those clusters may no longer
// exist.
func (o *archiveOptions) archives(ctx context.Context) ([]model.Archive, error) {
	o.AllPods = true
	clusters, _, err := o.Observe(ctx)
	if err != nil {
		return nil, err
	}
	return o.archivesOf(ctx, clusters)
}

// archivesOf is like archives, but uses clusters that were already read.
func (o *archiveOptions) archivesOf(ctx context.Context, clusters []model.Cluster) ([]model.Archive, error) {
	all, problems, err := o.Server.Archives(ctx, o.InNamespace, clusters)
	if err != nil {
		return nil, err
	}
	for _, p := range problems {
		o.Warn("%s %v%s", p.Subject, p.Err, kubeapi.Hint(p.Err))
		o.volumesUnlisted = o.volumesUnlisted || p.Subject == source.SubjectVolumes
	}
	return slices.DeleteFunc(all, func(a model.Archive) bool {
		return len(o.Clusters) > 0 && !slices.ContainsFunc(o.Clusters, func(c sharedflags.ClusterArg) bool {
			return c.Matches(sharedflags.FoundCluster{Key: a.Cluster, HasStatefulSet: true})
		})
	}), nil
}

// find returns the archive with the given name.
func (o *archiveOptions) find(ctx context.Context, name string) (model.Archive, error) {
	all, err := o.archives(ctx)
	if err != nil {
		return model.Archive{}, err
	}
	return o.findAmong(all, name)
}

func (o *archiveOptions) findAmong(all []model.Archive, name string) (model.Archive, error) {
	var names []string
	for _, a := range all {
		if a.Name == name {
			return a, nil
		}
		names = append(names, a.Name)
	}
	return model.Archive{}, failure.Unknownf(failure.Archive, name, names, "no archive %s%s", name, o.ScopeSuffix())
}

var exactlyOneArchive = sharedflags.ExactlyOne(failure.Archive, "archive")

type archiveListOptions struct {
	archiveOptions
	output    printing.Flags
	noHeaders bool
}

func newArchiveListCommand(f *invocation.Factory) *cobra.Command {
	o := &archiveListOptions{archiveOptions: newArchiveOptions(f)}
	cmd := &cobra.Command{
		Use:   "list [CLUSTER...]",
		Short: "List archives, oldest first",
		Long: `List the archives that tasks have kept. Within each cluster, the oldest archive comes first.

REVISION is the member's revision when the data was archived, and AGE is the time since then. STATE is Kept, InUse (a PVC uses the
volume), Deleting, Failed or Unknown. The state is Unknown, for example, if the data is on the disk of a node that no longer
exists. 'archive show' gives the reason. If a restore has left out archives with your consent, the column GIVEN-UP marks them.

With -o wide, the column KEPT BECAUSE shows why 'archive prune' keeps an archive. <none> means that 'archive prune' deletes the
archive once the archive is old enough.

You need permission to list PersistentVolumes. Without that permission, the command lists only the volumes that tasks of the last
week have kept.

Exit codes:
  0  The command succeeded, even if there are no archives.
  2  An error occurred.`,
		Example: `  kubectl etcdmember archive list main

  # List the archives in all namespaces, with their PVCs, their tasks, and the reasons why prune keeps them
  kubectl etcdmember archive list -A -o wide`,
		ValidArgsFunction: reading.ValidClusterArgs(f),
		RunE: func(cmd *cobra.Command, args []string) error {
			document, err := o.output.Printer(o.noHeaders)
			if err != nil {
				return err
			}
			if err := o.Complete(args); err != nil {
				return err
			}
			return o.run(cmd.Context(), document)
		},
	}
	o.Flags = cmd.Flags()
	o.output.Add(cmd)
	o.output.JSONYAML.AddFlags(cmd)
	o.Flags.BoolVar(&o.noHeaders, "no-headers", false, "Do not print headers.")
	o.Flags.BoolVarP(&o.AllNamespaces, "all-namespaces", "A", false, "List the archives in all namespaces, and ignore --namespace.")
	return cmd
}

// explainedArchives returns the archives together with the reasons why pruning keeps them.
func (o *archiveListOptions) explainedArchives(ctx context.Context) ([]model.Archive, error) {
	o.AllPods = true
	clusters, judgement, err := o.Observe(ctx)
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
	archives.ExplainKept(all, o.findOwners(ctx, client, reports), o.ServerNow())
	return all, ctx.Err()
}

func (o *archiveListOptions) run(ctx context.Context, document printers.ResourcePrinter) error {
	read := o.archives
	if o.output.Is("wide") {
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
		return printing.PrintDocument(document, object, o.Out)
	case o.output.Is("name"):
		for _, a := range all {
			fmt.Fprintln(o.Out, screen.Sanitize(a.Name))
		}
		return nil
	case len(all) == 0:
		o.PrintEmpty(o.NoResourcesMessage())
		return nil
	}
	for _, a := range all {
		if safety.IsWorkVolume(a) {
			o.Warn("do not restore %s: %s", a.Name, safety.WorkVolumeWarning)
		}
	}
	return printer.WriteArchives(o.Out, all, o.ServerNow(), o.output.Is("wide"), printer.StatusOptions{NoHeaders: o.noHeaders, Namespaces: o.InNamespace == ""})
}

func newArchiveShowCommand(f *invocation.Factory) *cobra.Command {
	o := newArchiveOptions(f)
	cmd := &cobra.Command{
		Use:               "show NAME",
		Short:             "Show details of an archive",
		Long:              "Show which member's data an archive contains, when the data was archived, and whether a task needs the archive.",
		Example:           "  kubectl etcdmember archive show pvc-0a1b2c3d",
		Args:              exactlyOneArchive,
		ValidArgsFunction: reading.ValidArchiveArgs(f),
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := o.Complete(nil); err != nil {
				return err
			}
			a, err := o.find(cmd.Context(), args[0])
			if err != nil {
				return err
			}
			return printer.WriteArchive(o.Out, a, o.ServerNow())
		},
	}
	o.Flags = cmd.Flags()
	return cmd
}
