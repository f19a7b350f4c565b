package taskcmd

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/dynamic"
	"k8s.io/klog/v2"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/printing"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/reading"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapshots/snapshotsource"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/live"
	"github.com/etcdmember/kubectl-etcdmember/internal/install"
	"github.com/etcdmember/kubectl-etcdmember/internal/install/manifests"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/planner"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const GrantUsage = "Grant the controller any missing access to this cluster: permission to read the cluster's Secrets, " +
	"and a copy of the pull secret for the agent's image."

// MissingGrant is a permission or a pull secret that the controller needs for a cluster, but does not have.
type MissingGrant struct {
	*install.Grant
	// fatal is true if the controller would reject the task without this grant.
	fatal bool
}

// checkCredentials refuses a task if the cluster's own credentials are insufficient, and there is a known command that configures other
// credentials.
func (o *Options) checkCredentials(ctx context.Context, c *model.Cluster) error {
	if o.Live.Querier == nil || o.Kind.Task == task.Archive {
		return nil
	}
	querier, who := o.Live.Querier, ""
	if bare := querier.WithoutGivenTLS(); bare != nil {
		querier, who, c = bare, "the controller does not get --cacert, --cert and --key, and ", new(*c)
		c.Members = slices.Clone(c.Members)
		if err := querier.Ask(ctx, []*model.Cluster{c}); err != nil {
			return err
		}
	}
	for _, m := range c.Members {
		l := m.Live.Value
		if noCA := who != "" && l.NoCredentials && c.Access.CAKey == ""; l.Cure != "" || noCA {
			return failure.Refusef("%scan't query the members of %s: %s", who, c.Key.Argument(), strings.TrimSuffix(l.Err+"; "+l.Cure, "; "))
		}
	}
	return CheckRoot(ctx, querier, c)
}

// CheckRoot refuses if the certificate that was found in the pods lacks etcd's role root.
func CheckRoot(ctx context.Context, querier *live.Querier, c *model.Cluster) error {
	if cure := querier.RootCure(ctx, c); cure != "" {
		return failure.Refusef("this command needs etcd's role root, but the certificate that the pods of %s mount does not have that role. "+
			"Name a certificate that has the role: %s",
			c.Key.Argument(), cure)
	}
	return nil
}

// FindMissingGrants returns the grants that the controller is missing for a task on a cluster. A grant that the user has no permission to check is
// assumed to exist, because the controller checks again. If --grant is set or the EtcdMembers show a denial, such a grant causes a warning.
func (o *Options) FindMissingGrants(ctx context.Context, c *model.Cluster) (lacks []MissingGrant) {
	if err := snapshotsource.PodsCanLogIn(c); err != nil {
		o.Warn("the controller can't log in: %v", err)
	}
	client, err := o.Dynamic()
	if err != nil {
		return nil
	}
	controller, err := install.FindController(ctx, client)
	// A user who is restricted to one namespace cannot see the controller. Assume that the controller is in the default namespace of
	// 'install', unless the controller already reaches the members and so needs no grant.
	reached := func(m model.Member) bool {
		return m.Published.Source == model.SourceObserver && m.Ready.Value.Status == "True"
	}
	denied := func(m model.Member) bool {
		return m.Published.Source == model.SourceObserver && m.Ready.Value.Reason == v1alpha1.ReadyReasonPermissionDenied
	}
	assumed := apierrors.IsForbidden(err) && !slices.ContainsFunc(c.Members, reached) && !o.Server.Lacks(ctx, v1alpha1.EtcdMemberTaskResource.Resource)
	if assumed {
		controller = &install.Controller{Namespace: manifests.DefaultNamespace, ServiceAccount: manifests.ControllerName}
	}
	if controller == nil {
		return nil
	}
	add := func(g *install.Grant, err error, fatal bool) {
		if err != nil {
			klog.V(2).InfoS("Can't check what the controller lacks", "err", err)
		} else if g != nil {
			if g.Warning != "" {
				o.Warn("%s", g.Warning)
			}
			if assumed {
				g.Lack = "if the controller runs in namespace " + controller.Namespace + ", " + g.Lack
			}
			lacks = append(lacks, MissingGrant{g, fatal && (!assumed || slices.ContainsFunc(c.Members, denied))})
		}
	}
	typ := o.Kind.Task
	asksMembers := typ != task.Archive && typ != task.Restore && c.Wanted.Or(1) > 0
	needsLogin := slices.ContainsFunc(c.Members, func(m model.Member) bool { return m.Live.Value.NeedsLogin })
	for _, name := range c.Access.Secrets() {
		g, err := controller.AccessGrant(ctx, client, c, name)
		used := c.Access.TLS
		if name == c.Access.LoginSecret {
			used = needsLogin
		}
		if apierrors.IsForbidden(err) && used && (o.Grant || slices.ContainsFunc(c.Members, denied)) {
			if better := advice.PreferClientCertificate(c, name); better != "" {
				o.Warn("%s", better)
			}
			warnOfUncheckedGrant(o.Factory, controller, c.Key.Namespace, name)
		}
		add(g, err, asksMembers && used)
	}
	if typ.Has(task.ReplacesVolumes) || typ == task.Defragment { // Only these tasks run the agent in pods.
		g, err := controller.PullSecretGrant(ctx, client, c.Key.Namespace)
		add(g, err, false)
	}
	return lacks
}

// warnOfUncheckedGrant tells a user who may not manage permissions how the controller gets access to a Secret.
func warnOfUncheckedGrant(f *invocation.Factory, controller *install.Controller, namespace, secret string) {
	f.Warn("the controller needs permission to read Secret %s. You cannot check or grant that permission, even with --grant, "+
		"because that needs the role admin in namespace %s. The advice below is for a controller in namespace %s", secret, namespace, controller.Namespace)
	account := "system:serviceaccount:" + controller.Namespace + ":" + controller.ServiceAccount
	f.NotePermission(advice.Permission{User: account, Verb: "get", Resource: "secrets", Name: secret, Namespace: namespace})
}

// warnOfMissingGrants prints each missing grant, with instructions for adding the grant.
func warnOfMissingGrants(f *invocation.Factory, lacks []MissingGrant) {
	for _, l := range lacks {
		how := "To copy the pull secret, add --grant to a command that creates a task, or to 'snapshot'"
		if len(l.Commands) > 0 {
			how = "To grant this permission, add --grant to a command that creates a task. Or have an administrator run:\n  " + strings.Join(l.Commands, "\n  ")
		}
		fmt.Fprintf(f.ErrOut, "warning: %s. %s\n", screen.Sanitize(l.Lack), screen.SanitizeMultiline(f.Route().Message(how)))
	}
}

// Granter applies missing grants if the user agrees, either with --grant or at a prompt. With --yes there is no prompt, so only --grant
// counts.
type Granter struct {
	*reading.Reader
	Client     dynamic.Interface
	Results    *printing.Results
	DryRun     kubeapi.DryRun
	Grant, yes bool
}

func (o *Command) Granter() Granter {
	return Granter{Reader: &o.Reader, Client: o.Client, Results: o.Results, DryRun: o.dryRun, Grant: o.Grant, yes: o.Yes}
}

// confirmGrants returns the grants that the user agrees to, without applying them. It returns an error if the task cannot work without a grant that
// will not be applied.
func (g Granter) confirmGrants(ctx context.Context, lacks []MissingGrant) ([]MissingGrant, error) {
	if len(lacks) == 0 {
		return nil, nil
	}
	agreed, asks := g.Grant, !g.Grant && !g.yes && invocation.IsInteractive(g.Factory) && g.DryRun == kubeapi.DryRunNone
	var offers []string
	for _, l := range lacks {
		offers = append(offers, l.Offer)
		if g.DryRun == kubeapi.DryRunClient || (!g.Grant && !asks) {
			continue
		}
		if err := l.Give(ctx, g.Client, kubeapi.DryRunServer); err != nil {
			g.Warn("%v", err)
			agreed, asks = false, false
		}
	}
	if asks {
		answer, err := invocation.Ask(ctx, g.Factory, "Additional access is needed for this cluster:\n  - "+strings.Join(offers, "\n  - ")+"\nGrant that? [y/N] ")
		if err != nil {
			return nil, err
		}
		agreed = strings.EqualFold(answer, "y") || strings.EqualFold(answer, "yes")
	}
	if agreed {
		return lacks, nil
	}
	warnOfMissingGrants(g.Factory, lacks)
	if g.DryRun == kubeapi.DryRunNone && slices.ContainsFunc(lacks, func(l MissingGrant) bool { return l.fatal }) {
		return nil, refuseWithoutGrant()
	}
	return nil, nil
}

// ApplyGrants applies the grants that the user has agreed to.
func (g Granter) ApplyGrants(ctx context.Context, grants []MissingGrant) error {
	for _, l := range grants {
		if g.DryRun == kubeapi.DryRunNone {
			if err := l.Give(ctx, g.Client, g.DryRun); err != nil {
				return err
			}
		}
		g.Results.Printf("granted%s: %s", g.DryRun.Suffix(), l.Offer)
	}
	return nil
}

// Offer combines agree and give, for commands that have no plan to confirm in between. No grant is treated as required, because these
// commands can at least start without the grants.
func (g Granter) Offer(ctx context.Context, lacks []MissingGrant) error {
	for i := range lacks {
		lacks[i].fatal = false
	}
	grants, err := g.confirmGrants(ctx, lacks)
	if err != nil {
		return err
	}
	return g.ApplyGrants(ctx, grants)
}

// checkPermissions reports everything that the user and the controller lack, before the plan is printed and any object is created. If the plan is
// refused, missing permissions are only warnings, so that the user learns all obstacles from one run.
func (o *Command) checkPermissions(ctx context.Context, p document.TaskPlan) error {
	isRefused := planner.Refusal(p) != nil
	if o.runner != nil || o.dryRun != kubeapi.DryRunNone || (p.Nothing() && !isRefused) {
		return nil
	}
	err := o.CreateMembers(ctx, p.Task, kubeapi.DryRunServer, io.Discard)
	if err == nil {
		err = o.checkRoles(ctx, p.Task)
	}
	mayAsk := !o.Yes && invocation.IsInteractive(o.Factory)
	lacksGrant := !o.Grant && !mayAsk && slices.ContainsFunc(o.MissingGrants, func(l MissingGrant) bool { return l.fatal })
	if !o.Grant && (isRefused || err != nil || lacksGrant) {
		warnOfMissingGrants(o.Factory, o.MissingGrants)
	}
	switch {
	case isRefused && err != nil:
		o.Warn("%v", err)
	case err != nil:
		return err
	case lacksGrant && !isRefused:
		return refuseWithoutGrant()
	}
	return nil
}

// checkRoles returns the API server's denial if the user is known to lack a role for the task.
func (o *Command) checkRoles(ctx context.Context, t *v1alpha1.EtcdMemberTask) error {
	if access, failed := invocation.NewAccessReviewer(o.Factory); failed == nil && len(invocation.MissingRoles(ctx, access, t)) > 0 {
		trial := o.Tasks()
		trial.DryRun = kubeapi.DryRunServer
		if _, err := trial.Create(ctx, t.DeepCopy()); apierrors.IsForbidden(err) {
			return o.withRoles(ctx, err, t)
		}
	}
	return nil
}

func refuseWithoutGrant() error {
	return failure.Refusef("no task was created, because the controller lacks a permission and would reject the task. Grant the permission first")
}

// withRoles extends a Forbidden error with the commands that an administrator must run to allow the task. Other errors are returned
// unchanged.
func (o *Command) withRoles(ctx context.Context, err error, t *v1alpha1.EtcdMemberTask) error {
	if !apierrors.IsForbidden(err) || o.Server == nil {
		return err
	}
	var commands []string
	if o.Server.Lacks(ctx, v1alpha1.EtcdMemberTaskResource.Resource) {
		commands = append(commands, advice.Plugin("install").String())
	}
	if access, failed := invocation.NewAccessReviewer(o.Factory); failed == nil {
		commands = append(commands, access.BindCommands(ctx, err, t.Namespace, invocation.MissingRoles(ctx, access, t))...)
	}
	return invocation.WithAdminCommands(err, commands)
}
