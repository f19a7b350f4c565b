package installcmd

import (
	"fmt"
	"maps"
	"slices"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/resource"
	apivalidation "k8s.io/apimachinery/pkg/api/validation"
	metavalidation "k8s.io/apimachinery/pkg/apis/meta/v1/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/install/manifests"
)

// addPodFlags adds the flags that customize the controller's pod.
func (o *installOptions) addPodFlags(cmd *cobra.Command) {
	fs, p := cmd.Flags(), &o.Pod
	o.changed = fs.Changed
	fs.StringVar(&o.profile, "profile", "", "Preset for a kind of cluster. "+
		"For a seed, use "+manifests.ProfileGardener+", which sets the namespace "+manifests.GardenerNamespace+
		", the labels for the seed's network policies, the priority class "+manifests.GardenerPriorityClass+", and --read-secrets.")
	fs.BoolVar(&o.ReadSecrets, "read-secrets", false, "Allow the controller to read Secrets in all namespaces in which it works, "+
		"so that you do not have to grant access to each Secret with etcd's certificates.")
	fs.StringToStringVar(&p.Labels, "pod-labels", nil, "Additional labels for the controller's pod, as comma-separated KEY=VALUE pairs.")
	fs.StringToStringVar(&p.Annotations, "pod-annotations", nil, "Annotations for the controller's pod, as comma-separated KEY=VALUE pairs.")
	fs.StringToStringVar(&p.Requests, "requests", nil, "Resource requests of the controller, such as cpu=200m,memory=256Mi.")
	fs.StringToStringVar(&p.Limits, "limits", nil, "Resource limits of the controller, such as memory=1Gi.")
	fs.StringSliceVar(&p.PullSecrets, "image-pull-secrets", nil, "Pull secrets for the controller's image. The Secrets must be in the controller's namespace.")
	fs.StringVar(&p.PriorityClass, "priority-class", "", "PriorityClass of the controller's pod.")
	fs.StringArrayVar(&p.Args, "controller-args", nil, "Additional flag for the controller, such as --max-disrupted-clusters=50. Can be repeated.")
	sharedflags.MustComplete(cmd, "profile", cobra.FixedCompletions([]string{manifests.ProfileGardener}, cobra.ShellCompDirectiveNoFileComp))
}

// completePod validates the flags of addPodFlags and applies the profile's defaults. The flags are validated here because no API server
// sees the manifests of a client-side dry run.
func (o *installOptions) completePod() error {
	p := &o.Pod
	if err := slices.Concat(metavalidation.ValidateLabels(p.Labels, field.NewPath("--pod-labels")),
		apivalidation.ValidateAnnotations(p.Annotations, field.NewPath("--pod-annotations"))).ToAggregate(); err != nil {
		return err
	}
	for flag, amounts := range map[string]map[string]string{"--requests": p.Requests, "--limits": p.Limits} {
		for name, amount := range amounts {
			if _, err := resource.ParseQuantity(amount); err != nil {
				return fmt.Errorf("%s: %s=%s is not a quantity such as 200m or 256Mi", flag, name, amount)
			}
		}
	}
	switch {
	case o.profile == "":
		return nil
	case o.profile != manifests.ProfileGardener:
		return fmt.Errorf("unknown --profile %q; use %s", o.profile, manifests.ProfileGardener)
	case o.Namespace != "" && o.Namespace != manifests.GardenerNamespace:
		return fmt.Errorf("--profile %s can't be combined with --namespace=%s: the members of shoots admit only pods in namespace %s",
			o.profile, o.Namespace, manifests.GardenerNamespace)
	}
	labels := manifests.GardenerLabels()
	maps.Copy(labels, p.Labels)
	o.Namespace, p.Labels, o.ReadSecrets = manifests.GardenerNamespace, labels, o.ReadSecrets || !o.changed("read-secrets")
	if !o.changed("priority-class") {
		p.PriorityClass = manifests.GardenerPriorityClass
	}
	return nil
}
