package installcmd

import (
	"context"
	"errors"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/printing"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/reading"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/adopt"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

type adoptOptions struct {
	adopt.Adopter
	factory *invocation.Factory
	results *printing.Results
	yes     bool

	clusters []model.Key
}

func NewAdoptCommand(f *invocation.Factory) *cobra.Command {
	o := &adoptOptions{factory: f, results: printing.NewCommandResults(f)}
	cmd := &cobra.Command{
		Use:   "adopt CLUSTER...",
		Short: "Create the EtcdMembers of a cluster",
		Long: `Create the EtcdMembers of a cluster. You need 'adopt' before you use 'act' or the agent, and for operators who
may not create EtcdMembers. Otherwise, the first task adopts the cluster automatically.

The command creates one EtcdMember for each replica of an Etcd or a StatefulSet, together with the heartbeat Lease that the member's agent
renews. Existing objects are corrected if necessary, so you can repeat the command at any time. EtcdMembers do not own any object,
and creating them does not affect etcd.

CLUSTER is NAME, etcd/NAME or sts/NAME. A name without a kind means the Etcd with that name, or the StatefulSet if there is no
such Etcd. If you name a StatefulSet that an Etcd owns, the Etcd is adopted.

All clusters are checked before anything is written. The command refuses with exit code 3 if an EtcdMember or a Lease with the
same name belongs to something else, or if the StatefulSet does not appear to run etcd (see --force).

With --bootstrap, the members of a new StatefulSet receive permits to start a new cluster. Without a permit, a member that has no
data waits until there is a cluster to join. A cluster is bootstrapped only once. The ConfigMap etcdmember-statefulset-NAME
records the bootstrap and outlives the StatefulSet. If that ConfigMap exists, or if any member has ever reported being part of a
cluster, --bootstrap is refused with exit code 3. If the command is interrupted, run the command again.

With --prune, EtcdMembers that no longer have a replica are deleted together with their Leases, unless an unfinished task needs
them. In a hibernated cluster, that means all EtcdMembers. If a StatefulSet's members have ever published a status, the command
first creates the bootstrap record, so that the cluster cannot start empty. A member that was scaled in stays in etcd's member list and still counts toward the size of the quorum. Remove such a member
first with 'remove-member'.`,
		Example: `  # Adopt the Etcd named main, or the StatefulSet if there is no such Etcd
  kubectl etcdmember adopt main

  # Write the manifests to a file, for example for a Git repository
  kubectl etcdmember adopt sts/main --dry-run=client -o yaml > members.yaml

  # Adopt all Etcds in a namespace
  kubectl etcdmember adopt -n shoot $(kubectl get etcds.druid.gardener.cloud -n shoot -o name)

  # Bootstrap the cluster of a new StatefulSet
  kubectl etcdmember adopt sts/main --bootstrap

  # Delete the EtcdMembers that are left over after scaling in
  kubectl etcdmember adopt main --prune`,
		ValidArgsFunction: reading.ValidClusterArgs(f),
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := o.complete(args); err != nil {
				return err
			}
			// Print what was done even if the rest fails.
			return errors.Join(o.Adopt(cmd.Context(), o.clusters...), o.results.Flush())
		},
	}
	sharedflags.AddDryRunFlag(cmd, &o.DryRun)
	o.results.AddFlags(cmd)
	cmd.Flags().StringVar(&o.FieldManager, "field-manager", v1alpha1.FieldManagerCLI, "Name of the manager used to track field ownership.")
	cmd.Flags().BoolVar(&o.ForceConflicts, "force-conflicts", false, "Take over fields that other field managers have set to different values.")
	cmd.Flags().BoolVar(&o.Force, "force", false, "Adopt a StatefulSet even if the StatefulSet does not appear to run etcd.")
	cmd.Flags().BoolVar(&o.Bootstrap, "bootstrap", false, "Allow the members of a new StatefulSet to start a new cluster. This works only once.")
	cmd.Flags().BoolVar(&o.Prune, "prune", false, "Delete the cluster's EtcdMembers that no longer have a replica.")
	cmd.Flags().BoolVarP(&o.yes, "yes", "y", false, "Do not ask for confirmation before --prune deletes all EtcdMembers of a hibernated cluster.")
	return cmd
}

func (o *adoptOptions) complete(args []string) (err error) {
	if len(args) == 0 {
		return sharedflags.ErrNoCluster
	}
	if o.FieldManager == "" {
		return errors.New("--field-manager is empty; leave it out or name a manager")
	}
	if o.Bootstrap && o.Prune {
		return errors.New("--bootstrap cannot be used with --prune. --bootstrap starts a new cluster, and --prune cleans up after an old one. Run two separate commands")
	}
	for _, arg := range args {
		kind, name, err := sharedflags.ParseClusterArg(arg)
		if err != nil {
			return err
		}
		o.clusters = append(o.clusters, model.Key{Kind: kind, Name: name})
	}
	if err := o.results.Validate(); err != nil {
		return err
	}
	o.results.Suffix = o.DryRun.Suffix()
	if o.Namespace, err = o.factory.Namespace(); err != nil {
		return err
	}
	for i := range o.clusters {
		o.clusters[i].Namespace = o.Namespace
	}
	o.Now, o.Report = o.factory.Now, o.results
	o.ConfirmPruneAll = func(ctx context.Context, cluster string) error {
		return invocation.Confirm(ctx, o.factory, o.yes, "delete all EtcdMembers of "+cluster, cluster)
	}
	o.Client, err = o.factory.Dynamic()
	return err
}
