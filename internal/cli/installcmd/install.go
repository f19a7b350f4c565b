// Package installcmd implements install, uninstall, crd and adopt.
package installcmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	utilvalidation "k8s.io/apimachinery/pkg/util/validation"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/printing"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/install"
	"github.com/etcdmember/kubectl-etcdmember/internal/install/installscope"
	"github.com/etcdmember/kubectl-etcdmember/internal/install/manifests"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/internal/version"
)

type installOptions struct {
	install.Installer
	factory *invocation.Factory
	results *printing.Results
	diff    bool
	wait    bool
	without []string
	profile string
	// changed reports whether a flag was given.
	changed func(flag string) bool
}

func NewInstallCommand(f *invocation.Factory) *cobra.Command {
	o := &installOptions{factory: f, results: printing.NewCommandResults(f)}
	cmd := &cobra.Command{
		Use:   "install",
		Short: "Install or upgrade the controller, CRDs, roles and policies",
		Long: `Install or upgrade the components of this project in a Kubernetes cluster. The components are the CustomResourceDefinitions
(crds), the ClusterRoles (roles), the admission policies (policies), and the controller in the namespace
` + manifests.DefaultNamespace + `. You do not need to install anything to inspect clusters.

The command uses server-side apply. The API server validates all objects before the first object is written. Objects that only
earlier versions used are deleted. At the end, the command reports which clusters the controller cannot reach, and why.

With --namespaces, the controller can write only in those namespaces and in its own, and tasks are refused elsewhere. An upgrade
without the flag keeps that limit.

Exit codes:
  0    The installation succeeded.
  2    An error occurred.
  3    The command refused, for example because someone else has changed an object, or a task prevents a change of --namespaces.
  124  The controller did not become available within --timeout.
  130  The command was interrupted.

Exit codes with --diff:
  0  There are no differences.
  1  There are differences.
  2  An error occurred.`,
		Example: `  # Install all components, or upgrade them to the plugin's version
  kubectl etcdmember install

  # Let the controller work only in two namespaces
  kubectl etcdmember install --namespaces=etcd,storage

  # Show what would change
  kubectl etcdmember install --diff

  # Write the manifests to a file, for example for a GitOps tool
  kubectl etcdmember install --dry-run=client -o yaml > install.yaml

  # Use images from your own registry
  kubectl etcdmember install --image=registry.example/controller:v1 --agent-image=registry.example/agent:v1

  # Install on a Gardener seed
  kubectl etcdmember install --profile gardener

  # Install only the components that the agents need
  kubectl etcdmember install --without=controller`,
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if err := o.complete(); err != nil {
				return err
			}
			return o.run(cmd.Context())
		},
	}
	sharedflags.AddDryRunFlag(cmd, &o.DryRun)
	o.results.AddFlags(cmd)
	o.addPodFlags(cmd)
	fs := cmd.Flags()
	fs.BoolVar(&o.diff, "diff", false, "Only print what would change, as a unified diff.")
	fs.StringSliceVar(&o.without, "without", nil, "Comma-separated list of components to skip and leave unchanged. "+
		"The components are "+plural.Enumerate(partNames())+".")
	fs.StringSliceVar(&o.Namespaces, "namespaces", nil, "Comma-separated list of the namespaces in which the controller works. The list replaces the "+
		"previous list. Use '"+installscope.All+"' for all namespaces. Defaults to the list of the existing installation, and otherwise to all namespaces.")
	fs.StringVar(&o.Image, "image", "", "Image of the controller. Defaults to "+version.ImageRepository("controller")+" at the plugin's version.")
	fs.StringVar(&o.AgentImage, "agent-image", "",
		"Image of the agent, which runs in the short-lived pods of tasks and commands. Defaults to "+version.ImageRepository("agent")+" at the plugin's version.")
	fs.BoolVar(&o.wait, "wait", true, "Wait until the controller is available.")
	fs.DurationVar(&o.Timeout, "timeout", 3*time.Minute, "How long to wait. Zero means no limit.")
	fs.BoolVar(&o.ForceConflicts, "force-conflicts", false, "Overwrite fields that other field managers have changed in this project's objects.")
	fs.BoolVar(&o.AllowDowngrade, "allow-downgrade", false,
		"Install older CustomResourceDefinitions over newer ones. The next write to each object drops the fields that the older schema does not have.")
	sharedflags.MustComplete(cmd, "without", cobra.FixedCompletions(partNames(), cobra.ShellCompDirectiveNoFileComp))
	return cmd
}

// partNames returns the valid values of --without.
func partNames() []string {
	names := make([]string, 0, len(manifests.Parts()))
	for _, p := range manifests.Parts() {
		names = append(names, string(p))
	}
	return names
}

func (o *installOptions) complete() error {
	if o.Timeout < 0 {
		return fmt.Errorf("--timeout must not be negative: %s; use --wait=false not to wait", o.Timeout)
	}
	if o.diff && (o.DryRun != kubeapi.DryRunNone || *o.results.Flags.OutputFormat != "") {
		return errors.New("--diff can't be combined with --dry-run or -o")
	}
	if err := o.results.Validate(); err != nil {
		return err
	}
	for _, name := range o.without {
		if !slices.Contains(partNames(), name) {
			return fmt.Errorf("unknown part %q in --without; use %s", name, plural.Enumerate(partNames()))
		}
	}
	o.Parts = slices.DeleteFunc(manifests.Parts(), func(p manifests.Part) bool { return slices.Contains(o.without, string(p)) })
	if len(o.Parts) == 0 {
		return errors.New("--without leaves nothing to install")
	}
	if err := o.completeNamespaces(); err != nil {
		return err
	}
	var err error
	if o.Namespace, err = installNamespace(o.factory); err != nil {
		return err
	}
	if err := o.completePod(); err != nil {
		return err
	}
	o.Namespace = cmp.Or(o.Namespace, manifests.DefaultNamespace)
	if err := o.chooseImages(); err != nil {
		return err
	}
	o.results.Suffix = o.DryRun.Suffix()
	o.Report = o.results
	if o.DryRun != kubeapi.DryRunClient {
		o.Client, err = o.factory.Dynamic()
	}
	return err
}

// completeNamespaces validates and sorts --namespaces. An empty value is an error, so that an unset shell variable does not go unnoticed.
func (o *installOptions) completeNamespaces() error {
	slices.Sort(o.Namespaces)
	o.Namespaces = slices.Compact(o.Namespaces)
	switch hasAll := slices.Contains(o.Namespaces, installscope.All); {
	case o.changed("namespaces") && len(o.Namespaces) == 0:
		return fmt.Errorf("--namespaces is empty. List the namespaces, or use '%s' for all namespaces", installscope.All)
	case hasAll && len(o.Namespaces) > 1:
		return fmt.Errorf("--namespaces cannot combine '%s' with names. List the namespaces, or use only '%[1]s'", installscope.All)
	case hasAll:
		return nil
	}
	for _, name := range o.Namespaces {
		if len(utilvalidation.IsDNS1123Label(name)) > 0 {
			return fmt.Errorf("%q in --namespaces is not the name of a namespace. Separate complete names with commas, without spaces or patterns", name)
		}
	}
	return nil
}

// installNamespace returns the value of --namespace, or an empty string if the flag is not set. The context's namespace is ignored, because
// the user's working namespace is not a suitable place for the controller.
func installNamespace(f *invocation.Factory) (string, error) {
	if f.Config.Namespace == nil || *f.Config.Namespace == "" {
		return "", nil
	}
	if problems := utilvalidation.IsDNS1123Label(*f.Config.Namespace); len(problems) > 0 {
		return "", fmt.Errorf("--namespace=%q is not a valid name: %s", *f.Config.Namespace, strings.Join(problems, ", "))
	}
	return *f.Config.Namespace, nil
}

// chooseImages defaults the images to the plugin's version, and validates them.
func (o *installOptions) chooseImages() error {
	if !slices.Contains(o.Parts, manifests.Controller) {
		return nil
	}
	if o.Image == "" && !version.IsRelease(version.Version) {
		return fmt.Errorf("this plugin is a development build (%s), for which no image is published. "+
			"In your clone of the repository, run 'make deploy REGISTRY=registry.example/team' (kind, k3d and minikube need no REGISTRY). "+
			"Alternatively, set --image and --agent-image, or use --without=controller", version.Version)
	}
	onlyOne := (o.Image == "") != (o.AgentImage == "")
	if o.AgentImage = cmp.Or(o.AgentImage, version.AgentImage()); o.AgentImage == "" {
		o.results.Printf("warning: without --agent-image, volumes can be copied, replaced or restored only where etcd's own pods have the agent; " +
			"'make deploy' builds and sets both images")
	} else if onlyOne {
		o.results.Printf("warning: only one of --image and --agent-image is set, so the other flag defaults to the published image of %s", version.Version)
	}
	o.Image = cmp.Or(o.Image, version.ImageRepository("controller")+":"+version.Version)
	for flag, image := range map[string]string{"--image": o.Image, "--agent-image": o.AgentImage} {
		if strings.ContainsAny(image, " \t\r\n,") {
			return fmt.Errorf("%s=%q is not a valid image name", flag, image)
		}
	}
	return nil
}

func (o *installOptions) run(ctx context.Context) error {
	if o.DryRun == kubeapi.DryRunClient {
		return o.print()
	}
	if o.diff {
		return printDiff(ctx, o.factory.Out, o.Diff)
	}
	// Completed changes are printed even if a later one fails.
	if err := errors.Join(o.Apply(ctx), o.results.Flush()); err != nil {
		return err
	}
	if o.DryRun != kubeapi.DryRunNone {
		return nil
	}
	o.reportMissingVerbs(ctx)
	if !o.wait || !slices.Contains(o.Parts, manifests.Controller) {
		return nil
	}
	if err := o.WaitForController(ctx); err != nil {
		return err
	}
	where := "all namespaces"
	if namespaces := o.Limit(); len(namespaces) > 0 {
		where = "these namespaces"
		o.Report.Printf("The controller is limited to these namespaces: %s.", strings.Join(namespaces, ", "))
	}
	if o.ReadSecrets {
		o.Report.Printf("The controller may read Secrets in %s, so renaming a Secret does not interrupt access to etcd. "+
			"To revoke this permission, install again with --read-secrets=false.", where)
	}
	if !o.HasForeignMembers {
		o.reportUnreached(ctx)
	}
	return ctx.Err()
}

// print prints the objects without connecting to a cluster.
func (o *installOptions) print() error {
	objects, err := o.Objects()
	if err != nil {
		return err
	}
	if *o.results.Flags.OutputFormat == "yaml" {
		out, err := yamlStream(objects)
		if err != nil {
			return fmt.Errorf("can't print the objects: %w", err)
		}
		_, err = screen.Raw(o.factory.Out).Write(out)
		return err
	}
	for _, obj := range objects {
		if err := o.results.Changed(obj, "applied"); err != nil {
			return err
		}
	}
	return o.results.Flush()
}
