package installcmd

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/printing"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/install"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

type crdInstallOptions struct {
	install.CRDInstaller
	factory *invocation.Factory
	results *printing.Results
	wait    bool
}

func newCRDInstallCommand(f *invocation.Factory) *cobra.Command {
	o := &crdInstallOptions{factory: f, results: printing.NewCommandResults(f)}
	cmd := &cobra.Command{
		Use:   "install [NAME...]",
		Short: "Install or upgrade the CustomResourceDefinitions",
		Long: `Install or upgrade the built-in CustomResourceDefinitions (CRDs) with server-side apply, and wait until the API server serves
them. All checks run before the first write.

If an installed CRD belongs to another project, or has a newer schema than the plugin, the command changes nothing and exits with
code 3.`,
		Example: `  # Install all CRDs
  kubectl etcdmember crd install

  # Validate the CRDs on the API server without saving them
  kubectl etcdmember crd install --dry-run=server

  # Install only one CRD
  kubectl etcdmember crd install etcdmembers`,
		ValidArgsFunction: completeCRDs,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := o.complete(args); err != nil {
				return err
			}
			return o.run(cmd.Context())
		},
	}
	sharedflags.AddDryRunFlag(cmd, &o.DryRun)
	o.results.AddFlags(cmd)
	cmd.Flags().StringVar(&o.FieldManager, "field-manager", v1alpha1.FieldManagerCLI, "Name of the manager used to track field ownership.")
	cmd.Flags().BoolVar(&o.ForceConflicts, "force-conflicts",
		false, "Overwrite fields that other field managers have changed in this plugin's CustomResourceDefinitions.")
	cmd.Flags().BoolVar(&o.AllowDowngrade, "allow-downgrade",
		false, "Install an older schema over a newer one. The next write to each object drops the fields that the older schema does not have.")
	addCRDWaitFlags(cmd, &o.wait, &o.Timeout, 30*time.Second, "the API server serves the CRDs")
	return cmd
}

func (o *crdInstallOptions) complete(names []string) (err error) {
	if o.Timeout < 0 {
		return fmt.Errorf("--timeout must not be negative: %s", o.Timeout)
	}
	if o.FieldManager == "" {
		return errors.New("--field-manager is empty")
	}
	if err := o.results.Validate(); err != nil {
		return err
	}
	if o.CRDs, err = install.BuiltinCRDs(names); err != nil {
		return err
	}
	o.results.Suffix = o.DryRun.Suffix()
	o.Report = o.results
	o.Client, err = o.factory.Dynamic()
	return err
}

func (o *crdInstallOptions) run(ctx context.Context) error {
	// Completed changes are printed even if a later one fails.
	if err := errors.Join(o.Apply(ctx), o.results.Flush()); err != nil || o.DryRun != kubeapi.DryRunNone || !o.wait {
		return err
	}
	return o.Wait(ctx)
}
