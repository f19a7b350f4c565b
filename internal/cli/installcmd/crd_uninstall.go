package installcmd

import (
	"context"
	"fmt"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/printing"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/install"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
)

type crdUninstallOptions struct {
	install.CRDUninstaller
	factory *invocation.Factory
	results *printing.Results
	yes     bool

	target invocation.Target
}

func newCRDUninstallCommand(f *invocation.Factory) *cobra.Command {
	o := &crdUninstallOptions{factory: f, results: printing.NewCommandResults(f)}
	cmd := &cobra.Command{
		Use:   "uninstall [NAME...]",
		Short: "Delete the CustomResourceDefinitions if they have no objects",
		Long: `Delete the plugin's CustomResourceDefinitions (CRDs), and wait until they are gone. All checks run before the first deletion, and
again after your confirmation.

Deleting a CRD also deletes all objects of that kind. If such objects still exist in any namespace, or if a CRD belongs to another
project, the command deletes nothing and exits with code 3.`,
		Example: `  # Delete the CRDs if no EtcdMember and no EtcdMemberTask exists
  kubectl etcdmember crd uninstall

  # Delete the CRDs without confirmation, for example in a script
  kubectl etcdmember crd uninstall --yes`,
		ValidArgsFunction: completeCRDs,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := o.complete(args); err != nil {
				return err
			}
			return o.Uninstall(cmd.Context())
		},
	}
	sharedflags.AddDryRunFlag(cmd, &o.DryRun)
	o.results.AddNameFlag(cmd)
	cmd.Flags().BoolVarP(&o.yes, "yes", "y", false, "Do not ask for confirmation.")
	addCRDWaitFlags(cmd, &o.Wait, &o.Timeout, 2*time.Minute, "the CRDs are gone, which can take more than 30 seconds")
	return cmd
}

func (o *crdUninstallOptions) complete(names []string) (err error) {
	if o.Timeout < 0 {
		return fmt.Errorf("--timeout must not be negative: %s", o.Timeout)
	}
	if err := o.results.ValidateName(); err != nil {
		return err
	}
	if o.CRDs, err = install.BuiltinCRDs(names); err != nil {
		return err
	}
	o.results.Suffix = o.DryRun.Suffix()
	if o.target, err = invocation.TargetOf(o.factory); err != nil {
		return err
	}
	o.Confirm = o.confirm
	o.Report = o.results
	o.Client, err = o.factory.Dynamic()
	return err
}

// confirm prints what will be deleted from which cluster, and asks for confirmation.
func (o *crdUninstallOptions) confirm(ctx context.Context, live []*unstructured.Unstructured) error {
	for _, c := range live {
		o.results.Printf("%s will be deleted from %s", kubeapi.ObjectName(c), o.target.Where)
	}
	return invocation.Confirm(ctx, o.factory, o.yes, "delete "+plural.Of(len(live), "CustomResourceDefinition"), o.target.Word)
}
