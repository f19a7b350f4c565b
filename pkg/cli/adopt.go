package cli

import (
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/adopt"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

type adoptOptions struct {
	adopt.Adopter
	factory *Factory
	results *results
	yes     bool

	clusters []model.Key
}

func newAdoptCommand(f *Factory) *cobra.Command {
	o := &adoptOptions{factory: f, results: f.newResults()}
	cmd := &cobra.Command{
		Use:   "adopt CLUSTER...",
		Short: "Create the EtcdMembers of a cluster",
		Long: `Creates one EtcdMember for each replica of an Etcd or a StatefulSet, and the heartbeat Lease that the member's agent
renews. Existing ones are corrected if necessary, so it can be repeated at any time. EtcdMembers own nothing, and creating
them does not affect etcd.

CLUSTER is a name, etcd/NAME or sts/NAME. A name alone means the Etcd of that name if there is one, and else the
StatefulSet. For a StatefulSet that an Etcd owns, that Etcd is adopted.

All clusters are checked before anything is written. Exit code 3 means refused: an EtcdMember or Lease of that name
belongs to something else, or the StatefulSet does not look like etcd (see --force).

With --bootstrap, the members of a new StatefulSet get permits to start a new cluster, once. Without a permit, a member
that has no data waits until it can join a cluster. ConfigMap etcdmember-statefulset-NAME records the bootstrap and
outlives the StatefulSet. If it exists, or any member has ever published a cluster, --bootstrap is refused with exit code
3: a cluster is bootstrapped only once. If it is interrupted, repeat it.

With --prune, EtcdMembers of the cluster that have no replica any more are deleted with their Leases, except for those
that an unfinished task needs. A scaled-in member stays in etcd's membership and counts for the quorum: remove it there
first, with etcdctl member remove.`,
		Example: `  # The members of the Etcd, or else the StatefulSet, main
  kubectl etcdmember adopt main

  # Print what would be created, for a repository
  kubectl etcdmember adopt sts/main --dry-run=client -o yaml > members.yaml

  # All Etcds in a namespace
  kubectl etcdmember adopt -n shoot $(kubectl get etcds.druid.gardener.cloud -n shoot -o name)

  # Bootstrap the cluster of a new StatefulSet
  kubectl etcdmember adopt sts/main --bootstrap

  # After scaling in
  kubectl etcdmember adopt main --prune`,
		ValidArgsFunction: validClusterArgs(f),
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := o.complete(args); err != nil {
				return err
			}
			// Print what was done even if the rest fails.
			return errors.Join(o.Adopt(cmd.Context(), o.clusters...), o.results.flush())
		},
	}
	addDryRunFlag(cmd, &o.DryRun)
	o.results.addFlags(cmd)
	cmd.Flags().StringVar(&o.FieldManager, "field-manager", v1alpha1.FieldManagerCLI, "name of the manager used to track field ownership")
	cmd.Flags().BoolVar(&o.ForceConflicts, "force-conflicts", false, "take over fields that other managers have set to other values")
	cmd.Flags().BoolVar(&o.Force, "force", false, "adopt a StatefulSet although it does not look like etcd")
	cmd.Flags().BoolVar(&o.Bootstrap, "bootstrap", false, "permit the members of a new StatefulSet to start a new cluster, once")
	cmd.Flags().BoolVar(&o.Prune, "prune", false, "delete EtcdMembers of the cluster that have no replica any more")
	cmd.Flags().BoolVarP(&o.yes, "yes", "y", false, "do not ask before --prune deletes all EtcdMembers of a hibernated cluster")
	return cmd
}

func (o *adoptOptions) complete(args []string) (err error) {
	if len(args) == 0 {
		return fmt.Errorf("no cluster is named; see '%s'", advice.Plugin("adopt --help"))
	}
	if o.FieldManager == "" {
		return errors.New("--field-manager is empty; leave it out or name a manager")
	}
	if o.Bootstrap && o.Prune {
		return errors.New("--bootstrap is for a new cluster, and --prune for the rest of an old one: run one after the other")
	}
	for _, arg := range args {
		kind, name, err := parseClusterArg(arg)
		if err != nil {
			return err
		}
		o.clusters = append(o.clusters, model.Key{Kind: kind, Name: name})
	}
	if err := o.results.validate(); err != nil {
		return err
	}
	o.results.suffix = o.DryRun.Suffix()
	if o.Namespace, err = o.factory.Namespace(); err != nil {
		return err
	}
	for i := range o.clusters {
		o.clusters[i].Namespace = o.Namespace
	}
	o.Now, o.Report = o.factory.Now, o.results
	o.ConfirmPruneAll = func(ctx context.Context, cluster string) error {
		return confirm(ctx, o.factory, o.yes, "delete all EtcdMembers of "+cluster, cluster)
	}
	o.Client, err = o.factory.Dynamic()
	return err
}
