package archivecmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"sync"
	"time"

	prometheus "github.com/prometheus/common/model"
	"github.com/spf13/cobra"
	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/reading"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/source"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/archives"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// parallelDeletes is how many archives are deleted at once.
const parallelDeletes = 16

// archivePruneOptions are the options of prune and of delete, which select archives by age in the same way.
type archivePruneOptions struct {
	archiveOptions
	accepts acceptance

	olderThan string
	dryRun    kubeapi.DryRun
	yes       bool
	contexts  invocation.ContextsFlag

	age    time.Duration
	client dynamic.Interface
}

// acceptance says on which grounds an archive may be deleted. Each value includes the earlier ones. See safety.Heir.
type acceptance int

const (
	acceptsSuccessors acceptance = iota // prune
	acceptsDescent                      // delete
	acceptsLoss                         // delete --allow-data-loss
)

func newArchivePruneCommand(f *invocation.Factory) *cobra.Command {
	o := &archivePruneOptions{archiveOptions: newArchiveOptions(f)}
	cmd := &cobra.Command{
		Use:   "prune [CLUSTER...] --older-than AGE",
		Short: "Delete the old archives of healthy clusters, together with their storage",
		Long: `Delete the archives that are older than --older-than, together with their storage. This cannot be undone. The command lists the
archives and asks you to type how many there are. Without a terminal, --yes is required.

An archive is deleted in only two cases. Either a task has recorded which volume took over the data and the cluster still has that
data, or a restore has found the volume empty. Data that a restore has left out is therefore kept.

The command also keeps the archives of a cluster that is not Healthy, is hibernated, or has an unfinished task. The archives of a
cluster that no longer exists are deleted only if the namespace is also gone and you add --deleted-namespaces. 'archive list -o
wide' shows why each archive is kept. 'archive delete' can also delete archives from before a restore, and any archive that you name.

With --contexts, the command prunes one context at a time, and asks for confirmation in each context. An error in one context does
not stop the others.

Exit codes:
  0  The command succeeded, even if some archives were kept.
  2  An error occurred, or an archive could not be deleted.
  3  You did not confirm.`,
		Example: `  # Show how much storage would be freed
  kubectl etcdmember archive prune -A --older-than 7d --dry-run=client

  kubectl etcdmember archive prune -A -l role=main --older-than 7d`,
		ValidArgsFunction: reading.ValidClusterArgs(f),
		RunE: func(cmd *cobra.Command, args []string) error {
			return o.inContexts(cmd.Context(), args)
		},
	}
	o.addSharedFlags(cmd, "Required.")
	o.Flags.BoolVarP(&o.AllNamespaces, "all-namespaces", "A", false, "Prune in all namespaces, and ignore --namespace.")
	o.Flags.StringVarP(&o.Selector, "selector", "l", "", "Prune only clusters whose Etcd or StatefulSet has these labels.")
	o.Flags.BoolVar(&o.Live.Live, "live", false, "Query the members to check the health of their clusters, instead of using the published status.")
	o.Live.AddConnectionFlags(o.Flags, " Requires --live.", " Implies --live.")
	o.contexts.Add(o.Flags)
	return cmd
}

// addSharedFlags adds the flags that prune and delete have in common. ageUsage ends the help of --older-than.
func (o *archivePruneOptions) addSharedFlags(cmd *cobra.Command, ageUsage string) {
	o.Flags = cmd.Flags()
	o.Flags.StringVar(&o.olderThan, "older-than", "", "Minimum age of the archives to delete, for example 7d or 36h. "+ageUsage)
	o.Flags.BoolVar(&o.deletedNamespaces, "deleted-namespaces", false, "Also delete the archives of deleted namespaces. "+
		"These archives may be the last copies of their data.")
	o.Flags.BoolVarP(&o.yes, "yes", "y", false, "Do not ask for confirmation.")
	sharedflags.AddDryRunFlag(cmd, &o.dryRun)
	o.Flags.Lookup("dry-run").Usage = "`MODE` must be none, client or server. With client or server, only list the archives that would be deleted."
}

// inContexts prunes in each context of --contexts, or in the current one.
func (o *archivePruneOptions) inContexts(ctx context.Context, args []string) error {
	if err := o.validate(); err != nil {
		return err
	}
	names, err := o.contexts.Names(o.Factory)
	if err != nil {
		return err
	}
	if names[0] == "" {
		return o.prune(ctx, args)
	}
	var errs []error
	factories := o.ForContexts(names)
	for _, name := range names {
		one := *o
		one.Factory = factories[name]
		fmt.Fprintln(o.Out, screen.Sanitize("context "+name+":"))
		if err := one.prune(ctx, args); ctx.Err() != nil {
			return ctx.Err()
		} else if err != nil {
			errs = append(errs, fmt.Errorf("context %s: %w", name, one.WithRoute(err)))
		}
	}
	return errors.Join(errs...)
}

func (o *archivePruneOptions) validate() error {
	age, err := prometheus.ParseDuration(o.olderThan)
	switch {
	case o.olderThan == "":
		return errors.New("--older-than is required: use an age like 7d or 36h, or 0 for all archives")
	case err != nil:
		return fmt.Errorf("invalid --older-than %q: use an age like 7d or 36h", o.olderThan)
	case o.Flags.Changed("selector") && o.Selector == "": // An unset variable in a script must not select all clusters.
		return errors.New("--selector is empty")
	}
	o.age = time.Duration(age)
	return nil
}

func (o *archivePruneOptions) prune(ctx context.Context, args []string) (err error) {
	o.AllPods, o.ManyClusters = true, true
	if err := o.Reader.Complete(args); err != nil {
		return err
	}
	if o.client, err = o.Dynamic(); err != nil {
		return err
	}
	return o.run(ctx)
}

// ownerFunc returns the state of an archive's cluster.
type ownerFunc = func(model.Archive) archives.Owner

// read returns the archives of the selected clusters.
func (o *archivePruneOptions) read(ctx context.Context) ([]model.Archive, ownerFunc, error) {
	selector := o.ParsedSelector
	o.ParsedSelector = labels.Everything() // observe would apply the selector to members instead of clusters.
	clusters, judgement, err := o.Observe(ctx)
	if o.ParsedSelector = selector; errors.As(err, new(*source.MissingCRDError)) {
		err = nil
	}
	if err != nil {
		return nil, nil, err
	}
	all, err := o.archivesOf(ctx, clusters)
	if err != nil {
		return nil, nil, err
	}
	reports := map[model.Key]*health.Report{}
	for _, c := range clusters {
		if r := health.Judge(c, judgement); selector.Matches(labels.Set(r.Labels)) {
			reports[c.Key] = &r
		}
	}
	if len(reports)+len(all) == 0 && o.accepts >= acceptsDescent { // The argument may be the name of an archive.
		return nil, nil, fmt.Errorf("no cluster %s%s. To delete archives by name, omit --older-than", o.Clusters[0].Name, o.ScopeSuffix())
	}
	if len(reports) == 0 && (len(all) == 0 || !selector.Empty()) {
		o.Warn("no cluster is selected%s; see '%s'", o.ScopeSuffix(), advice.Plugin("archive list -A"))
	}
	if !selector.Empty() { // This saves a request for the namespace of each cluster that is not selected.
		all = slices.DeleteFunc(all, func(a model.Archive) bool { return reports[a.Cluster] == nil })
	}
	return all, o.findOwners(ctx, o.client, reports), nil
}

// split returns the archives to delete, and the archives to keep with their reasons.
func (o *archivePruneOptions) split(all []model.Archive, ownerOf ownerFunc, accepts acceptance) (due, kept []model.Archive) {
	all = slices.Clone(all)
	archives.ExplainKept(all, func(a model.Archive) archives.Owner {
		owner := ownerOf(a)
		owner.Heir.AcceptsDescent, owner.Heir.AcceptsLoss = accepts >= acceptsDescent, accepts == acceptsLoss
		return owner
	}, o.ServerNow().Add(-o.age))
	for _, a := range all {
		switch {
		case a.State == model.ArchiveDeleting:
		case a.KeptBecause != "":
			kept = append(kept, a)
		default:
			due = append(due, a)
		}
	}
	return due, kept
}

// findOwners returns a function that reads each namespace once.
func (o *archiveOptions) findOwners(ctx context.Context, client dynamic.Interface, reports map[model.Key]*health.Report) ownerFunc {
	namespaces := map[string]archives.Owner{}
	return func(a model.Archive) archives.Owner {
		owner, asked := namespaces[a.Cluster.Namespace]
		if !asked && a.Cluster.Namespace != "" {
			owner = o.readNamespace(ctx, client, a.Cluster.Namespace)
			namespaces[a.Cluster.Namespace] = owner
		}
		if r := reports[a.Cluster]; r != nil {
			owner.Found(r)
		}
		return owner
	}
}

// readNamespace returns the facts about a namespace that pruning needs. The result is empty if the user may not read the namespace.
func (o *archiveOptions) readNamespace(ctx context.Context, client dynamic.Interface, name string) archives.Owner {
	found, err := client.Resource(corev1.SchemeGroupVersion.WithResource("namespaces")).Get(ctx, name, metav1.GetOptions{})
	if err != nil {
		return archives.Owner{NamespaceGone: o.deletedNamespaces && apierrors.IsNotFound(err)}
	}
	return archives.Owner{NamespaceCreated: found.GetCreationTimestamp().Time}
}

func (o *archivePruneOptions) run(ctx context.Context) error {
	all, ownerOf, err := o.read(ctx)
	if err != nil {
		return err
	}
	due, kept := o.split(all, ownerOf, o.accepts)
	if ctx.Err() != nil {
		return ctx.Err()
	}
	lossless, _ := o.split(all, ownerOf, min(o.accepts, acceptsDescent))
	givenUp := without(due, lossless)
	list := o.ErrOut
	if o.dryRun != kubeapi.DryRunNone {
		list = o.Out
	}
	if err := o.printDue(list, without(due, givenUp), givenUp); err != nil {
		return err
	}
	o.printKept(list, kept)
	if o.dryRun == kubeapi.DryRunNone { // The advice must not rely on the records of archives that this run deletes.
		all = kept
	}
	o.adviseForKept(all, due, ownerOf)
	if o.volumesUnlisted && len(due) == 0 {
		return errors.New("nothing was pruned, because PersistentVolumes cannot be listed. Have an administrator run the command")
	}
	o.warnOfNFS(due...)
	if len(due) > 0 {
		risk := "note: Only etcd's data is known to be kept elsewhere."
		if len(givenUp) > 0 {
			risk = "warning: The writes that a restore has given up are lost permanently."
		} else if o.deletedNamespaces {
			risk = "warning: The archives of a deleted namespace may be the last copies of etcd's data."
		}
		o.PrintMessage(o.ErrOut, risk+" Other files on these volumes, such as snapshots, are deleted with them.")
	}
	if len(due) == 0 || o.dryRun != kubeapi.DryRunNone {
		_, err := fmt.Fprintln(o.Out, "freed "+describeArchives(due)+o.dryRun.Suffix())
		return err
	}
	if err := invocation.Confirm(ctx, o.Factory, o.yes, "delete "+describeArchives(due)+" permanently", strconv.Itoa(len(due))); err != nil {
		return err
	}
	if !o.yes { // A cluster may have failed during the prompt.
		if all, ownerOf, err = o.read(ctx); err != nil {
			return err
		}
		still, _ := o.split(all, ownerOf, o.accepts)
		due = without(still, without(still, due))
	}
	return o.delete(ctx, due)
}

// delete deletes the archives and reports how much storage was freed. An error for one archive does not stop the others.
func (o *archivePruneOptions) delete(ctx context.Context, due []model.Archive) error {
	var mu sync.Mutex
	var deleted []model.Archive
	var g errgroup.Group
	g.SetLimit(parallelDeletes)
	for _, a := range due {
		g.Go(func() error {
			err := archives.Delete(ctx, o.client, a)
			mu.Lock()
			defer mu.Unlock()
			if err == nil {
				deleted = append(deleted, a)
				fmt.Fprintln(o.Out, screen.Sanitize("archive "+a.Name+" deleted"))
			} else if ctx.Err() == nil {
				o.Warn("%v", err)
			}
			return err
		})
	}
	failed := g.Wait() != nil
	fmt.Fprintln(o.Out, "freed "+describeArchives(deleted))
	if failed {
		return cmp.Or(ctx.Err(), fmt.Errorf("%s could not be deleted; see the warnings", plural.Of(len(due)-len(deleted), "archive")))
	}
	return nil
}

// without returns the archives of all that are not among the others.
func without(all, others []model.Archive) []model.Archive {
	isOther := map[string]bool{}
	for _, a := range others {
		isOther[a.Name+"/"+a.UID] = true
	}
	return slices.DeleteFunc(slices.Clone(all), func(a model.Archive) bool { return isOther[a.Name+"/"+a.UID] })
}
