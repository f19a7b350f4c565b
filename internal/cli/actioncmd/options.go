package actioncmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/following"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/printing"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/reading"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/sharedflags"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/action/request"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/adopt"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/taskclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// actOptions are the options of all subcommands of act.
type actOptions struct {
	*invocation.Factory
	kind                          *actionType
	flags                         *pflag.FlagSet
	results                       *printing.Results
	selector                      string
	dryRun                        kubeapi.DryRun
	timeout                       time.Duration
	yes, overwrite, allowDowntime bool
	// view decides how a task is shown.
	view following.Follower

	selection request.Selection
	client    memberClient
	// hasRequested is true once the command has set an action.
	hasRequested bool
}

func newActOptions(f *invocation.Factory, kind *actionType) *actOptions {
	return &actOptions{Factory: f, kind: kind, results: printing.NewCommandResults(f)}
}

func (o *actOptions) addFlags(cmd *cobra.Command) {
	fs := cmd.Flags()
	o.flags = fs
	fs.StringVarP(&o.selector, "selector", "l", "", "Select only members whose EtcdMembers have these labels.")
	fs.BoolVarP(&o.yes, "yes", "y", false, "Do not ask for confirmation.")
	fs.DurationVar(&o.timeout, "timeout", 0, "How long to wait for the result. Zero means no limit.")
	fs.StringVar(&o.client.FieldManager, "field-manager", v1alpha1.FieldManagerCLI, "Name of the manager used to track field ownership.")
	sharedflags.AddDryRunFlag(cmd, &o.dryRun)
	o.results.AddFlags(cmd)
	cmd.ValidArgsFunction = func(cmd *cobra.Command, args []string, toComplete string) ([]cobra.Completion, cobra.ShellCompDirective) {
		names, directive := reading.ValidClusterArgs(o.Factory)(cmd, args, toComplete)
		if namespace, err := o.Namespace(); err == nil {
			for _, m := range reading.ListForCompletion(cmd, o.Factory, namespace, v1alpha1.EtcdMemberResource) {
				names = append(names, m.GetName())
			}
		}
		return slices.DeleteFunc(names, func(n string) bool { return slices.Contains(args, n) }), directive
	}
}

func (o *actOptions) complete(cmd *cobra.Command, args []string) (err error) {
	// An unset variable in a script must not change the request, for example by selecting more members.
	o.flags.Visit(func(f *pflag.Flag) {
		if f.Value.String() == "" && f.Name != "output" && cmd.InheritedFlags().Lookup(f.Name) == nil {
			err = fmt.Errorf("--%s is empty", f.Name)
		}
	})
	switch {
	case err != nil:
		return err
	case len(args) == 0 && strings.TrimSpace(o.selector) == "":
		return failure.Missingf(failure.Member, "name members or a cluster, or use -l")
	case o.timeout < 0:
		return fmt.Errorf("--timeout must not be negative: %s", o.timeout)
	}
	if o.selection.Selector, err = labels.Parse(o.selector); err != nil {
		return fmt.Errorf("invalid --selector %q: %w", o.selector, err)
	}
	for _, arg := range args {
		kind, name, err := sharedflags.ParseClusterArg(arg)
		if err != nil {
			return err
		}
		o.selection.Names = append(o.selection.Names, request.Name{Kind: kind, Name: name})
	}
	o.results.Suffix = o.dryRun.Suffix()
	o.view.TakeWide(o.results)
	if err := o.results.Validate(); err != nil {
		return err
	}
	if o.client.Namespace, err = o.Namespace(); err != nil {
		return err
	}
	o.client.Dynamic, err = o.Dynamic()
	return err
}

// selectTargets reads the EtcdMembers, and returns the selected members by cluster.
func (o *actOptions) selectTargets(ctx context.Context) ([]request.Target, error) {
	all, err := o.client.List(ctx)
	if err != nil {
		return nil, o.withRoles(ctx, err)
	}
	if slices.ContainsFunc(all, (*v1alpha1.EtcdMember).IsForeign) {
		return nil, adopt.RefuseForeign("request an action")
	}
	targets, err := request.Select(o.client.Namespace, all, o.selection)
	if unknown, is := errors.AsType[*failure.NameError](err); is {
		return nil, cmp.Or(o.explainEtcdWithoutMembers(ctx, unknown.Name), err)
	}
	return targets, err
}

// tryAndConfirm tries the change on every member, so that a denial leaves no cluster half changed, and then asks for confirmation. With --dry-run,
// it prints the members instead. A nil action removes spec.action.
func (o *actOptions) tryAndConfirm(ctx context.Context, targets []request.Target, asked *v1alpha1.MemberAction) error {
	trial := kubeapi.DryRunServer
	if o.dryRun == kubeapi.DryRunClient {
		trial = o.dryRun
	}
	for _, t := range targets {
		for _, m := range t.Members {
			predicted, err := o.client.Set(ctx, m, asked, trial)
			if err != nil {
				return o.withRoles(ctx, err)
			}
			if o.dryRun != kubeapi.DryRunNone {
				if err := o.printObject(predicted, "patched"); err != nil {
					return err
				}
			}
		}
	}
	if o.dryRun != kubeapi.DryRunNone {
		return o.results.Flush()
	}
	for _, t := range targets {
		what := fmt.Sprintf("%s %s of %s in namespace %s", o.kind.does, plural.Enumerate(request.Names(t.Members)), t.Cluster.Argument(), t.Cluster.Namespace)
		if err := invocation.Confirm(ctx, o.Factory, o.yes || o.kind.typ == v1alpha1.MemberActionVerify, what, t.Cluster.Name); err != nil {
			return err
		}
	}
	return nil
}

func (o *actOptions) printObject(m *v1alpha1.EtcdMember, verb string) error {
	obj, err := objectOf(m)
	if err != nil {
		return err
	}
	return o.results.Changed(obj, verb)
}

// readTask returns the task that a status names. It returns nil if there is no such task, or if the user may not read tasks.
func (o *actOptions) readTask(ctx context.Context, s *v1alpha1.MemberActionStatus) *v1alpha1.EtcdMemberTask {
	if s == nil || s.Task == "" {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, invocation.ReadTimeout)
	defer cancel()
	t, _ := taskclient.Client{Dynamic: o.client.Dynamic}.Get(ctx, o.client.Namespace, s.Task)
	return t
}

// withRoles extends a Forbidden error with the commands that an administrator must run to allow the action. Other errors are returned unchanged.
func (o *actOptions) withRoles(ctx context.Context, err error) error {
	if !apierrors.IsForbidden(err) {
		return err
	}
	access, failed := invocation.NewAccessReviewer(o.Factory)
	if failed != nil {
		return err
	}
	namespace, members := o.client.Namespace, v1alpha1.EtcdMemberResource.Resource
	var roles []string
	if slices.ContainsFunc([]string{"list", "patch", "setAction"}, func(verb string) bool { return access.IsDenied(ctx, namespace, verb, members) }) {
		roles = append(roles, "etcdmember-actor")
	}
	if o.kind.task != "" && access.IsDenied(ctx, namespace, string(o.kind.task), v1alpha1.EtcdMemberTaskResource.Resource) {
		roles = append(roles, "etcdmember-operator-restricted")
	}
	return invocation.WithAdminCommands(err, access.BindCommands(ctx, err, namespace, roles))
}
